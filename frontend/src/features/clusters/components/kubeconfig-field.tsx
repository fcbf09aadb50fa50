/** Paste, drop or choose a kubeconfig; shows a preview below, and a choice if there are several contexts. */
import { type DragEvent, type ReactElement, useId, useRef, useState } from 'react'
import { Button } from '../../../components/button'
import { FindingItem } from '../../../components/finding'
import { Icon } from '../../../components/icon'
import { textOf } from '../../../lib/text-file'
import type { Inspection } from '../api/inspect-kubeconfig'
import { choicesOf, contextsOf, type KubeconfigPreview, previewKubeconfig } from '../rules/kubeconfig'

const mostRadios = 6

/** The preview for a state: the previous one stays, dimmed, while the next one loads. */
export function previewOf(inspection: Inspection, context: string | null): KubeconfigPreview | null {
  if (inspection.kind === 'read') return previewKubeconfig(inspection.answer, context)
  if (inspection.kind === 'reading' && inspection.before) return previewKubeconfig(inspection.before, context)
  return null
}

export function KubeconfigField({
  value,
  onChange,
  inspection,
  context,
  onContext,
  error,
}: {
  value: string
  onChange: (text: string) => void
  inspection: Inspection
  context: string | null
  onContext: (name: string) => void
  error?: string
}): ReactElement {
  const id = useId()
  const file = useRef<HTMLInputElement>(null)
  const [over, setOver] = useState(false)
  const preview = previewOf(inspection, context)
  const choices =
    inspection.kind === 'refused' ? choicesOf(contextsOf(inspection.problem.more), context) : (preview?.contexts ?? [])
  const trouble =
    error ??
    (inspection.kind === 'too-large'
      ? inspection.detail
      : inspection.kind === 'refused'
        ? inspection.problem.title
        : undefined)
  const why =
    inspection.kind === 'refused' && inspection.problem.detail !== inspection.problem.title
      ? inspection.problem.detail
      : ''

  const take = async (list: FileList | null) => {
    const first = list?.[0]
    if (!first) return
    onChange(first.size > 1024 * 1024 ? ' '.repeat(1024 * 1024 + 1) : await textOf(first))
  }
  const onDrop = (event: DragEvent) => {
    event.preventDefault()
    setOver(false)
    void take(event.dataTransfer.files)
  }
  return (
    <>
      <div className={`field${trouble ? ' err' : ''}`}>
        <div className="row apart lab-row">
          <label htmlFor={id}>Kubeconfig</label>
          <Button small variant="quiet" onClick={() => file.current?.click()}>
            Choose a file
          </Button>
          <input
            ref={file}
            type="file"
            hidden
            onChange={(event) => {
              void take(event.target.files)
              event.target.value = ''
            }}
          />
        </div>
        <textarea
          id={id}
          className={`in mono drop${over ? ' over' : ''}`}
          rows={5}
          spellCheck={false}
          autoComplete="off"
          value={value}
          placeholder="Paste it here, or drop the file"
          aria-invalid={Boolean(trouble)}
          aria-describedby={`${id}-help`}
          onChange={(event) => onChange(event.target.value)}
          onDragOver={(event) => {
            event.preventDefault()
            setOver(true)
          }}
          onDragLeave={() => setOver(false)}
          onDrop={onDrop}
        />
        <span className="help" id={`${id}-help`} role="status">
          {trouble ? (
            <>
              {why ? <b>{trouble}. </b> : trouble}
              {why}
            </>
          ) : inspection.kind === 'reading' ? (
            'Reading the kubeconfig'
          ) : preview?.sentence ? (
            <>
              <Icon name="check" /> {preview.sentence}
            </>
          ) : (
            'Used once and not stored. A kubeconfig with commands or file paths is refused.'
          )}
        </span>
      </div>
      {choices.length > mostRadios && (
        <div className="field">
          <label htmlFor={`${id}-context`}>Which context?</label>
          <select
            id={`${id}-context`}
            className="in"
            value={choices.find((choice) => choice.chosen)?.name ?? ''}
            onChange={(event) => onContext(event.target.value)}
          >
            <option value="" disabled>
              Choose one of {choices.length}
            </option>
            {choices.map((choice) => (
              <option key={choice.name} value={choice.name}>
                {choice.name}
              </option>
            ))}
          </select>
        </div>
      )}
      {choices.length > 1 && choices.length <= mostRadios && (
        <fieldset className="pick" aria-label="Context">
          <span className="lab">
            <b>Which context?</b>
          </span>
          {choices.map((choice) => (
            <label className="opt" key={choice.name}>
              <input type="radio" name="context" checked={choice.chosen} onChange={() => onContext(choice.name)} />
              <span className="break">
                <b>{choice.name}</b>
                <p>{choice.detail}</p>
              </span>
            </label>
          ))}
        </fieldset>
      )}
      {preview && (preview.refused.length > 0 || preview.remarks.length > 0) && (
        <ul className="ticks" aria-label="Contents of the kubeconfig">
          {[...preview.refused, ...preview.remarks].map((finding) => (
            <FindingItem key={finding.code + finding.title} finding={finding} />
          ))}
        </ul>
      )}
    </>
  )
}
