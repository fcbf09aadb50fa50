import { MantineProvider } from '@mantine/core'
import { render, screen, waitFor } from '@testing-library/react'
import type { ReactNode } from 'react'
import { expect, test } from 'vitest'
import { ConfirmDialog, Dialog } from './dialog'

const show = (dialog: ReactNode) => render(<MantineProvider>{dialog}</MantineProvider>)
const nothing = () => undefined

test('a dialog focuses its first enabled field', async () => {
  show(
    <Dialog title="Rename" opened onClose={nothing} footer={<button type="button">Cancel</button>}>
      <input aria-label="Id" disabled />
      <input aria-label="Name" />
    </Dialog>,
  )
  await waitFor(() => expect(screen.getByRole('textbox', { name: 'Name' })).toHaveFocus())
})

test('in a radio group the checked option gets the focus', async () => {
  show(
    <Dialog title="Data" opened onClose={nothing}>
      <input type="radio" name="data" aria-label="Delete" />
      <input type="radio" name="data" aria-label="Keep" defaultChecked />
    </Dialog>,
  )
  await waitFor(() => expect(screen.getByRole('radio', { name: 'Keep' })).toHaveFocus())
})

test('without a field the dismiss button gets the focus, never the action button', async () => {
  show(
    <ConfirmDialog title="Remove?" opened onClose={nothing} onConfirm={nothing} verb="Remove" danger>
      It is removed.
    </ConfirmDialog>,
  )
  await waitFor(() => expect(screen.getByRole('button', { name: 'Cancel' })).toHaveFocus())
})
