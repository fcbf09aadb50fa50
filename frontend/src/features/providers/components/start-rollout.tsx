/** Dialog for the version to roll out and its safeguards. */

import { useQuery } from '@tanstack/react-query'
import { type FormEvent, type ReactElement, useId, useState } from 'react'
import { asProblem } from '../../../api/client'
import { Dialog, FormFooter } from '../../../components/dialog'
import { Field } from '../../../components/field'
import { ProblemPanel } from '../../../components/problem-panel'
import { QueryView, Skeleton } from '../../../components/states'
import { providerPackagesQuery } from '../../../lib/providers'
import { useRollouts } from '../api/rollouts'
import { readStages } from '../rules/rollouts'
import { providerTexts } from '../rules/texts'

const shown = ['stages', 'watch_minutes', 'max_failures']

export function StartRolloutDialog({ provider, onClose }: { provider: string; onClose: () => void }): ReactElement {
  const id = useId()
  const query = useQuery(providerPackagesQuery(provider))
  const { start } = useRollouts(provider)
  const [name, setName] = useState('')
  const [stagesProblem, setStagesProblem] = useState<string[]>()
  const problem = start.error ? asProblem(start.error) : null
  const submit = (event: FormEvent<HTMLFormElement>) => {
    event.preventDefault()
    const data = new FormData(event.currentTarget)
    const text = (field: string) => String(data.get(field) ?? '')
    const stages = readStages(text('stages'))
    setStagesProblem(stages ? undefined : [providerTexts.wrongStages])
    if (!stages) return
    start.mutate(
      {
        package: text('package'),
        version: text('version'),
        stages,
        watch_minutes: Number(text('watch_minutes')),
        max_failures: Number(text('max_failures')),
        broken_first: data.has('broken_first'),
      },
      { onSuccess: onClose },
    )
  }
  return (
    <Dialog title="Roll out a version" opened onClose={onClose} size="34rem">
      <QueryView query={query} what="the packages" skeleton={<Skeleton height="12rem" />}>
        {(packages) => {
          const chosen = packages.find((each) => each.package.name === name) ?? packages[0]
          if (!chosen) return <p className="dim">Publish a package first.</p>
          return (
            <form className="stack" onSubmit={submit}>
              <div className="field">
                <label htmlFor={`${id}-package`}>Package</label>
                <select
                  className="in"
                  id={`${id}-package`}
                  name="package"
                  value={chosen.package.name}
                  onChange={(event) => setName(event.target.value)}
                >
                  {packages.map((each) => (
                    <option key={each.package.name} value={each.package.name}>
                      {each.package.title}
                    </option>
                  ))}
                </select>
              </div>
              <div className="field">
                <label htmlFor={`${id}-version`}>Version</label>
                <select className="in" id={`${id}-version`} name="version" key={chosen.package.name}>
                  {chosen.versions.map((each) => (
                    <option key={each.version}>{each.version}</option>
                  ))}
                </select>
                <span className="help">Rolling out a version on hold also lists it.</span>
              </div>
              <Field
                label="Stages, in percent"
                name="stages"
                defaultValue="5, 25, 100"
                required
                help="Of the services that have an older version."
                errors={stagesProblem ?? problem?.fields.stages}
              />
              <Field
                label="Observation time, in minutes"
                name="watch_minutes"
                type="number"
                min={1}
                max={20160}
                defaultValue={30}
                required
                help="Per service. A stage lasts at least this long."
                errors={problem?.fields.watch_minutes}
              />
              <Field
                label="Failure threshold"
                name="max_failures"
                type="number"
                min={1}
                max={1000}
                defaultValue={3}
                required
                help="The rollout stops at this count. The number remaining also limits concurrent automatic upgrades."
                errors={problem?.fields.max_failures}
              />
              <div className="field">
                <label className="row">
                  <input type="checkbox" name="broken_first" aria-describedby={`${id}-broken`} />
                  <span>Broken services first</span>
                </label>
                <span className="help" id={`${id}-broken`}>
                  For a fix. Failed and degraded services join the first stage; one that stays broken counts as a
                  failure.
                </span>
              </div>
              {problem && !shown.some((field) => problem.fields[field]) ? (
                <ProblemPanel problem={problem} alert />
              ) : null}
              <FormFooter busy={start.isPending} onCancel={onClose}>
                Roll out
              </FormFooter>
            </form>
          )
        }}
      </QueryView>
    </Dialog>
  )
}
