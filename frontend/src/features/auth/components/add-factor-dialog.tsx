/** Adds a second factor or replaces the recovery codes, and shows new codes once. */
import { useQuery } from '@tanstack/react-query'
import type { FormEvent, ReactElement } from 'react'
import { Button } from '../../../components/button'
import { CodeBlock } from '../../../components/code-block'
import { Dialog, FormFooter } from '../../../components/dialog'
import { Field } from '../../../components/field'
import { Skeleton } from '../../../components/states'
import { downloadText } from '../../../lib/download'
import { type FactorKind, setUpFactor, useAddFactor } from '../api/security'
import { SignInProblem } from './sign-in-problem'

const titles = { totp: 'Add an authenticator app', passkey: 'Add a passkey', recovery_codes: 'New recovery codes' }

function AppFields(): ReactElement {
  const { data, error } = useQuery({
    queryKey: ['totp-setup'],
    queryFn: () => setUpFactor('totp'),
    staleTime: 'static',
    gcTime: 0,
  })
  if (error) return <SignInProblem error={error} />
  return (
    <>
      <p>Scan the QR code with the app, or enter the key in it.</p>
      {data ? (
        <img src={data.qr_code} alt="QR code of the key" width={200} height={200} style={{ background: 'white' }} />
      ) : (
        <Skeleton width="200px" height="200px" />
      )}
      <CodeBlock text={data?.secret ?? '…'} label="key" />
      <Field label="Code from the app" name="code" inputMode="numeric" autoComplete="one-time-code" required />
    </>
  )
}

export function AddFactorDialog({ kind, onClose }: { kind: FactorKind; onClose: () => void }): ReactElement {
  const add = useAddFactor(kind)
  const codes = add.data?.recovery_codes.join('\n')
  const submit = (event: FormEvent<HTMLFormElement>) => {
    event.preventDefault()
    const data = new FormData(event.currentTarget)
    add.mutate(
      { code: String(data.get('code') ?? ''), name: String(data.get('name') ?? '').trim() || 'Passkey' },
      { onSuccess: ({ recovery_codes }) => recovery_codes.length === 0 && onClose() },
    )
  }
  if (codes)
    return (
      <Dialog title="Save your recovery codes" opened onClose={onClose} size="32rem">
        <p>Each replaces your second factor once. They will not be shown again.</p>
        <CodeBlock text={codes} label="recovery codes" />
        <footer className="aw-modal-foot">
          <Button autoFocus onClick={() => downloadText('anywhere-recovery-codes.txt', `${codes}\n`)}>
            Download
          </Button>
          <Button variant="main" onClick={onClose}>
            Done
          </Button>
        </footer>
      </Dialog>
    )
  return (
    <Dialog title={titles[kind]} opened onClose={onClose} size="32rem">
      <form className="stack" onSubmit={submit}>
        {kind === 'totp' && <AppFields />}
        {kind === 'passkey' && <Field label="Name" name="name" maxLength={60} help="Such as the device it is on." />}
        {kind === 'recovery_codes' && <p>Your current recovery codes stop working.</p>}
        <SignInProblem error={add.error} />
        <FormFooter busy={add.isPending} onCancel={onClose}>
          {kind === 'recovery_codes' ? 'Replace codes' : 'Add'}
        </FormFooter>
      </form>
    </Dialog>
  )
}
