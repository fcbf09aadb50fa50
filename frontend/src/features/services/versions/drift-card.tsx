/** The distributions of a running version's inputs and predictions, beside those of its training. */
import { useQuery } from '@tanstack/react-query'
import { type ReactElement, useState } from 'react'
import type { ModelFeature, ModelVersions } from '../../../api/types'
import { QueryView } from '../../../components/states'
import { Verdict } from '../../../components/verdict'
import { modelDriftQuery } from '../api/model-versions'
import { useService } from '../use-service'

const percent = (share: number | null) => (share === null ? '–' : `${Math.round(share * 100)} %`)

function Distribution({ feature: { name, kind, psi, has_drifted, bins } }: { feature: ModelFeature }): ReactElement {
  const used = bins.filter(({ training, current }) => training || current)
  const largest = Math.max(...used.flatMap(({ training, current }) => [training, current ?? 0]))
  const width = (share: number | null) => ({ width: `${((share ?? 0) / largest) * 100}%` })
  return (
    <figure className="distribution">
      <figcaption className="row">
        <span className="grow break">
          <b>{name}</b> <span className="dim small">{kind}</span>
        </span>
        {psi === null ? (
          <Verdict verdict="unknown">Not enough data</Verdict>
        ) : (
          <Verdict
            verdict={has_drifted ? 'degraded' : 'healthy'}
          >{`${has_drifted ? 'Drifted' : 'No drift'}, PSI ${psi.toFixed(2)}`}</Verdict>
        )}
      </figcaption>
      {used.map(({ range, training, current }, index) => (
        <div
          key={index}
          className="bin small"
          role="img"
          aria-label={`${range}: ${percent(training)} in training, ${percent(current)} now`}
        >
          <span className="break">{range}</span>
          <span>
            <i className="share training" style={width(training)} />
            <i className="share" style={width(current)} />
          </span>
          <span className="dim">
            {percent(training)} → {percent(current)}
          </span>
        </div>
      ))}
    </figure>
  )
}

export function DriftCard({ traffic }: Pick<ModelVersions, 'traffic'>): ReactElement {
  const [chosen, setChosen] = useState('')
  const names = [...traffic].sort((a, b) => b.weight - a.weight).map((share) => share.version)
  const version = names.includes(chosen) ? chosen : (names[0] ?? '')
  const query = useQuery(modelDriftQuery(useService().service.id, version))
  return (
    <section className="card" aria-labelledby="drift">
      <header>
        <h2 id="drift">Drift</h2>
        <span className="end">
          <select
            className="in"
            aria-label="Version"
            value={version}
            onChange={({ target }) => setChosen(target.value)}
          >
            {names.map((name) => (
              <option key={name} value={name}>
                Version {name}
              </option>
            ))}
          </select>
        </span>
      </header>
      <div className="pad">
        <QueryView query={query} what="the distributions">
          {({ features, problem }) =>
            problem ? (
              <p className="dim">{problem}</p>
            ) : (
              <>
                <p className="row small dim">
                  <i className="share training" /> Training <i className="share" /> Recent requests
                </p>
                <div className="distributions gap-top">
                  {features.map((feature) => (
                    <Distribution key={`${feature.kind}/${feature.name}`} feature={feature} />
                  ))}
                </div>
              </>
            )
          }
        </QueryView>
      </div>
    </section>
  )
}
