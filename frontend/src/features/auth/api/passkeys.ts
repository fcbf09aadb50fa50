/** The browser's side of WebAuthn, with options and responses as JSON. */
import { Problem } from '../../../api/client'
import type { Values } from '../../../api/types'

/** Why passkeys cannot be used on this page, or ''. */
export function passkeyObstacle(): string {
  if (!window.isSecureContext || /^[\d.]+$|:/.test(window.location.hostname))
    return 'Passkeys need HTTPS and a host name. On this machine, open the portal as localhost.'
  const isSupported = 'PublicKeyCredential' in window && 'parseRequestOptionsFromJSON' in PublicKeyCredential
  return isSupported ? '' : 'Passkeys need a newer browser.'
}

async function asJson(request: Promise<Credential | null>): Promise<Values> {
  try {
    return JSON.parse(JSON.stringify(await request)) as Values
  } catch (error) {
    const isDuplicate = error instanceof DOMException && error.name === 'InvalidStateError'
    throw new Problem({
      status: 0,
      code: 'auth.no_passkey',
      title: 'No passkey was used',
      detail: isDuplicate ? 'This device has a passkey for the account already.' : 'It was cancelled or timed out.',
    })
  }
}

export function createPasskey(options: unknown): Promise<Values> {
  const publicKey = PublicKeyCredential.parseCreationOptionsFromJSON(options as PublicKeyCredentialCreationOptionsJSON)
  return asJson(navigator.credentials.create({ publicKey }))
}

export function signWithPasskey(options: unknown): Promise<Values> {
  const publicKey = PublicKeyCredential.parseRequestOptionsFromJSON(options as PublicKeyCredentialRequestOptionsJSON)
  return asJson(navigator.credentials.get({ publicKey }))
}
