/** /o/<org>/projects, a project with its main environment, and any of its environments; all by name. */
import { createRoute, lazyRouteComponent } from '@tanstack/react-router'
import { orgRoute } from '../../lib/parent-routes'
import { dialogs, type ProjectDialog } from './rules/dialogs'

interface ProjectsSearch {
  add?: true
  /** The service whose name and place the new project gets. */
  for?: string
}

const projectsRoute = createRoute({
  getParentRoute: () => orgRoute,
  path: '/projects',
  validateSearch: (search: Record<string, unknown>): ProjectsSearch => ({
    add: search.add === true || undefined,
    for: typeof search.for === 'string' ? search.for : undefined,
  }),
  component: lazyRouteComponent(() => import('./projects-page'), 'ProjectsPage'),
})

const projectRoute = createRoute({
  getParentRoute: () => orgRoute,
  path: '/projects/$project',
  validateSearch: (search: Record<string, unknown>): { do?: ProjectDialog } => ({
    do: dialogs.find((each) => each === search.do),
  }),
  component: lazyRouteComponent(() => import('./project-page'), 'ProjectPage'),
})

const environmentRoute = createRoute({ getParentRoute: () => projectRoute, path: '/$environment' })

export const projectRoutes = [projectsRoute, projectRoute.addChildren([environmentRoute])] as const
