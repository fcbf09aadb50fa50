/** A field's description: its first sentence, and the rest behind "More". */
import { type ReactElement, useState } from 'react'
import { firstSentence } from '../../lib/form/sentences'
import { formTexts } from '../../lib/form/texts'

export function Help({ text }: { text: string }): ReactElement {
  const [first, rest] = firstSentence(text)
  const [isOpen, setIsOpen] = useState(false)
  return (
    <span className="break">
      {first} {isOpen && `${rest} `}
      {rest && (
        <button type="button" className="link-btn help-more" aria-expanded={isOpen} onClick={() => setIsOpen(!isOpen)}>
          {isOpen ? formTexts.less : formTexts.more}
        </button>
      )}
    </span>
  )
}
