/** One setting of a cluster, with the button that opens its dialog. */
import { useNavigate } from '@tanstack/react-router'
import { type ReactElement, type ReactNode, useId } from 'react'
import { Button } from '../../../components/button'
import { useMayChange } from '../../../lib/session'

export function SettingCard({
  title,
  verb,
  dialog,
  children,
}: {
  title: string
  verb: string
  dialog: 'credential' | 'rename' | 'remove' | 'log-store'
  children: ReactNode
}): ReactElement {
  const id = useId()
  const navigate = useNavigate()
  const mayChange = useMayChange()
  return (
    <section className="card" aria-labelledby={id}>
      <header>
        <h2 id={id}>{title}</h2>
      </header>
      <div className="pad stack">
        <p className="dim break">{children}</p>
        <div className="row">
          <Button
            variant={dialog === 'remove' ? 'danger' : 'plain'}
            disabled={!mayChange}
            onClick={() => void navigate({ to: '.', search: { do: dialog }, resetScroll: false })}
          >
            {verb}
          </Button>
          {!mayChange && <span className="small dim">Owners and members can do this.</span>}
        </div>
      </div>
    </section>
  )
}
