/** Uninstall a stack: the data is kept by default; deleting it requires typing the name. */

import { type ReactElement, useState } from 'react'
import type { Stack } from '../../../api/types'
import { type DataChoice, DataChoices, dataBody, uninstallVerbs } from '../../../components/data-choice'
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
  const [choice, setChoice] = useState<DataChoice>('keep')
  const follow = useFollow(org)
  const uninstall = useUninstallStack(stack.id)
  const [seen, setSeen] = useBaseGeneration(opened, stack.generation)
  const close = () => {
    setChoice('keep')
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
      verb={uninstallVerbs[choice]}
      danger
      typeName={choice === 'keep' ? undefined : stack.name}
      busy={uninstall.isPending}
      problem={uninstall.error}
      onTop={(generation) => {
        uninstall.reset()
        setSeen(generation)
      }}
      onConfirm={() => follow(uninstall.mutateAsync({ ...dataBody(choice, stack.name), seen }))}
    >
      <p>{names.length > 0 ? stackTexts.stopInOrder(names) : 'Nothing is running.'}</p>
      <DataChoices place={stack} chosen={choice} onChange={setChoice} />
      {opened && names.length > 0 && <RemovalList noun="stacks" id={stack.id} deleteData={choice === 'now'} />}
    </ConfirmDialog>
  )
}
