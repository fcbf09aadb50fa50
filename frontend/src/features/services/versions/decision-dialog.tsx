/** Confirms a decision about a version, with what it rests on. */
import { type ReactElement, useState } from 'react'
import type { ModelVersion } from '../../../api/types'
import { ConfirmDialog } from '../../../components/dialog'
import { Field } from '../../../components/field'
import { useDecide } from '../api/model-versions'
import { useService } from '../use-service'
import { type Decision, decisions } from './rules/stages'

export function DecisionDialog({
  decision,
  version,
  onClose,
}: {
  decision: Decision
  version: ModelVersion
  onClose: () => void
}): ReactElement {
  const [verb, effect] = decisions[decision]
  const decide = useDecide(useService().service.id, verb, version)
  const [comment, setComment] = useState('')
  return (
    <ConfirmDialog
      title={`${decision} version ${version.number}?`}
      opened
      onClose={onClose}
      verb={decision}
      danger={verb === 'reject'}
      busy={decide.isPending}
      problem={decide.error}
      onConfirm={() => decide.mutate(comment, { onSuccess: onClose })}
    >
      <div className="stack">
        <p>{effect}</p>
        <p className="break">{version.checks.map(({ text }) => text).join(' ') || 'No thresholds are set.'}</p>
        {version.digest && (
          <p className="break small">
            Digest <code>{version.digest}</code>
          </p>
        )}
        {verb !== 'promote' && (
          <Field
            label="Comment"
            help="Optional, for the audit trail."
            maxLength={300}
            value={comment}
            onChange={({ target }) => setComment(target.value)}
          />
        )}
      </div>
    </ConfirmDialog>
  )
}
