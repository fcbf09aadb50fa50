/** "Only through single sign-on" and "second factor required". */
import { type ReactElement, type ReactNode, useState } from 'react'
import { Button } from '../../../components/button'
import { ConfirmDialog } from '../../../components/dialog'
import { Field } from '../../../components/field'
import { useMe } from '../../../lib/session'
import { type SettingsChange, type SettingsProps, useChangeSettings } from '../api/settings'
import { useVisitProvider } from '../api/sign-in'
import { Card } from './card'
import { SignInProblem } from './sign-in-problem'

interface RequirementProps extends SettingsProps {
  name: 'requires_sso' | 'requires_second_factor'
  label: string
  help: string
  /** Sent along when it is turned on. */
  more?: SettingsChange
  /** What turning it on does. */
  children: ReactNode
}

function Requirement({ name, label, help, more, children, ...props }: RequirementProps): ReactElement {
  const change = useChangeSettings(props)
  const [isAsking, setAsking] = useState(false)
  const close = () => {
    change.reset()
    setAsking(false)
  }
  return (
    <div>
      <label className="row">
        <input
          type="checkbox"
          checked={props.settings[name]}
          onChange={({ target }) => (target.checked ? setAsking(true) : change.mutate({ [name]: false }))}
        />
        <span className="grow">{label}</span>
      </label>
      <p className="small dim break">{help}</p>
      {isAsking ? (
        <ConfirmDialog
          title={label}
          opened
          verb="Require it"
          busy={change.isPending}
          problem={change.error}
          onClose={close}
          onConfirm={() => change.mutate({ [name]: true, ...more }, { onSuccess: close })}
        >
          <div className="stack">{children}</div>
        </ConfirmDialog>
      ) : (
        <SignInProblem error={change.error} />
      )}
    </div>
  )
}

const tokensStop = 'Personal tokens that were created without it stop working here. Service accounts are not affected.'

function SignOnRequirement(props: SettingsProps): ReactElement {
  const { org, settings } = props
  const visit = useVisitProvider('link')
  const { email } = useMe()
  const [breakGlass, setBreakGlass] = useState(settings.break_glass ?? email)
  if (!settings.has_signed_on && !settings.requires_sso)
    return (
      <>
        <p className="dim">To require single sign-on, first sign in through the provider yourself.</p>
        <SignInProblem error={visit.error} />
        <Button busy={visit.isPending} onClick={() => visit.mutate(org)}>
          Link my account
        </Button>
      </>
    )
  const exempt = settings.requires_sso && settings.break_glass ? ` Break-glass: ${settings.break_glass}.` : ''
  const shared = {
    ...props,
    name: 'requires_sso',
    label: 'Require single sign-on',
    help: `People who are not linked yet: ${settings.people_not_linked}.${exempt}`,
  } as const
  return org ? (
    <Requirement {...shared}>Members must go through the provider to open this organization. {tokensStop}</Requirement>
  ) : (
    <Requirement {...shared} more={{ break_glass: breakGlass }}>
      <p>Passwords stop working. People who are not linked are signed out, and their personal tokens are revoked.</p>
      <Field
        label="Break-glass administrator"
        help="This password keeps working, for when the provider fails."
        value={breakGlass}
        onChange={({ target }) => setBreakGlass(target.value)}
      />
    </Requirement>
  )
}

export function RequirementsCard(props: SettingsProps): ReactElement {
  return (
    <Card title="Requirements">
      {props.org && (
        <Requirement
          {...props}
          name="requires_second_factor"
          label="Require a second factor"
          help={`People without one: ${props.settings.people_without_factor}.`}
        >
          Members must add a passkey or an authenticator app to open this organization. {tokensStop}
        </Requirement>
      )}
      {props.settings.provider && <SignOnRequirement {...props} />}
    </Card>
  )
}
