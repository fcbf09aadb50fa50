/** What a package that runs the user's own code starts from. */
import type { Values } from '../../../api/types'
import { getPath, isTree } from '../../../lib/form/values'

export type SourceKind = 'git' | 'image'

export const gitPaths = ['source.git.url', 'source.git.ref', 'source.git.token', 'source.git.sshKey', 'source.usePlan']
export const imagePaths = ['image.registry', 'image.repository', 'image.tag', 'image.digest']
export const buildPaths = [
  'source.folder',
  'source.builder',
  'source.version',
  'source.installCommand',
  'source.buildCommand',
  'source.buildSecrets',
  'source.dockerfile',
  'source.git.username',
  'source.git.hostKey',
  'source.git.secret',
]

/** Whether a package with these defaults has no image until the user gives it one, or a source to build. */
export const needsSource = (defaults: Values): boolean =>
  isTree(defaults.built) && getPath(defaults, 'image.repository') === ''

export const hasSource = (values: Values): boolean =>
  ['source.git.url', 'source.upload', 'source.files', 'image.repository'].some((path) => getPath(values, path))

/** The name of the repository or the image, as far as a service can have it; undefined without one. */
export function nameOfSource(values: Values): string | undefined {
  const source = String(getPath(values, 'source.git.url') || getPath(values, 'image.repository') || '')
  const last = source.replace(/(\.git)?\/*$/, '').replace(/.*[/:]/, '')
  const words = last.toLowerCase().replace(/[^a-z0-9]+/g, '-')
  return /[a-z]([a-z0-9-]{0,28}[a-z0-9])?/.exec(words)?.[0]
}

/** Lets the clusters be checked before there is a source. */
export const withPlaceholderImage = (values: Values): Values => ({ ...values, image: { repository: 'app', tag: '1' } })

/** Splits a reference as Docker does. */
export function parseImage(reference: string): Values {
  const [named = '', digest = ''] = reference.trim().split('@')
  const [, name = '', tag = ''] = /^(.*?)(?::([^:/]*))?$/.exec(named) ?? []
  const [, registry = 'docker.io', path = ''] = /^(?:([^/]*[.:][^/]*|localhost)\/)?(.*)$/.exec(name) ?? []
  const isOfficial = registry === 'docker.io' && path !== '' && !path.includes('/')
  return { registry, repository: isOfficial ? `library/${path}` : path, tag, digest }
}

export function imageText({ registry = 'docker.io', repository, tag, digest }: Values): string {
  return repository ? `${registry}/${repository}${tag ? `:${tag}` : ''}${digest ? `@${digest}` : ''}` : ''
}
