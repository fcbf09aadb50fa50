/** The OpenID Connect provider: add, edit, remove. */
import { type FormEvent, type ReactElement, useState } from 'react'
import { asProblem } from '../../../api/client'
import { Button } from '../../../components/button'
import { CodeBlock } from '../../../components/code-block'
import { ConfirmDialog, Dialog, FormFooter } from '../../../components/dialog'
import { Field } from '../../../components/field'
import { type SettingsProps, useChangeSettings } from '../api/settings'
import { Card } from './card'
import { SignInProblem } from './sign-in-problem'

const blank = { name: '', issuer: '', client_id: '', scopes: '', groups_claim: 'groups', max_age_days: 7 }

function ProviderDialog({ onClose, ...props }: SettingsProps & { onClose: () => void }): ReactElement {
  const [opened] = useState(props)
  const { provider, redirect_uri } = opened.settings
  const change = useChangeSettings(opened)
  const errors = change.error ? asProblem(change.error).fields : {}
  const field = (name: keyof typeof blank) => ({
    name,
    defaultValue: (provider ?? blank)[name],
    errors: errors[`provider.${name}`],
    required: name !== 'scopes',
  })
  const submit = (event: FormEvent<HTMLFormElement>) => {
    event.preventDefault()
    const { client_secret, max_age_days, domains, ...texts } = Object.fromEntries(new FormData(event.currentTarget))
    const others = {
      client_secret: String(client_secret) || undefined,
      max_age_days: Number(max_age_days),
      allowed_domains: String(domains).match(/[^\s,]+/g) ?? [],
    }
    change.mutate({ provider: { ...blank, ...texts, ...others } }, { onSuccess: onClose })
  }
  return (
    <Dialog title="Identity provider" opened onClose={onClose} size="36rem">
      <form className="stack" onSubmit={submit}>
        <p>Create an OpenID Connect client at your provider, with this redirect URI:</p>
        <CodeBlock text={redirect_uri} label="redirect URI" />
        <Field label="Name" help="People see it when they sign in." {...field('name')} />
        <Field label="Issuer URL" help="Such as https://id.example.com/realms/staff." {...field('issuer')} />
        <Field label="Client ID" autoComplete="off" {...field('client_id')} />
        <Field
          label="Client secret"
          name="client_secret"
          type="password"
          autoComplete="new-password"
          help={provider ? 'Leave it empty to keep it, unless the issuer changes.' : undefined}
          errors={errors['provider.client_secret']}
        />
        <Field label="Groups claim" help="A name, or a path such as realm_access.roles." {...field('groups_claim')} />
        <Field label="Scopes" help="Empty: profile, email and, where offered, offline_access." {...field('scopes')} />
        <Field
          label="Allowed domains"
          name="domains"
          help="Only their people can sign in, such as example.com, example.org. Empty: everybody at the provider."
          defaultValue={provider?.allowed_domains.join(', ')}
          errors={Object.entries(errors).find(([name]) => name.startsWith('provider.allowed_domains'))?.[1]}
        />
        <Field
          label="Maximum age in days"
          help="Access is suspended when the provider has not confirmed a person for this long."
          type="number"
          min={1}
          max={365}
          {...field('max_age_days')}
        />
        {Object.keys(errors).length === 0 && <SignInProblem error={change.error} />}
        <FormFooter busy={change.isPending} onCancel={onClose}>
          Save provider
        </FormFooter>
      </form>
    </Dialog>
  )
}

export function ProviderCard(props: SettingsProps): ReactElement {
  const { provider } = props.settings
  const remove = useChangeSettings(props)
  const [open, setOpen] = useState<'edit' | 'remove' | null>(null)
  const close = () => setOpen(null)
  return (
    <Card title="Single sign-on">
      {provider ? (
        <p className="break">
          <b>{provider.name}</b> <span className="dim">{provider.issuer}</span>
          {provider.allowed_domains.length > 0 && `, only for ${provider.allowed_domains.join(', ')}`}
        </p>
      ) : (
        <p className="dim">Let people sign in through an OpenID Connect provider, with roles from their groups.</p>
      )}
      {provider?.check_problem && (
        <p className="note v-degraded">The last check for removed people failed. {provider.check_problem}</p>
      )}
      <div className="row">
        <Button variant={provider ? 'plain' : 'main'} onClick={() => setOpen('edit')}>
          {provider ? 'Edit provider' : 'Add a provider'}
        </Button>
        {provider && (
          <Button variant="danger" onClick={() => setOpen('remove')}>
            Remove provider
          </Button>
        )}
      </div>
      {open === 'edit' && <ProviderDialog {...props} onClose={close} />}
      {open === 'remove' && (
        <ConfirmDialog
          title="Remove the provider"
          opened
          danger
          verb="Remove"
          busy={remove.isPending}
          problem={remove.error}
          onClose={close}
          onConfirm={() => remove.mutate({ provider: null }, { onSuccess: close })}
        >
          People lose the roles of their groups, and the sessions and tokens that went through it. Their accounts stay,
          and work again if you add the same issuer.
        </ConfirmDialog>
      )}
    </Card>
  )
}
