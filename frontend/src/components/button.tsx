/** Buttons are labelled with verbs. One primary (`main`) button per page. */
import { Link, type LinkProps } from '@tanstack/react-router'
import type { ButtonHTMLAttributes, MouseEvent, ReactElement, ReactNode } from 'react'

export type Variant = 'plain' | 'main' | 'quiet' | 'danger'
interface Shape {
  variant?: Variant
  small?: boolean
  wide?: boolean
}
const variants: Record<Variant, string> = { plain: '', main: ' main-act', quiet: ' quiet', danger: ' danger' }
const classes = ({ variant = 'plain', small, wide }: Shape) =>
  `btn${variants[variant]}${small ? ' sm' : ''}${wide ? ' wide' : ''}`

/** A button; `busy` disables it with immediate feedback. The second click of a double click is ignored. */
export function Button({
  variant,
  small,
  wide,
  busy,
  disabled,
  onClick,
  children,
  ...rest
}: Shape & { busy?: boolean; children: ReactNode } & ButtonHTMLAttributes<HTMLButtonElement>): ReactElement {
  const once = (event: MouseEvent<HTMLButtonElement>) => {
    if (event.detail > 1) event.preventDefault()
    else onClick?.(event)
  }
  return (
    <button
      type="button"
      {...rest}
      onClick={once}
      className={`${classes({ variant, small, wide })} ${rest.className ?? ''}`}
      disabled={disabled || busy}
      aria-busy={busy || undefined}
    >
      {busy && <span className="busy" aria-hidden="true" />}
      {children}
    </button>
  )
}

/** A link that looks like a button. */
export function ButtonLink({
  variant,
  small,
  wide,
  children,
  ...link
}: Shape & { children: ReactNode } & LinkProps): ReactElement {
  return (
    <Link {...link} className={classes({ variant, small, wide })}>
      {children}
    </Link>
  )
}
