/** A project, with its environments as tabs. */
import './projects.css'
import { useQuery } from '@tanstack/react-query'
import { Link, useNavigate, useParams, useSearch } from '@tanstack/react-router'
import { type ReactElement, useEffect, useRef } from 'react'
import type { Environment, Project } from '../../api/types'
import { Button, ButtonLink } from '../../components/button'
import { EnvironmentDot } from '../../components/environment-dot'
import { PageHead, Tabs } from '../../components/page'
import { Empty, Loading, QueryView, SkeletonCard } from '../../components/states'
import { toast } from '../../components/toasts'
import { useMayChangeAnywhere } from '../../lib/limit'
import { environmentLabel, environmentLink, environmentQuery, projectsQuery } from '../../lib/projects'
import { Actions } from './components/actions'
import { DeleteProjectDialog } from './components/ending-dialogs'
import { EnvironmentView } from './components/environment-view'
import { NewEnvironmentDialog } from './components/place-dialogs'
import type { ProjectDialog } from './rules/dialogs'
import { projectTexts } from './rules/texts'

const crumbsOf = (org: string) => [{ label: 'Projects', link: { to: '/o/$org/projects', params: { org } } } as const]

/** Leaves the page of an environment that is removed while it is shown. */
function useLeaveWhenRemoved(org: string, projects: Project[] | undefined, shown: Environment | undefined): void {
  const navigate = useNavigate()
  const last = useRef(shown)
  useEffect(() => {
    const before = last.current
    last.current = shown
    if (before?.operation?.kind !== 'remove_environment' || !projects) return
    const project = projects.find((one) => one.id === before.project.id)
    if (project?.environments.some((one) => one.id === before.id)) return
    toast(projectTexts.removed(environmentLabel(before)))
    if (project)
      void navigate({ to: '/o/$org/projects/$project', params: { org, project: project.name }, replace: true })
    else void navigate({ to: '/o/$org/projects', params: { org }, replace: true })
  }, [org, projects, shown, navigate])
}

function Ready({
  org,
  project,
  shown,
  asked,
}: {
  org: string
  project: Project
  shown: Environment | undefined
  /** The name of the environment in the URL. */
  asked: string | undefined
}): ReactElement {
  const navigate = useNavigate()
  const mayChange = useMayChangeAnywhere()
  const dialog = useSearch({ from: '/app/o/$org/projects/$project' }).do
  const open = (name?: ProjectDialog) =>
    void navigate({ to: '.', search: { do: name }, replace: !name, resetScroll: false })
  const query = useQuery({ ...environmentQuery(shown?.id ?? ''), enabled: shown !== undefined })
  return (
    <>
      <PageHead
        title={project.name}
        tab={shown ? environmentLabel(shown) : project.name}
        state={project.is_sample && <span className="tag">simulated</span>}
        crumbs={crumbsOf(org)}
        acts={<Actions project={project} environment={shown} services={query.data?.services} open={open} />}
      />
      <Tabs label="Environments">
        {project.environments.map((one) => (
          <Link
            key={one.id}
            className="environment-tab"
            {...environmentLink(org, one)}
            aria-current={one === shown ? 'page' : undefined}
          >
            <EnvironmentDot environment={one} /> {one.name} {one.expires_at && <span className="n">preview</span>}
          </Link>
        ))}
      </Tabs>
      {shown ? (
        <QueryView query={query} what="the environment" skeleton={<SkeletonCard lines={6} />}>
          {(environment) => (
            <EnvironmentView
              key={environment.id}
              project={project}
              environment={environment}
              dialog={dialog}
              open={open}
            />
          )}
        </QueryView>
      ) : asked ? (
        <Empty title={projectTexts.noEnvironment(asked)}>
          A preview is removed when its pull request closes or it expires.
        </Empty>
      ) : (
        <Empty
          title="This project has no environment"
          action={mayChange && <Button onClick={() => open('add')}>Add an empty environment</Button>}
        />
      )}
      {mayChange && dialog === 'add' && <NewEnvironmentDialog project={project} onClose={() => open()} />}
      {mayChange && dialog === 'delete' && <DeleteProjectDialog project={project} onClose={() => open()} />}
    </>
  )
}

export function ProjectPage(): ReactElement {
  const { org, project: name } = useParams({ from: '/app/o/$org/projects/$project' })
  const asked = useParams({ strict: false }).environment
  // A link may name what was made a moment ago.
  const query = useQuery({ ...projectsQuery(org), refetchOnMount: 'always' })
  const project = query.data?.find((one) => one.name === name)
  const shown = project?.environments.find((one) => !asked || one.name === asked)
  useLeaveWhenRemoved(org, query.data, shown)
  if (project && (shown || query.isFetchedAfterMount))
    return <Ready key={project.id} org={org} project={project} shown={shown} asked={asked} />
  return (
    <QueryView page query={query} what="the project">
      {() =>
        query.isFetchedAfterMount ? (
          <PageHead
            title={projectTexts.noProject(name)}
            lead="It was deleted, or it belongs to another organization."
            crumbs={crumbsOf(org)}
            acts={
              <ButtonLink to="/o/$org/projects" params={{ org }}>
                All projects
              </ButtonLink>
            }
          />
        ) : (
          <Loading what="the project">
            <SkeletonCard />
          </Loading>
        )
      }
    </QueryView>
  )
}
