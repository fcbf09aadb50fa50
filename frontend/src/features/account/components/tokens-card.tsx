/** API tokens: for the command line and for automation. */

import { useQuery } from '@tanstack/react-query'
import { type FormEvent, type ReactElement, useState } from 'react'
import { asProblem } from '../../../api/client'
import type { ApiToken, NewApiToken } from '../../../api/types'
import { Button } from '../../../components/button'
import { ConfirmDialog, Dialog, FormFooter } from '../../../components/dialog'
import { Field } from '../../../components/field'
import { ProblemPanel } from '../../../components/problem-panel'
import { QueryView, Skeleton } from '../../../components/states'
import { TableHead } from '../../../components/table-head'
import { Moment, TimeAgo } from '../../../components/time'
import { TokenDialog } from '../../../components/token-dialog'
import { tokensQuery, useCreateToken, useRevokeToken } from '../api/tokens'
import { accountTexts } from '../rules/texts'

const lifetimes = [
  { days: 30, label: '30 days' },
  { days: 90, label: '90 days' },
  { days: 365, label: '1 year' },
]

function NewToken({ onClose }: { onClose: () => void }): ReactElement {
  const create = useCreateToken()
  const [made, setMade] = useState<NewApiToken | null>(null)
  const problem = create.error ? asProblem(create.error) : null
  const submit = (event: FormEvent<HTMLFormElement>) => {
    event.preventDefault()
    const data = new FormData(event.currentTarget)
    create.mutate({ name: String(data.get('name')), expires_in_days: Number(data.get('days')) }, { onSuccess: setMade })
  }
  if (made) return <TokenDialog name={made.name} token={made.token} onClose={onClose} />
  return (
    <Dialog title="New API token" opened onClose={onClose} size="32rem">
      <form className="stack" onSubmit={submit}>
        <Field
          label="Name"
          name="name"
          required
          maxLength={80}
          data-autofocus
          help="Where it will be used, such as the name of a pipeline."
          errors={problem?.fields.name}
        />
        <div className="field">
          <label htmlFor="token-days">Expires after</label>
          <select className="in" id="token-days" name="days" defaultValue="90">
            {lifetimes.map(({ days, label }) => (
              <option key={days} value={days}>
                {label}
              </option>
            ))}
          </select>
        </div>
        {problem && Object.keys(problem.fields).length === 0 ? <ProblemPanel problem={problem} alert /> : null}
        <FormFooter busy={create.isPending} onCancel={onClose}>
          Create token
        </FormFooter>
      </form>
    </Dialog>
  )
}

export function TokensCard(): ReactElement {
  const tokens = useQuery(tokensQuery)
  const revoke = useRevokeToken()
  const [making, setMaking] = useState(false)
  const [ending, setEnding] = useState<ApiToken | null>(null)
  return (
    <section className="card" aria-labelledby="tokens-head">
      <header>
        <h2 id="tokens-head">API tokens</h2>
        <span className="end">
          <Button small onClick={() => setMaking(true)}>
            New token
          </Button>
        </span>
      </header>
      <QueryView
        query={tokens}
        what="your tokens"
        skeleton={
          <div className="pad stack">
            <Skeleton />
            <Skeleton />
          </div>
        }
        isEmpty={(list) => list.length === 0}
        empty={<div className="pad dim">{accountTexts.noTokens}</div>}
      >
        {(list) => (
          <table className="flat">
            <TableHead columns={['Name', 'Prefix', 'Created', 'Last used', 'Expires']} />
            <tbody>
              {list.map((token) => (
                <tr key={token.id}>
                  <td>
                    <b className="break">{token.name}</b>
                  </td>
                  <td data-l="Prefix" className="mono">
                    {token.prefix}…
                  </td>
                  <td data-l="Created">
                    <Moment at={token.created_at} />
                  </td>
                  <td data-l="Last used">{token.last_used_at ? <TimeAgo at={token.last_used_at} /> : 'never'}</td>
                  <td data-l="Expires">{token.expires_at ? <Moment at={token.expires_at} /> : 'never'}</td>
                  <td className="right">
                    <Button
                      small
                      variant="danger"
                      aria-label={`Revoke token ${token.name}`}
                      onClick={() => setEnding(token)}
                    >
                      Revoke
                    </Button>
                  </td>
                </tr>
              ))}
            </tbody>
          </table>
        )}
      </QueryView>
      {making && <NewToken onClose={() => setMaking(false)} />}
      {ending && (
        <ConfirmDialog
          title={`Revoke token ${ending.name}`}
          opened
          danger
          verb="Revoke token"
          busy={revoke.isPending}
          problem={revoke.error}
          onClose={() => {
            revoke.reset()
            setEnding(null)
          }}
          onConfirm={() => revoke.mutate(ending.id, { onSuccess: () => setEnding(null) })}
        >
          <p>{accountTexts.revoking}</p>
        </ConfirmDialog>
      )}
    </section>
  )
}
