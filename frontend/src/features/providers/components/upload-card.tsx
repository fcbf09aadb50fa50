/** Upload a chart archive, review the findings and the preview, then list it. */
import { type DragEvent, type ReactElement, useRef, useState } from 'react'
import { Button, ButtonLink } from '../../../components/button'
import { ProblemPanel } from '../../../components/problem-panel'
import { useUpload } from '../api/uploads'
import { providerTexts } from '../rules/texts'
import { Findings } from './findings'

export function UploadCard({ provider }: { provider: string }): ReactElement {
  const { send, upload, isBusy, list } = useUpload(provider)
  const [over, setOver] = useState(false)
  const file = useRef<HTMLInputElement>(null)
  const take = (files: FileList | null) => {
    if (!files?.[0]) return
    list.reset()
    send.mutate(files[0])
  }
  const onDrop = (event: DragEvent) => {
    event.preventDefault()
    setOver(false)
    take(event.dataTransfer.files)
  }
  const error = send.error ?? list.error
  return (
    <section
      className={`card${over ? ' over' : ''}`}
      aria-labelledby="upload"
      onDragOver={(event) => {
        event.preventDefault()
        setOver(true)
      }}
      onDragLeave={() => setOver(false)}
      onDrop={onDrop}
    >
      <header>
        <h2 id="upload">Publish a chart</h2>
        <span className="end">
          <Button small busy={isBusy} onClick={() => file.current?.click()}>
            Choose an archive
          </Button>
        </span>
        <input
          ref={file}
          type="file"
          accept=".tgz,.gz"
          aria-label="Chart archive"
          hidden
          onChange={(event) => {
            take(event.target.files)
            event.target.value = ''
          }}
        />
      </header>
      <div className="pad stack" role="status">
        {error ? <ProblemPanel problem={error} alert /> : null}
        {isBusy && <p>The chart is checked and rendered.</p>}
        {upload?.state === 'failed' && <b>{upload.error?.title}</b>}
        {upload && <Findings upload={upload} />}
        {upload?.state === 'succeeded' && (
          <div className="row">
            <span className="grow">
              <b>
                {upload.package} {upload.version}
              </b>{' '}
              {list.isSuccess || upload.version_state === 'listed'
                ? providerTexts.listed
                : upload.version_state === 'checked'
                  ? 'is checked. Only your organization sees it.'
                  : 'is a draft: see the findings.'}
            </span>
            <ButtonLink
              small
              to="/p/$provider/packages/$package/versions/$version"
              params={{ provider, package: upload.package, version: upload.version }}
              search={{ upload: upload.id }}
            >
              Review listing
            </ButtonLink>
            {upload.version_state === 'checked' && !list.isSuccess && (
              <Button small variant="main" busy={list.isPending} onClick={() => list.mutate(upload)}>
                List it
              </Button>
            )}
          </div>
        )}
        {!upload && !isBusy && !error && (
          <p className="dim">
            Drop a packaged chart (.tgz) here. It is checked first, and nobody else sees it until you list it. In a
            shell: <code>anywhere publish ./chart --provider {provider}</code>
          </p>
        )}
      </div>
    </section>
  )
}
