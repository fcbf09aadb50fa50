/** Exports the running release for another tool or for `anywhere apply`: copy, download, and what is omitted. */
import { useQuery } from '@tanstack/react-query'
import { type ReactElement, useState } from 'react'
import type { Service, ServiceExport } from '../../../api/types'
import { Button } from '../../../components/button'
import { CodeBlock } from '../../../components/code-block'
import { CopyButton } from '../../../components/copy-button'
import { Dialog } from '../../../components/dialog'
import { Icon } from '../../../components/icon'
import { QueryView, Skeleton } from '../../../components/states'
import { downloadText } from '../../../lib/download'
import { exportQuery } from '../api/get-export'

const tools: { to: ServiceExport['to']; title: string }[] = [
  { to: 'helm', title: 'Helm' },
  { to: 'argocd', title: 'Argo CD' },
  { to: 'flux', title: 'Flux' },
  { to: 'terraform', title: 'Terraform' },
  { to: 'anywhere', title: 'Anywhere' },
]

function LeftOut({ places }: { places: ServiceExport['left_out'] }): ReactElement | null {
  if (places.length === 0) return null
  return (
    <section>
      <h3>Not exported</h3>
      <p className="dim">Secrets are never exported.</p>
      <ul>
        {places.map((one) => (
          <li key={one.path} className="break">
            <code>{one.path}</code>
            {one.secret && (
              <>
                {' '}
                is in the Secret <code>{one.secret}</code>, key <code>{one.key}</code>
              </>
            )}
          </li>
        ))}
      </ul>
    </section>
  )
}

function File({ made }: { made: ServiceExport }): ReactElement {
  return (
    <>
      <div className="row apart">
        <code className="break">{made.file_name}</code>
        <span className="row">
          <CopyButton text={made.text} label="Copy" />
          <Button small onClick={() => downloadText(made.file_name, made.text)}>
            <Icon name="down-load" />
            Download
          </Button>
        </span>
      </div>
      <CodeBlock text={made.text} label={made.file_name} copy={false} />
      <LeftOut places={made.left_out} />
      {made.commands.map((command) => (
        <section key={command.title}>
          <h3>{command.title}</h3>
          <CodeBlock text={command.text} label={command.title} />
        </section>
      ))}
      {made.notes.map((note) => (
        <p key={note} className="dim break">
          {note}
        </p>
      ))}
    </>
  )
}

export function ExportDialog({
  service,
  opened,
  onClose,
}: {
  service: Service
  opened: boolean
  onClose: () => void
}): ReactElement {
  const [to, setTo] = useState<ServiceExport['to']>('helm')
  const query = useQuery({ ...exportQuery(service.id, to), enabled: opened })
  return (
    <Dialog title={`Export ${service.name}`} opened={opened} onClose={onClose}>
      <p>The tool adopts the running release: nothing restarts.</p>
      <div className="chips line" role="group" aria-label="Tool">
        {tools.map((tool) => (
          <button
            key={tool.to}
            type="button"
            className="chip"
            aria-pressed={tool.to === to}
            onClick={() => setTo(tool.to)}
          >
            {tool.title}
          </button>
        ))}
      </div>
      <QueryView query={query} what="the file" skeleton={<Skeleton height="16rem" />}>
        {(made) => <File made={made} />}
      </QueryView>
    </Dialog>
  )
}
