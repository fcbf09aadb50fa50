/** Uninstall a stack: the data is kept by default; deleting it requires typing the name. */

import { type ReactElement, useState } from 'react'
import type { Stack } from '../../../api/types'
import { ConfirmDialog } from '../../../components/dialog'
import { RemovalList } from '../../../components/removal-list'
import { useBaseGeneration } from '../../../lib/base-generation'
import { useFollow } from '../../../lib/follow'
import { useUninstallStack } from '../api/uninstall-stack'
import { stackTexts } from '../rules/texts'

export function UninstallStackDialog({
  stack,
  org,
  opened,
  onClose,
}: {
  stack: Stack
  org: string
  opened: boolean
  onClose: () => void
}): ReactElement {
  const [deleteData, setDeleteData] = useState(false)
  const follow = useFollow(org)
  const uninstall = useUninstallStack(stack.id)
  const [seen, setSeen] = useBaseGeneration(opened, stack.generation)
  const body = deleteData ? { delete_data: true, confirm: stack.name } : { delete_data: false }
  const close = () => {
    setDeleteData(false)
    uninstall.reset()
    onClose()
  }
  const names = stack.members
    .filter((each) => each.state === 'present')
    .map((each) => each.name)
    .reverse()
  return (
    <ConfirmDialog
      title={`Uninstall ${stack.name}?`}
      opened={opened}
      onClose={close}
      verb={deleteData ? 'Uninstall and delete the data' : 'Uninstall'}
      danger
      typeName={deleteData ? stack.name : undefined}
      busy={uninstall.isPending}
      problem={uninstall.error}
      onTop={(generation) => {
        uninstall.reset()
        setSeen(generation)
      }}
      onConfirm={() => follow(uninstall.mutateAsync({ ...body, seen }))}
    >
      <p>{names.length > 0 ? stackTexts.stopInOrder(names) : 'Nothing is running.'}</p>
      <fieldset className="pick gap-top">
        <legend className="vh">What happens to the data</legend>
        <label className="opt">
          <input type="radio" name="data" checked={!deleteData} onChange={() => setDeleteData(false)} />
          <span>
            <b>Keep the data</b>
            <p>
              The volumes are kept in namespace {stack.namespace} on {stack.cluster.name}. Installing under the same
              name reuses them.
            </p>
          </span>
        </label>
        <label className="opt">
          <input type="radio" name="data" checked={deleteData} onChange={() => setDeleteData(true)} />
          <span>
            <b>Delete the data too</b>
            <p>The volumes of all its services are deleted. This cannot be undone.</p>
          </span>
        </label>
      </fieldset>
      {opened && names.length > 0 && <RemovalList noun="stacks" id={stack.id} deleteData={deleteData} />}
    </ConfirmDialog>
  )
}
