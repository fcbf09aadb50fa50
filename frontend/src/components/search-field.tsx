/** A debounced search field. */
import { useDebouncedCallback } from '@mantine/hooks'
import { type ReactElement, useEffect, useState } from 'react'
import { Icon } from './icon'

export function SearchField({
  label,
  placeholder,
  value,
  onChange,
  onEnter,
}: {
  label: string
  placeholder: string
  value: string
  onChange: (text: string) => void
  /** Called on Enter once the text has been searched; Shift reverses the direction. */
  onEnter?: (isBack: boolean) => void
}): ReactElement {
  const [text, setText] = useState(value)
  const later = useDebouncedCallback(onChange, 250)
  useEffect(() => setText((now) => (now.trim() === value ? now : value)), [value])
  return (
    <label className="search grow">
      <Icon name="search" />
      <span className="vh">{label}</span>
      <input
        type="search"
        value={text}
        placeholder={placeholder}
        onChange={(event) => {
          setText(event.target.value)
          later(event.target.value.trim())
        }}
        onKeyDown={(event) => {
          if (event.key !== 'Enter' || !onEnter) return
          event.preventDefault()
          if (text.trim() === value) onEnter(event.shiftKey)
          else later.flush()
        }}
      />
    </label>
  )
}
