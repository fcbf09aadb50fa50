/** A multi-line editor with line numbers; lines with errors are highlighted. */
import { type ComponentProps, type ReactElement, useRef } from 'react'

export interface EditorProps extends Omit<ComponentProps<'textarea'>, 'value' | 'onChange' | 'rows'> {
  text: string
  /** Numbers of lines with an error. */
  bad?: number[]
  least?: number
  onText: (text: string) => void
}

export function Editor({ text, bad = [], least = 8, onText, ...rest }: EditorProps): ReactElement {
  const gutter = useRef<HTMLDivElement>(null)
  const lines = text.split('\n').length
  return (
    <div className="editor">
      <div className="gutter num" ref={gutter} aria-hidden="true">
        {Array.from({ length: Math.max(lines, least) }, (_, i) => (
          <span key={i} className={bad.includes(i + 1) ? 'bad' : undefined}>
            {i + 1}
          </span>
        ))}
      </div>
      <textarea
        spellCheck={false}
        autoCapitalize="off"
        autoComplete="off"
        wrap="off"
        rows={Math.max(least, Math.min(lines + 1, 24))}
        value={text}
        onScroll={(event) => {
          if (gutter.current) gutter.current.scrollTop = event.currentTarget.scrollTop
        }}
        onChange={(event) => onText(event.target.value)}
        {...rest}
      />
    </div>
  )
}
