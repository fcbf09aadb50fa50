/** Credentials: non-secret values are shown; secrets are masked, revealed for 30 s, or copied without revealing. */
import { type ReactElement, type ReactNode, useEffect, useState } from 'react'
import { Button } from '../../../components/button'
import { CopyButton } from '../../../components/copy-button'
import { Icon } from '../../../components/icon'
import { ProblemPanel } from '../../../components/problem-panel'
import { downloadText } from '../../../lib/download'
import { revealCredentials } from '../api/reveal-credentials'
import { credentialOrder, credentialTitle } from '../rules/connect'

const shownFor = 30_000

export function Credentials({
  service,
  user,
  keys,
  open,
  title = 'Credentials',
  children,
}: {
  service: string
  /** By default the main one. */
  user?: string
  keys: string[]
  open: Record<string, string>
  title?: string
  /** Further rows. */
  children?: ReactNode
}): ReactElement {
  const [shown, setShown] = useState<Record<string, string> | null>(null)
  const [busy, setBusy] = useState(false)
  const [problem, setProblem] = useState<unknown>(null)
  useEffect(() => {
    if (!shown) return
    const timer = setTimeout(() => setShown(null), shownFor)
    return () => clearTimeout(timer)
  }, [shown])

  const show = async () => {
    setBusy(true)
    setProblem(null)
    try {
      setShown(await revealCredentials(service, user))
    } catch (error) {
      setProblem(error)
    }
    setBusy(false)
  }
  const copy = (key: string) => async () => {
    if (open[key] !== undefined) return open[key]
    try {
      const credentials = shown ?? (await revealCredentials(service, user))
      return credentials[key] ?? ''
    } catch (error) {
      setProblem(error)
      return ''
    }
  }
  return (
    <section className="card" aria-labelledby="credentials">
      <header>
        <h2 id="credentials">{title}</h2>
        <span className="faint small">
          {shown ? 'hidden again after 30 s' : 'access is recorded in the audit trail'}
        </span>
        <span className="end">
          {shown ? (
            <Button small onClick={() => setShown(null)}>
              Hide
            </Button>
          ) : (
            <Button small busy={busy} onClick={() => void show()}>
              <Icon name="eye" />
              Show
            </Button>
          )}
        </span>
      </header>
      <div>
        {credentialOrder(keys).map((key) => (
          <div className="end-pt" key={key}>
            <span className="faint">{credentialTitle(key)}</span>
            {open[key] !== undefined ? (
              <code className="break">{open[key]}</code>
            ) : shown ? (
              <code className="break" data-secret>
                {shown[key] ?? 'not set'}
              </code>
            ) : (
              <code>
                <span aria-hidden="true">••••••••••••</span>
                <span className="vh">hidden</span>
              </code>
            )}
            <CopyButton
              icon
              text={copy(key)}
              label={`Copy ${credentialTitle(key).replace(/^[A-Z](?=[a-z])/, (letter) => letter.toLowerCase())}`}
            />
          </div>
        ))}
        {open['ca.crt'] && (
          <div className="end-pt">
            <span className="faint">Certificate authority</span>
            <span className="dim">Clients verify the server with it.</span>
            <Button small onClick={() => downloadText('ca.crt', open['ca.crt'] ?? '')}>
              Download
            </Button>
          </div>
        )}
        {children}
      </div>
      {problem ? (
        <div className="pad">
          <ProblemPanel problem={problem} alert onRetry={() => void show()} />
        </div>
      ) : null}
    </section>
  )
}
