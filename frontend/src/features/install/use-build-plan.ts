/** Reads the plan of the build while the repository is typed. */
import { useDebouncedValue } from '@mantine/hooks'
import { useQuery } from '@tanstack/react-query'
import { useMemo, useState } from 'react'
import { withSecrets } from '../../lib/form/secrets'
import { getPath, setPath } from '../../lib/form/values'
import { buildPlanQuery } from './api/build-plan'
import type { InstallFormState } from './use-install-form'

export type BuildPlanState = ReturnType<typeof useBuildPlan>

/** `bound` are the paths of the bindings that the install will fill. */
export function useBuildPlan(org: string, name: string, state: InstallFormState, bound: string[], isFromGit: boolean) {
  const [isTyping, setTyping] = useState(false)
  const paths = bound.join(' ')
  const typed = useMemo(() => {
    const given = withSecrets(state.values, state.secrets)
    return paths ? paths.split(' ').reduce((values, path) => setPath(values, path, 'planned'), given) : given
  }, [state.values, state.secrets, paths])
  const [values] = useDebouncedValue(typed, 500)
  const url = isFromGit ? getPath(state.values, 'source.git.url') : undefined
  // A token goes to no half-written address.
  const isHeld = isTyping && Boolean(state.secrets['source.git.token'] || state.secrets['source.git.sshKey'])
  const isAsked = Boolean(url) && state.valid && !isHeld
  const query = useQuery({ ...buildPlanQuery(org, { package: name, values }), enabled: isAsked && values === typed })
  return {
    query,
    isAsked,
    /** True until this repository has a plan, or the attempt has failed. */
    isReading: isAsked && query.data?.url !== url && !(query.isError && values === typed),
    /** True when the repository cannot be read, or its build would fail. */
    hasProblem: Boolean(url) && (query.isError || Boolean(query.data?.problem)),
    /** Undefined while a plan is being read. */
    needs: url && !query.isError ? query.data?.needs : noNeeds,
    setTyping,
  }
}

const noNeeds: string[] = []
