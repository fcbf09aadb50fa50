/** A field's description: one line, and the rest behind "More". */
import { type ReactElement, useEffect, useRef, useState } from 'react'
import { formTexts } from '../../lib/form/texts'

/** The text is only cut by its style, so screen readers and the browser's search get all of it. */
export function Help({ text }: { text: string }): ReactElement {
  const line = useRef<HTMLSpanElement>(null)
  const [isCut, setIsCut] = useState(false)
  const [isOpen, setIsOpen] = useState(false)
  // biome-ignore lint/correctness/useExhaustiveDependencies: another text has another width
  useEffect(() => {
    const element = line.current
    if (!element) return
    const observer = new ResizeObserver(() => setIsCut(element.scrollWidth > element.clientWidth))
    observer.observe(element)
    return () => observer.disconnect()
  }, [text])
  return (
    <span className={isOpen ? undefined : 'one-line'}>
      <span ref={line}>{text}</span>{' '}
      {(isCut || isOpen) && (
        <button type="button" className="link-btn" aria-expanded={isOpen} onClick={() => setIsOpen(!isOpen)}>
          {isOpen ? formTexts.less : formTexts.more}
        </button>
      )}
    </span>
  )
}
