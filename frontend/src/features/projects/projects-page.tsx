/** The projects of an organization, and those that it could have. */
import { useQuery } from '@tanstack/react-query'
import { useNavigate, useParams, useSearch } from '@tanstack/react-router'
import type { ReactElement } from 'react'
import { ButtonLink } from '../../components/button'
import { Icon } from '../../components/icon'
import { PageHead } from '../../components/page'
import { Empty, QueryView } from '../../components/states'
import { useMayChangeAnywhere } from '../../lib/limit'
import { projectsQuery } from '../../lib/projects'
import { serviceQuery } from '../../lib/subjects'
import { Offers } from './components/offers'
import { NewProjectDialog } from './components/place-dialogs'
import { ProjectCards } from './components/project-cards'
import { projectTexts } from './rules/texts'

const from = '/app/o/$org/projects'

export function ProjectsPage(): ReactElement {
  const { org } = useParams({ from })
  const search = useSearch({ from })
  const navigate = useNavigate()
  const mayChange = useMayChangeAnywhere()
  const query = useQuery(projectsQuery(org))
  const service = useQuery({ ...serviceQuery(search.for ?? ''), enabled: Boolean(search.for) })
  return (
    <>
      <PageHead
        title="Projects"
        lead={projectTexts.lead}
        acts={
          mayChange && (
            <ButtonLink variant="main" to="/o/$org/projects" params={{ org }} search={{ add: true }}>
              <Icon name="plus" />
              New project
            </ButtonLink>
          )
        }
      />
      <QueryView
        query={query}
        what="the projects"
        isEmpty={(projects) => projects.length === 0}
        empty={
          <div className="card">
            <Empty title={projectTexts.none}>
              With one you can copy production to staging, and give each pull request a preview.
              {!mayChange && ' An owner or member can create one.'}
            </Empty>
          </div>
        }
      >
        {(projects) => (
          <section>
            <h2 className="vh">Your projects</h2>
            <ProjectCards org={org} projects={projects} />
          </section>
        )}
      </QueryView>
      <Offers org={org} />
      {mayChange && search.add && !service.isLoading && (
        <NewProjectDialog
          service={service.data}
          onClose={() => void navigate({ to: '/o/$org/projects', params: { org }, replace: true })}
        />
      )}
    </>
  )
}
