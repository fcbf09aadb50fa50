/** Account → Security: second factors and linked providers. */
import { useQuery } from '@tanstack/react-query'
import { type ReactElement, type ReactNode, useState } from 'react'
import { Button } from '../../components/button'
import { ConfirmDialog } from '../../components/dialog'
import { QueryView } from '../../components/states'
import { Moment, TimeAgo } from '../../components/time'
import { passkeyObstacle } from './api/passkeys'
import { type FactorKind, type Security, securityQuery, useRemoveFactor } from './api/security'
import { useVisitProvider } from './api/sign-in'
import { AddFactorDialog } from './components/add-factor-dialog'
import { Card } from './components/card'
import { SignInProblem } from './components/sign-in-problem'

function FactorRow({ factor, isLast }: { factor: Security['factors'][number]; isLast: boolean }): ReactElement {
  const remove = useRemoveFactor()
  const [isAsking, setAsking] = useState(false)
  return (
    <div className="row">
      <div className="grow">
        <b className="break">{factor.name}</b>
        <p className="small dim">
          Added <Moment at={factor.created_at} /> · last used{' '}
          {factor.last_used_at ? <TimeAgo at={factor.last_used_at} /> : 'never'}
        </p>
      </div>
      <Button small variant="danger" aria-label={`Remove ${factor.name}`} onClick={() => setAsking(true)}>
        Remove
      </Button>
      {isAsking && (
        <ConfirmDialog
          title={`Remove ${factor.name}`}
          opened
          danger
          verb="Remove"
          busy={remove.isPending}
          onClose={() => setAsking(false)}
          onConfirm={() => remove.mutate(factor.number)}
        >
          <div className="stack">
            <p>{isLast ? 'Your account will have no second factor.' : 'You can no longer sign in with it.'}</p>
            <SignInProblem error={remove.error} />
          </div>
        </ConfirmDialog>
      )}
    </div>
  )
}

function FactorsCard({ factors, recovery_codes_left }: Security): ReactElement {
  const [adding, setAdding] = useState<FactorKind | null>(null)
  const obstacle = passkeyObstacle()
  return (
    <Card title="Second factor">
      {factors.map((factor) => (
        <FactorRow key={factor.number} factor={factor} isLast={factors.length === 1} />
      ))}
      <p className="dim">
        {factors.length > 0
          ? `Unused recovery codes: ${recovery_codes_left}.`
          : 'You have none. With one, a stolen password does not open your account.'}
      </p>
      <div className="row">
        <Button disabled={Boolean(obstacle)} onClick={() => setAdding('passkey')}>
          Add a passkey
        </Button>
        {!factors.some(({ kind }) => kind === 'totp') && (
          <Button onClick={() => setAdding('totp')}>Add an authenticator app</Button>
        )}
        {factors.length > 0 && <Button onClick={() => setAdding('recovery_codes')}>New recovery codes</Button>}
      </div>
      {obstacle && <p className="small dim">{obstacle}</p>}
      {adding && <AddFactorDialog kind={adding} onClose={() => setAdding(null)} />}
    </Card>
  )
}

function ProvidersCard({ providers }: Security): ReactElement {
  const visit = useVisitProvider('link')
  return (
    <Card title="Single sign-on">
      {providers.map(({ name, organization, is_linked }) => (
        <div className="row" key={organization ?? ''}>
          <p className="grow break">
            <b>{name}</b> <span className="dim">for {organization ?? 'the portal'}</span>
          </p>
          {is_linked ? (
            <span className="dim">Linked</span>
          ) : (
            <Button small busy={visit.isPending} onClick={() => visit.mutate(organization ?? '')}>
              Link my account
            </Button>
          )}
        </div>
      ))}
      <SignInProblem error={visit.error} />
    </Card>
  )
}

/** `password` is shown for an account that has one. */
export function SecurityCards({ password }: { password: ReactNode }): ReactElement {
  return (
    <QueryView query={useQuery(securityQuery)} what="your security settings">
      {(security) => (
        <>
          {security.has_password && password}
          <FactorsCard {...security} />
          {security.providers.length > 0 && <ProvidersCard {...security} />}
        </>
      )}
    </QueryView>
  )
}
