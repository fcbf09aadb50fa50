/**
 * A preview of a version, before or after publishing: its publisher corrects the card, form and Connect page in place.
 */
import '../../styles/ops.css'
import { useQuery } from '@tanstack/react-query'
import { useParams, useSearch } from '@tanstack/react-router'
import { type ReactElement, useState } from 'react'
import { asProblem } from '../../api/client'
import type { Corrected } from '../../api/types'
import { Button } from '../../components/button'
import { ConfirmDialog } from '../../components/dialog'
import { PageHead } from '../../components/page'
import { ProblemPanel } from '../../components/problem-panel'
import { QueryView, SkeletonCard } from '../../components/states'
import { toast } from '../../components/toasts'
import { useParseErrors } from '../../lib/form/parse-errors'
import { useRole } from '../../lib/session'
import { type CorrectionTarget, correctedQuery } from './api/corrections'
import { uploadQuery } from './api/uploads'
import { CardCorrections } from './components/card-corrections'
import { ConnectCorrections } from './components/connect-corrections'
import { Findings } from './components/findings'
import { FormCorrections } from './components/form-corrections'
import { providerTexts } from './rules/texts'
import { useCorrections } from './use-corrections'

const states: Record<Corrected['state'], string> = {
  draft:
    'A draft: only your organization sees it. ' +
    'It does not render on every Kubernetes version, so it cannot be published.',
  checked: 'A draft: only your organization sees it until you publish it.',
  listed: 'Published. Edits apply to this version and later ones, as soon as you save them.',
  deprecated: 'Deprecated. Edits apply to this version and later ones.',
  withdrawn: 'Withdrawn. Edits apply to this version and later ones.',
}

export function CorrectPage(): ReactElement {
  const {
    provider,
    package: name,
    version,
  } = useParams({ from: '/app/p/$provider/packages/$package/versions/$version' })
  const place = { provider, package: name, version }
  const query = useQuery(correctedQuery(place))
  return (
    <QueryView
      query={query}
      what={`${name} ${version}`}
      page
      skeleton={
        <>
          <SkeletonCard lines={4} />
          <SkeletonCard lines={8} />
        </>
      }
    >
      {(start) => <Ready key={`${provider}/${name}/${version}`} place={place} start={start} />}
    </QueryView>
  )
}

function UploadFindings({ provider, id }: { provider: string; id: string }): ReactElement | null {
  const { data } = useQuery(uploadQuery(provider, id))
  if (!data?.findings.length) return null
  return (
    <section className="card" aria-labelledby="findings">
      <header>
        <h2 id="findings">Found in the chart</h2>
      </header>
      <div className="pad">
        <Findings upload={data} />
      </div>
    </section>
  )
}

function Ready({ place, start }: { place: CorrectionTarget; start: Corrected }): ReactElement {
  const { upload } = useSearch({ from: '/app/p/$provider/packages/$package/versions/$version' })
  const state = useCorrections(place, start)
  const [unreadable, onUnreadable] = useParseErrors()
  const [publishing, setPublishing] = useState(false)
  const { corrections, seen, change, guard } = state
  const isOwner = useRole() === 'owner'
  const isDraft = start.state === 'checked' && !state.list.isSuccess
  const problem = state.problem ? asProblem(state.problem) : null
  const blocked = unreadable ?? (seen.unfit.length > 0 && state.isChanged ? seen.unfit[0]?.detail : null)
  const isSaved = () =>
    state.save().then(
      () => true,
      () => {
        window.scrollTo({ top: 0 }) // the error panel shows why
        return false
      },
    )
  const save = async () => (await isSaved()) && toast('The listing is saved.')
  const publish = async () => {
    if (!(await isSaved())) return setPublishing(false)
    await state.list.mutateAsync().then(
      () => toast(providerTexts.published(seen.title, place.version)),
      () => {},
    )
    setPublishing(false)
  }
  const left = seen.unfit.filter(() => !state.isChanged)
  return (
    <>
      <PageHead
        title={`${place.package} ${place.version}`}
        lead={state.list.isSuccess ? states.listed : states[start.state]}
        crumbs={[
          { label: 'Packages', link: { to: '/p/$provider/packages', params: { provider: place.provider } } },
          {
            label: place.package,
            link: {
              to: '/p/$provider/packages/$package',
              params: { provider: place.provider, package: place.package },
            },
          },
        ]}
      />
      {problem ? <ProblemPanel problem={problem} alert /> : null}
      {state.list.error ? <ProblemPanel problem={state.list.error} alert /> : null}
      {left.length > 0 && (
        <section className="note" aria-label="Edits that do not apply">
          <div>
            <p>
              <b>Some edits made for {start.since || 'earlier versions'} do not apply to this version.</b> The chart’s
              own content is shown there.
            </p>
            <ul>
              {left.map((one) => (
                <li key={one.place} className="break">
                  {one.detail}
                </li>
              ))}
            </ul>
          </div>
        </section>
      )}
      {upload && <UploadFindings provider={place.provider} id={upload} />}
      <fieldset disabled={!isOwner} className="stack" style={{ '--gap': 'var(--aw-5)' }}>
        <CardCorrections name={place.package} corrections={corrections} seen={seen} onChange={change} />
        <FormCorrections corrections={corrections} seen={seen} onChange={change} onUnreadable={onUnreadable} />
        <ConnectCorrections corrections={corrections} seen={seen} onChange={change} />
      </fieldset>
      {!isOwner && <p className="dim">{providerTexts.whoMayCorrect}</p>}
      {isOwner && (
        <div className="paybar">
          <div className="grow">
            <b>{state.isChanged ? providerTexts.notSaved : providerTexts.saved}</b>
            {blocked && (
              <div className="small dim why-not break" id="why-not">
                {blocked}
              </div>
            )}
          </div>
          <Button variant="quiet" disabled={!state.canUndo} onClick={state.undo}>
            Undo
          </Button>
          <Button
            variant={isDraft ? 'plain' : 'main'}
            busy={state.isSaving && !publishing}
            disabled={!state.isChanged || Boolean(blocked)}
            aria-describedby={blocked ? 'why-not' : undefined}
            onClick={() => void save()}
          >
            Save
          </Button>
          {isDraft && (
            <Button variant="main" disabled={Boolean(blocked)} onClick={() => setPublishing(true)}>
              Publish
            </Button>
          )}
        </div>
      )}
      <ConfirmDialog
        title={`Publish ${place.package} ${place.version}?`}
        opened={publishing}
        onClose={() => setPublishing(false)}
        verb="Publish"
        busy={state.isSaving || state.list.isPending}
        onConfirm={() => void publish()}
      >
        <p>
          Everybody who can see the package can install it, and services that have it are offered the upgrade. It cannot
          become a draft again; you can withdraw it later.
        </p>
      </ConfirmDialog>
      <ConfirmDialog
        title="Leave without saving?"
        opened={guard.status === 'blocked'}
        onClose={() => guard.reset?.()}
        verb="Leave"
        danger
        onConfirm={() => guard.proceed?.()}
      >
        <p>Unsaved changes will be lost.</p>
      </ConfirmDialog>
    </>
  )
}
