/** Copies a text and confirms it for two seconds. */
import { type ReactElement, useEffect, useState } from 'react'
import { Icon, type IconName } from './icon'

/** Copies text to the clipboard; false if the browser denies it. */
export async function copyText(text: string): Promise<boolean> {
  try {
    await navigator.clipboard.writeText(text)
    return true
  } catch {
    const area = document.createElement('textarea')
    area.value = text
    area.style.position = 'fixed'
    area.style.opacity = '0'
    document.body.append(area)
    area.select()
    const done = document.execCommand('copy')
    area.remove()
    return done
  }
}

/** `text` may be fetched on click (for a secret that is never sent with the page). */
export function CopyButton({
  text,
  label,
  icon = false,
  shape = 'copy',
}: {
  text: string | (() => Promise<string>)
  label: string
  icon?: boolean
  shape?: IconName
}): ReactElement {
  const [state, setState] = useState<'idle' | 'copied' | 'failed'>('idle')
  useEffect(() => {
    if (state === 'idle') return
    const timer = setTimeout(() => setState('idle'), 2000)
    return () => clearTimeout(timer)
  }, [state])
  const onClick = async () => {
    const value = typeof text === 'string' ? text : await text()
    setState((await copyText(value)) ? 'copied' : 'failed')
  }
  const word = state === 'copied' ? 'Copied' : state === 'failed' ? 'Copy manually' : label
  return (
    <button
      type="button"
      className={icon ? 'icon-btn' : 'btn sm'}
      aria-label={icon ? word : undefined}
      title={icon ? word : undefined}
      onClick={() => void onClick()}
    >
      <Icon name={state === 'copied' ? 'check' : shape} />
      {!icon && <span>{word}</span>}
      <span className="vh" role="status">
        {state === 'copied' ? 'Copied' : ''}
      </span>
    </button>
  )
}
