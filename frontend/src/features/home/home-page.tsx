/** Home: one sentence of state, what needs a person, the projects, and the first steps; short at any scale. */
import { useQuery } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import type { ReactElement } from 'react'
import type { Output } from '../../api/client'
import type { Overview, Project } from '../../api/types'
import { ButtonLink } from '../../components/button'
import { Icon } from '../../components/icon'
import { PageHead } from '../../components/page'
import { QueryView, Skeleton, SkeletonCard } from '../../components/states'
import { Verdict, verdictLabels, verdictOrder } from '../../components/verdict'
import { projectsQuery } from '../../lib/projects'
import { servicesCount } from '../../lib/service-totals'
import { useMayChange, useOrg } from '../../lib/session'
import { ProjectCards } from '../projects'
import { attentionQuery } from './api/attention'
import { overviewQuery } from './api/overview'
import { AttentionCard } from './components/attention-card'
import { Checklist } from './components/checklist'
import { FirstSteps } from './components/first-steps'
import { ServicesCard } from './components/services-card'
import { homeTitle } from './rules/title'

const MOST_PROJECTS = 12

const skeleton = (
  <div className="stack">
    <Skeleton width="16rem" height="1.6rem" />
    <SkeletonCard lines={3} />
    <div className="cols">
      <SkeletonCard lines={4} />
      <SkeletonCard lines={4} />
    </div>
  </div>
)

export function HomePage(): ReactElement {
  const org = useOrg()
  const overview = useQuery(overviewQuery(org))
  const attention = useQuery(attentionQuery(org))
  const projects = useQuery(projectsQuery(org))
  // Wait for all queries before rendering, to avoid layout shift.
  return (
    <QueryView page query={overview} what="the overview" skeleton={skeleton}>
      {(seen) => (
        <QueryView page query={attention} what="what needs attention" skeleton={skeleton}>
          {(needs) =>
            needs.first_steps?.has_cluster === false && servicesCount(seen) === 0 ? (
              <FirstSteps org={org} problems={seen.needs_attention} />
            ) : (
              <QueryView page query={projects} what="your projects" skeleton={skeleton}>
                {(own) => <Ready org={org} overview={seen} needs={needs} projects={own} />}
              </QueryView>
            )
          }
        </QueryView>
      )}
    </QueryView>
  )
}

function Ready({
  org,
  overview,
  needs,
  projects,
}: {
  org: string
  overview: Overview
  needs: Output<'get', '/organizations/{org}/attention/'>
  projects: Project[]
}): ReactElement {
  const mayChange = useMayChange()
  const title = homeTitle({ needs_attention: needs.results, counts: overview.counts })
  return (
    <>
      <PageHead
        title={title.title}
        tab="Home"
        lead={title.lead}
        acts={
          mayChange && (
            <ButtonLink variant="main" to="/o/$org/catalogue" params={{ org }}>
              <Icon name="plus" />
              Install a service
            </ButtonLink>
          )
        }
      >
        <div className="tally small">
          {verdictOrder
            .filter((verdict) => overview.counts[verdict] > 0)
            .map((verdict) => (
              <Link key={verdict} to="/o/$org/services" params={{ org }} search={{ verdict }} className="plain-link">
                <Verdict verdict={verdict}>
                  {overview.counts[verdict]}{' '}
                  {verdict === 'progressing' ? 'in progress' : verdictLabels[verdict].toLowerCase()}
                </Verdict>
              </Link>
            ))}
        </div>
      </PageHead>
      <AttentionCard org={org} items={needs.results} hasDismissed={needs.has_dismissed} />
      {projects.length > 0 && (
        <section aria-labelledby="projects-head">
          <div className="sec-head">
            <h2 id="projects-head">Projects</h2>
            <Link className="end small" to="/o/$org/projects" params={{ org }}>
              All projects{projects.length > MOST_PROJECTS && ` (${projects.length})`}
            </Link>
          </div>
          <ProjectCards org={org} projects={projects.slice(0, MOST_PROJECTS)} />
        </section>
      )}
      {mayChange && needs.first_steps && <Checklist org={org} done={needs.first_steps} />}
      {projects.length === 0 && servicesCount(overview) > 0 && <ServicesCard org={org} />}
    </>
  )
}
