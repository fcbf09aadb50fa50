/** Lets one commit of a fork or a bot run. */
import { type ReactElement, useState } from 'react'
import { Button } from '../../../components/button'
import { useMayChangeAnywhere } from '../../../lib/limit'
import { type Preview, useAllow } from '../api/previews'
import { projectTexts } from '../rules/texts'
import { Choice, FormDialog } from './form-dialog'
import { OutsideLink } from './outside-link'

function AllowDialog({ preview, onClose }: { preview: Preview; onClose: () => void }): ReactElement {
  const [isTrusted, setTrusted] = useState(false)
  const allow = useAllow(preview)
  const commit = preview.commit.slice(0, 7)
  return (
    <FormDialog
      title={`Allow the preview of #${preview.number}`}
      verb={`Allow ${commit}`}
      request={allow}
      onSubmit={() => allow.mutate(isTrusted, { onSuccess: onClose })}
      onClose={onClose}
    >
      <p>
        This comes from a {preview.is_fork ? 'fork' : 'bot'}. Read the commit <code>{commit}</code> of{' '}
        <OutsideLink href={preview.request_url}>the pull request</OutsideLink> first.
      </p>
      <p>
        <b>{projectTexts.forkRuns}</b> Each further commit needs its own permission.
      </p>
      <div className="stack" role="radiogroup" aria-label="What the preview gets">
        <Choice
          group="trust"
          label="Without secrets and data"
          help="Its databases start empty, and it gets only the variables that the settings choose for forks and bots."
          checked={!isTrusted}
          onChange={() => setTrusted(false)}
        />
        <Choice
          group="trust"
          label="With secrets and data"
          help="It gets what other previews get. Its author can read all of that."
          checked={isTrusted}
          onChange={() => setTrusted(true)}
        />
      </div>
    </FormDialog>
  )
}

/** The dialog keeps the commit that it opened with, so that a later one is never allowed unread. */
export function Allow({ preview }: { preview: Preview }): ReactElement {
  const mayChange = useMayChangeAnywhere()
  const [read, setRead] = useState<Preview>()
  return (
    <>
      {mayChange && preview.state === 'needs_permission' && (
        <Button small aria-label={`Allow #${preview.number}`} onClick={() => setRead(preview)}>
          Allow
        </Button>
      )}
      {read && <AllowDialog preview={read} onClose={() => setRead(undefined)} />}
    </>
  )
}
