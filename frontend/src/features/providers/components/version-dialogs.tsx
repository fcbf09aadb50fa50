/**
 * Dialogs to deprecate, withdraw or list a version, to mark it as a security update and to edit its release notes; each
 * states the effect on running services.
 */

import { useQuery } from '@tanstack/react-query'
import { type ReactElement, useId, useState } from 'react'
import { asProblem } from '../../../api/client'
import type { PackageVersion } from '../../../api/types'
import { Button } from '../../../components/button'
import { Dialog } from '../../../components/dialog'
import { Field } from '../../../components/field'
import { ProblemPanel } from '../../../components/problem-panel'
import { QueryView, Skeleton } from '../../../components/states'
import { toast } from '../../../components/toasts'
import { notesQuery, usePackageStates } from '../api/package-states'
import { providerTexts } from '../rules/texts'

export type VersionState = 'listed' | 'deprecated' | 'withdrawn'

const verbs: Record<VersionState, string> = { listed: 'List', deprecated: 'Deprecate', withdrawn: 'Withdraw' }
const outcomes: Record<VersionState, string> = {
  listed: 'is listed',
  deprecated: 'is deprecated',
  withdrawn: 'is withdrawn',
}

/** The effect on services that run the version. */
function effect(step: VersionState, installs: number): string {
  const first = {
    listed: 'Anyone who can see the package can install it again.',
    deprecated: 'It can still be installed, with a warning.',
    withdrawn: 'It can no longer be installed.',
  }[step]
  if (installs === 0) return `${first} No service has this version.`
  const then = {
    listed: '',
    deprecated: ' Their pages say what to use instead.',
    withdrawn: ' They can be changed, scaled and rolled back. Their organizations get an alert with the reason.',
  }[step]
  return `${first} ${providerTexts.keepRunning(installs)}${then}`
}

export function StateDialog({
  reference,
  version,
  step,
  installs,
  onClose,
}: {
  reference: string
  version: PackageVersion
  step: VersionState
  installs: number
  onClose: () => void
}): ReactElement {
  const { describe } = usePackageStates(reference)
  const [reason, setReason] = useState(version.reason)
  const [successor, setSuccessor] = useState(version.successor)
  const problem = describe.error ? asProblem(describe.error) : null
  const [before] = useState({ state: version.state, reason: version.reason, successor: version.successor })
  const canGoBack = version.state !== 'draft' && version.state !== 'checked'
  const submit = () =>
    describe.mutate(
      {
        version: version.version,
        opened: before,
        body: step === 'listed' ? { state: step } : { state: step, reason, successor },
      },
      {
        onSuccess: (after) => {
          const undo = {
            label: 'Undo',
            onClick: () =>
              describe
                .mutateAsync({ version: version.version, opened: after, body: before })
                .catch((error) => toast(asProblem(error).detail)),
          }
          toast(`${version.version} ${outcomes[step]}.`, canGoBack ? undo : undefined)
          onClose()
        },
      },
    )
  return (
    <Dialog
      title={`${verbs[step]} ${version.version}?`}
      opened
      onClose={onClose}
      size="34rem"
      isForm
      footer={
        <>
          <Button onClick={onClose}>Cancel</Button>
          <Button
            type={step === 'withdrawn' ? 'button' : 'submit'}
            variant={step === 'withdrawn' ? 'danger' : 'main'}
            busy={describe.isPending}
            onClick={submit}
          >
            {verbs[step]}
          </Button>
        </>
      }
    >
      <p>{effect(step, installs)}</p>
      {!canGoBack && <p className="dim">It cannot become a draft again.</p>}
      {step !== 'listed' && (
        <>
          <Field
            label="Reason"
            maxLength={500}
            required={step === 'withdrawn'}
            help={step === 'withdrawn' ? 'Shown to everybody who has it installed.' : 'Shown before an install.'}
            value={reason}
            errors={problem?.fields.reason}
            onChange={(event) => setReason(event.target.value)}
          />
          <Field
            label="Replacement"
            maxLength={100}
            help="Another version of this package, or another package. Optional."
            value={successor}
            errors={problem?.fields.successor}
            onChange={(event) => setSuccessor(event.target.value)}
          />
        </>
      )}
      {problem && !problem.fields.reason && !problem.fields.successor ? <ProblemPanel problem={problem} alert /> : null}
    </Dialog>
  )
}

