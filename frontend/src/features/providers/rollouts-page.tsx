/** For providers: staged rollouts, their progress, and why upgrades failed. */
import '../../styles/ops.css'
import { useQuery } from '@tanstack/react-query'
import { useParams } from '@tanstack/react-router'
import { type ReactElement, useState } from 'react'
import { Button } from '../../components/button'
import { OwnersOnly } from '../../components/owners-only'
import { PageHead } from '../../components/page'
import { Empty, QueryView, SkeletonCard } from '../../components/states'
import { rolloutsQuery } from './api/rollouts'
import { RolloutCard } from './components/rollout-card'
import { StartRolloutDialog } from './components/start-rollout'
import { providerTexts } from './rules/texts'

export function RolloutsPage(): ReactElement {
  const { provider } = useParams({ from: '/app/p/$provider/rollouts' })
  const query = useQuery(rolloutsQuery(provider))
  const [starting, setStarting] = useState(false)
  return (
    <>
      <PageHead
        title="Rollouts"
        lead="Offer a version to a growing share of the services. It stops automatically when upgrades fail."
        acts={
          <OwnersOnly>
            <Button variant="main" onClick={() => setStarting(true)}>
              Roll out a version
            </Button>
          </OwnersOnly>
        }
      />
      <QueryView
        query={query}
        what="the rollouts"
        skeleton={<SkeletonCard lines={5} />}
        isEmpty={(list) => list.length === 0}
        empty={
          <section className="card">
            <Empty title={providerTexts.noRollout}>
              Without one, everybody is offered a version as soon as it is listed. Publish it on hold to roll it out
              first.
            </Empty>
          </section>
        }
      >
        {(list) => list.map((rollout) => <RolloutCard key={rollout.id} rollout={rollout} provider={provider} />)}
      </QueryView>
      {starting && <StartRolloutDialog provider={provider} onClose={() => setStarting(false)} />}
    </>
  )
}
