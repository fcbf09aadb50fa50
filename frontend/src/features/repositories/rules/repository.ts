/** The repository form's values and request body. */
import type { Repository, RepositoryReport } from '../../../api/types'
import { count } from '../../../lib/format'
import type { RepositoryDraft } from '../api/repositories'
import { repositoryTexts } from './texts'

export interface RepositoryForm {
  url: string
  name: string
  user: string
  password: string
  mirror: string
  charts: string
  ca: string
  plainHttp: boolean
  authHost: string
  key: string
  everybody: boolean
}

export const emptyForm: RepositoryForm = {
  url: '',
  name: '',
  user: '',
  password: '',
  mirror: '',
  charts: '',
  ca: '',
  plainHttp: false,
  authHost: '',
  key: '',
  everybody: false,
}

export const formOf = (row: Repository): RepositoryForm => ({
  ...emptyForm,
  url: row.url,
  name: row.name,
  mirror: row.mirror,
  charts: row.charts.join('\n'),
  plainHttp: row.plain_http,
  authHost: row.auth_host,
  everybody: row.everybody,
})

/** A name derived from the URL: the main label of its host, or the last segment of a registry path. */
export function nameOf(url: string): string {
  const [, host = '', path = ''] = /^[a-z]+:\/\/([^/]+)\/?(.*?)\/*$/.exec(url.trim().replace(/[?#].*/, '')) ?? []
  const labels = host.replace(/:\d+$/, '').split('.')
  const generic = /^(www|charts?|helm|hub|registry|registry-1|releases|github|io|com|org|net|localhost|\d+)$/
  const word = url.startsWith('oci:')
    ? path.split('/').filter(Boolean).at(-1)
    : labels.find((label) => !generic.test(label))
  return (word ?? (host && 'charts'))
    .toLowerCase()
    .replace(/[^a-z0-9]+/g, '-')
    .replace(/^-+|-+$/g, '')
    .slice(0, 40)
}

/** The request body for a new repository; its name defaults to one from the URL. */
export const newDraftOf = (form: RepositoryForm, mayShare: boolean) => ({
  name: form.name.trim() || nameOf(form.url),
  ...draftOf(form, null, mayShare),
})

/** The request body; `row` is the repository being edited, whose secrets are kept if left empty. */
export function draftOf(form: RepositoryForm, row: Repository | null, mayShare: boolean): RepositoryDraft {
  const texts = {
    user: form.user.trim(),
    password: form.password,
    ca: form.ca.trim(),
    verification_key: form.key.trim(),
  }
  const given = Object.fromEntries(Object.entries(texts).filter(([, text]) => text !== ''))
  const all = {
    mirror: form.mirror.trim(),
    charts: form.charts.split(/[\s,]+/).filter(Boolean),
    auth_host: form.authHost.trim(),
    plain_http: form.plainHttp,
  }
  const set = row
    ? all
    : Object.fromEntries(
        Object.entries(all).filter(([, value]) => value !== false && value !== '' && String(value) !== ''),
      )
  const share = mayShare && (row ? form.everybody !== row.everybody : form.everybody)
  return {
    url: form.url.trim(),
    ...given,
    ...set,
    ...(share ? { everybody: form.everybody } : {}),
  }
}

/** The result of a refresh, as lines. */
export function reportLines(report: RepositoryReport): string[] {
  return [
    `${count(report.packages, 'package')} in ${count(report.versions, 'version')}`,
    report.added > 0 && `${report.added} new`,
    report.changed > 0 && `${report.changed} with a changed archive, installed services keep theirs`,
    report.gone > 0 && `${report.gone} removed`,
    report.refused > 0 && repositoryTexts.notOffered(report.refused),
  ].filter((part): part is string => Boolean(part))
}