export function SecurityDialog({
  reference,
  version,
  onClose,
}: {
  reference: string
  version: PackageVersion
  onClose: () => void
}): ReactElement {
  const { describe } = usePackageStates(reference)
  const [opened] = useState({ security_notice: version.security_notice, affected_since: version.affected_since })
  const [notice, setNotice] = useState(opened.security_notice)
  const [since, setSince] = useState(opened.affected_since)
  const problem = describe.error ? asProblem(describe.error) : null
  const save = (body: typeof opened) =>
    describe.mutate(
      { version: version.version, opened, body },
      {
        onSuccess: () => {
          toast(`${version.version} is ${body.security_notice ? '' : 'no longer '}marked as a security update.`)
          onClose()
        },
      },
    )
  return (
    <Dialog
      title={`Mark ${version.version} as a security update`}
      opened
      onClose={onClose}
      size="34rem"
      isForm
      footer={
        <>
          <Button onClick={onClose}>Cancel</Button>
          {opened.security_notice && (
            <Button onClick={() => save({ security_notice: '', affected_since: '' })}>Unmark</Button>
          )}
          <Button
            type="submit"
            variant="main"
            busy={describe.isPending}
            disabled={!notice.trim()}
            onClick={() => save({ security_notice: notice, affected_since: since })}
          >
            Save
          </Button>
        </>
      }
    >
      <p>Once this version is listed, every organization that runs an affected one gets an alert.</p>
      <Field
        label="What it fixes"
        maxLength={500}
        required
        help="Everybody who can see the package can read this."
        value={notice}
        errors={problem?.fields.security_notice}
        onChange={(event) => setNotice(event.target.value)}
      />
      <Field
        label="Oldest affected version"
        maxLength={60}
        help="Leave it empty if all older versions are affected."
        value={since}
        errors={problem?.fields.affected_since}
        onChange={(event) => setSince(event.target.value)}
      />
      {problem && Object.keys(problem.fields).length === 0 ? <ProblemPanel problem={problem} alert /> : null}
    </Dialog>
  )
}

export function NotesDialog({
  reference,
  version,
  onClose,
}: {
  reference: string
  version: string
  onClose: () => void
}): ReactElement {
  const query = useQuery({ ...notesQuery(reference, version), staleTime: Infinity })
  const { describe } = usePackageStates(reference)
  const [text, setText] = useState<string | null>(null)
  const id = useId()
  const save = () =>
    describe.mutate(
      { version, opened: { release_notes: query.data }, body: { release_notes: text ?? '' } },
      {
        onSuccess: () => {
          toast(`The release notes of ${version} are saved.`)
          onClose()
        },
      },
    )
  return (
    <Dialog
      title={`Release notes of ${version}`}
      opened
      onClose={onClose}
      footer={
        <>
          <Button onClick={onClose}>Cancel</Button>
          <Button variant="main" busy={describe.isPending} disabled={text === null} onClick={save}>
            Save
          </Button>
        </>
      }
    >
      <QueryView query={query} what="the release notes" skeleton={<Skeleton height="12rem" />}>
        {(notes) => (
          <div className="field">
            <label htmlFor={id}>Notes</label>
            <textarea
              className="in area mono"
              id={id}
              rows={12}
              aria-describedby={`${id}-help`}
              value={text ?? notes}
              onChange={(event) => setText(event.target.value)}
            />
            <span className="help" id={`${id}-help`}>
              Markdown. Shown before an upgrade; running services do not change.
            </span>
          </div>
        )}
      </QueryView>
      {describe.error ? <ProblemPanel problem={describe.error} alert /> : null}
    </Dialog>
  )
}
