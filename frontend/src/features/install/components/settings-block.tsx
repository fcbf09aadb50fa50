/** The package's form. An app needs only a source, a name and a size, so its form is collapsed until an error. */
import { type ReactElement, type ReactNode, useState } from 'react'
import { Icon } from '../../../components/icon'
import { hookTimeoutError } from '../../../lib/hook-timeout'
import { gitPaths, imagePaths } from '../rules/source'
import type { InstallFormState } from '../use-install-form'

const above = [...gitPaths, ...imagePaths]

export function SettingsBlock(props: {
  isFolded: boolean
  state: InstallFormState
  children: ReactNode
}): ReactElement {
  const { fieldErrors, hookTimeout } = props.state
  const [isOpen, setOpen] = useState(false)
  const [hadError, setHadError] = useState(false)
  const hasError =
    Object.keys(fieldErrors).some((path) => !above.includes(path)) || Boolean(hookTimeoutError(hookTimeout))
  if (hasError !== hadError) {
    setHadError(hasError)
    if (hasError) setOpen(true)
  }
  if (!props.isFolded)
    return (
      <div className="block">
        <h2 className="block-head">Settings</h2>
        {props.children}
      </div>
    )
  return (
    <details
      className="more"
      style={{ marginTop: 'var(--aw-5)' }}
      open={isOpen}
      onToggle={(event) => setOpen(event.currentTarget.open)}
    >
      <summary>
        <Icon name="right" className="chev" />
        Advanced settings
        <span className="end">database, variables, commands, domain</span>
      </summary>
      {props.children}
    </details>
  )
}
