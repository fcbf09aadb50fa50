import { MantineProvider } from '@mantine/core'
import { render, screen, waitFor } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import type { ReactNode } from 'react'
import { expect, test, vi } from 'vitest'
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

test.each([
  ['confirms', {}, 1],
  ['does nothing while a field is wrong', { disabled: true }, 0],
  ['does nothing while the request runs', { busy: true }, 0],
  ['does not start a dangerous action', { danger: true }, 0],
  ['does not start one whose name is mistyped', { danger: true, typeName: 'orders-2' }, 0],
  ['starts one whose name is typed', { danger: true, typeName: 'orders' }, 1],
])('Enter in a field %s, and never submits the form behind the dialog', async (_, options, confirmations) => {
  const [onConfirm, onSubmit] = [vi.fn(), vi.fn()]
  show(
    <form onSubmit={onSubmit}>
      <ConfirmDialog title="Change?" opened onClose={nothing} onConfirm={onConfirm} verb="Change" {...options}>
        {!('typeName' in options) && <input aria-label="Name" />}
      </ConfirmDialog>
    </form>,
  )
  await userEvent.type(await screen.findByRole('textbox'), 'orders{Enter}')
  expect(onConfirm).toHaveBeenCalledTimes(confirmations)
  expect(onSubmit).not.toHaveBeenCalled()
})
