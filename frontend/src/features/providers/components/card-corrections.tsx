/** A preview of a package's catalogue card, and the fields for its texts. */
import { type ReactElement, useId, useRef } from 'react'
import type { Corrected, Corrections } from '../../../api/types'
import { Button } from '../../../components/button'
import { Field } from '../../../components/field'
import { Tile } from '../../../components/tile'
import { titleFromKey } from '../../../lib/form/fields'

const categories: NonNullable<Corrections['category']>[] = [
  'databases',
  'streaming',
  'caches',
  'compute',
  'machine-learning',
  'storage',
  'observability',
  'web',
  'networking',
  'security',
  'developer-tools',
  'cluster-tools',
  'other',
]

export function CardCorrections({
  name,
  corrections,
  seen,
  onChange,
}: {
  name: string
  corrections: Corrections
  seen: Corrected
  onChange: (corrections: Corrections) => void
}): ReactElement {
  const id = useId()
  const file = useRef<HTMLInputElement>(null)
  const unfit = seen.unfit.find(({ place }) => place === 'icon')
  const title = corrections.title ?? seen.title
  const summary = corrections.summary ?? seen.summary
  return (
    <section className="card" aria-labelledby="card">
      <header>
        <h2 id="card">In the catalogue</h2>
      </header>
      <div className="pad stack">
        <div className="row nowrap-row">
          <Tile iconUrl={seen.icon ? `data:image/svg+xml,${encodeURIComponent(seen.icon)}` : undefined} />
          <div className="grow break">
            <b>{title || name}</b>
            <p className="dim">{summary}</p>
          </div>
        </div>
        <div className="fields">
          <Field
            label="Name"
            value={title}
            maxLength={80}
            onChange={(event) => onChange({ ...corrections, title: event.target.value })}
          />
          <div className="field">
            <label htmlFor={`${id}-category`}>Category</label>
            <select
              className="in"
              id={`${id}-category`}
              value={corrections.category ?? seen.category}
              onChange={(event) =>
                onChange({ ...corrections, category: event.target.value as Corrections['category'] })
              }
            >
              {categories.map((each) => (
                <option key={each} value={each}>
                  {titleFromKey(each)}
                </option>
              ))}
            </select>
          </div>
          <div className="field wide">
            <label htmlFor={`${id}-summary`}>Description</label>
            <textarea
              className="in area"
              id={`${id}-summary`}
              rows={2}
              maxLength={300}
              value={summary}
              onChange={(event) => onChange({ ...corrections, summary: event.target.value })}
            />
          </div>
          <Field
            label="Keywords"
            help="Used in search. Separate them with commas."
            defaultValue={(corrections.keywords ?? seen.keywords).join(', ')}
            key={JSON.stringify(seen.corrections.keywords)}
            onBlur={(event) => {
              const keywords = event.target.value.split(',').map((word) => word.trim().slice(0, 40))
              const next = keywords.filter(Boolean).slice(0, 20)
              if (next.join() !== (corrections.keywords ?? seen.keywords).join())
                onChange({ ...corrections, keywords: next })
            }}
          />
          <div className={`field${unfit ? ' err' : ''}`}>
            <span className="lab" id={`${id}-icon`}>
              Icon
            </span>
            <div className="row">
              <Button small onClick={() => file.current?.click()} aria-describedby={`${id}-icon-help`}>
                Choose an SVG
              </Button>
              {corrections.icon && (
                <Button small variant="quiet" onClick={() => onChange({ ...corrections, icon: undefined })}>
                  Use the chart's
                </Button>
              )}
            </div>
            <input
              ref={file}
              type="file"
              accept=".svg,image/svg+xml"
              aria-label="Icon as SVG"
              hidden
              onChange={(event) => {
                const chosen = event.target.files?.[0]
                event.target.value = ''
                if (chosen) void chosen.text().then((icon) => onChange({ ...corrections, icon }))
              }}
            />
            <span className="help" id={`${id}-icon-help`}>
              {unfit ? unfit.detail : 'An image of at most 64 KiB.'}
            </span>
          </div>
        </div>
      </div>
    </section>
  )
}
