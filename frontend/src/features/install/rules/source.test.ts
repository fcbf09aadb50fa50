import { parseImage } from './source'

test.each([
  [' nginx:1.30 ', ['docker.io', 'library/nginx', '1.30', '']],
  ['acme/shop', ['docker.io', 'acme/shop', '', '']],
  ['localhost:5000/shop@sha256:ab', ['localhost:5000', 'shop', '', 'sha256:ab']],
  ['ghcr.io/acme/team/shop:v1@sha256:ab', ['ghcr.io', 'acme/team/shop', 'v1', 'sha256:ab']],
  ['', ['docker.io', '', '', '']],
])('%j is split as Docker does', (reference, parts) => {
  expect(Object.values(parseImage(reference))).toEqual(parts)
})
