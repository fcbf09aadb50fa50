/** The projects and environments that match what is typed, and what can be done with them. */
import { useQuery } from '@tanstack/react-query'
import type { Environment, Project } from '../../api/types'
import type { ProjectDialog } from '../../features/projects/rules/dialogs'
import { useMayChangeAnywhere } from '../../lib/limit'
import { environmentLabel, environmentLink, projectsQuery, promotionTargets } from '../../lib/projects'
import { type Command, matchingCommands } from './command'

const MOST = 8

function actionsOf(org: string, project: Project, environment: Environment): Command[] {
  const label = environmentLabel(environment)
  const action = (dialog: ProjectDialog, verb: string, icon: Command['icon'], names: string[]): Command => ({
    id: `${environment.id}/${dialog}`,
    label: `${verb} ${label}`,
    hint: 'Environment',
    icon,
    names,
    link: { ...environmentLink(org, environment), search: { do: dialog } },
  })
  const canPromote = environment !== project.environments[0] && promotionTargets(project, environment).length > 0
  return [
    action('copy', 'Copy', 'copy', ['clone', 'duplicate', 'fork', 'new environment']),
    ...(canPromote ? [action('promote', 'Promote', 'up', [])] : []),
    ...(environment.expires_at ? [] : [action('previews', 'Previews of', 'eye', ['pull request', 'merge request'])]),
    action('remove', 'Remove', 'trash', ['delete environment']),
  ]
}

export function useProjectResults(org: string, text: string): Command[] {
  const mayChange = useMayChangeAnywhere()
  const projects = useQuery({ ...projectsQuery(org), enabled: org !== '' }).data ?? []
  if (text.trim() === '') return []
  const commands = projects.flatMap((project): Command[] => [
    {
      id: project.id,
      label: project.name,
      hint: 'Project',
      icon: 'project',
      link: { to: '/o/$org/projects/$project', params: { org, project: project.name } },
    },
    ...project.environments.flatMap((one): Command[] => [
      {
        id: one.id,
        label: environmentLabel(one),
        hint: 'Environment',
        icon: 'project',
        link: environmentLink(org, one),
      },
      ...(mayChange && one.service_count > 0 ? actionsOf(org, project, one) : []),
    ]),
  ])
  return matchingCommands(commands, [], text).slice(0, MOST)
}
