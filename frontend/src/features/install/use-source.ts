/** Whether the install starts from git or from an image. The URL holds the choice. */
import { useNavigate, useSearch } from '@tanstack/react-router'
import { useEffect, useEffectEvent } from 'react'
import { getPath, isTree, unsetPath } from '../../lib/form/values'
import { buildPaths, gitPaths, imagePaths, needsSource, type SourceKind } from './rules/source'
import type { InstallFormState } from './use-install-form'

const hiddenPaths = { git: [...gitPaths, ...imagePaths], image: [...gitPaths, ...imagePaths, ...buildPaths] }

/** Null for a package that has an image of its own. */
export function useSource({ base, values, secrets, setValues }: InstallFormState) {
  const { source } = useSearch({ from: '/app/o/$org/catalogue/$package/install' })
  const navigate = useNavigate({ from: '/o/$org/catalogue/$package/install' })
  const kind: SourceKind = (source ? source === 'image' : getPath(values, 'image.repository')) ? 'image' : 'git'
  // The draft may hold the other kind, which would be installed unseen.
  const dropOther = useEffectEvent((chosen: SourceKind) => {
    if (!needsSource(base)) return
    if (chosen === 'git') setValues(imagePaths.reduce(unsetPath, values), secrets)
    else setValues(unsetPath(values, 'source'), { ...secrets, 'source.git.token': '', 'source.git.sshKey': '' })
  })
  useEffect(() => dropOther(kind), [kind])
  const setKind = (next: SourceKind) =>
    void navigate({ search: (search) => ({ ...search, source: next }), replace: true, resetScroll: false })
  const isApp = isTree(base.ingress) // a job is nothing without its command and schedule, so they stay in view
  return needsSource(base) ? { kind, isApp, setKind, hiddenPaths: hiddenPaths[kind] } : null
}
