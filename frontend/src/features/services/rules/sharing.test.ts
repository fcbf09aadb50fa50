import { expect, test } from 'vitest'
import { domainRequest, hostOf, sharingDraft, sharingErrors } from './sharing'

test('a pasted address gives its domain', () => {
  expect(hostOf(' https://Notes.Example.org/ ')).toBe('notes.example.org')
})

test('reports an invalid domain', () => {
  const errors = (host: string) => sharingErrors({ host, certificate: '', secret: '', gateway: '' }).host
  expect(errors('notes.example.org')).toBeUndefined()
  for (const wrong of ['', 'a b', '10.0.0.1', 'a.example/lab', '-a.example']) expect(errors(wrong)).toHaveLength(1)
  expect(sharingErrors({ host: 'a.b', certificate: 'secret', secret: ' ', gateway: '' }).secret).toHaveLength(1)
})

test('the current sharing settings round-trip to the same request', () => {
  const shared = { host: 'a.test', issuer: 'le', issuer_kind: 'Issuer', tls_secret: '', gateway: '', records: [] }
  expect(domainRequest(sharingDraft(shared))).toEqual({ host: 'a.test', issuer: 'le', issuer_kind: 'Issuer' })
  const own = { ...shared, issuer: '', issuer_kind: '', tls_secret: 'a-tls' }
  expect(domainRequest(sharingDraft(own))).toEqual({ host: 'a.test', tls_secret: 'a-tls' })
  const led = { ...shared, issuer: '', issuer_kind: '', gateway: 'infra/web' }
  expect(domainRequest(sharingDraft(led))).toEqual({ host: 'a.test', gateway: 'infra/web' })
})
