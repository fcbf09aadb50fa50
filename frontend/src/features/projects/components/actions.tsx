/** The buttons in a project's header. They act on the environment that is shown. */

import type { ReactElement } from 'react'
import type { Environment, Project } from '../../../api/types'
import { Button } from '../../../components/button'
import { Icon } from '../../../components/icon'
import { Menu, type MenuItem } from '../../../components/menu'
import { useLimit, useMayChangeAnywhere } from '../../../lib/limit'
import { promotionTargets } from '../../../lib/projects'
import { useMayChange, useOrg } from '../../../lib/session'
import type { ProjectDialog } from '../rules/dialogs'
import type { Placed } from '../rules/graph'
import { projectTexts } from '../rules/texts'

/** The ways to install into an environment. If it has one app, the new service is offered to that app. */
export function useAddItems(environment: Environment | undefined, services: Placed[] = []): MenuItem[] {
  const org = useOrg()
  const disabled = useMayChange() ? undefined : projectTexts.forMembers
  const [app, another] = services.filter((one) => one.is_app && !one.is_outside)
  const search = { environment: environment?.id, bind: another ? undefined : app?.id }
  const own = (source: string): MenuItem['link'] => ({
    to: '/o/$org/catalogue/$package/install',
    params: { org, package: 'webapp' },
    search: { ...search, source },
  })
  return [
    { label: 'From git', icon: 'link', disabled, link: own('git') },
    { label: 'From an image', icon: 'box', disabled, link: own('image') },
    {
      label: 'From the catalogue',
      icon: 'catalogue',
      disabled,
      link: { to: '/o/$org/catalogue', params: { org }, search },
    },
  ]
}

export function Actions({
  project,
  environment,
  services,
  open,
}: {
  project: Project
  environment: Environment | undefined
  /** Those of the environment, once they are loaded. */
  services: Placed[] | undefined
  open: (dialog: ProjectDialog) => void
}): ReactElement {
  const mayChange = useMayChangeAnywhere()
  const limit = useLimit()
  const addItems = useAddItems(environment, services)
  const item = (group: string, label: string, dialog: ProjectDialog, refusal?: string | false): MenuItem => ({
    group,
    label,
    danger: dialog === 'remove' || dialog === 'delete',
    disabled: mayChange ? refusal || undefined : projectTexts.forMembers,
    onSelect: () => open(dialog),
  })
  const ofPreview = Boolean(environment?.expires_at) && 'Not for a preview'
  const isMain = environment?.id === project.environments[0]?.id
  const canPromote =
    environment &&
    services?.some((one) => one.is_app && !one.is_outside) &&
    promotionTargets(project, environment).length > 0
  const items = [
    ...(environment
      ? [
          ...(canPromote && isMain ? [item(environment.name, 'Promote', 'promote')] : []),
          item(environment.name, 'Change the cluster', 'cluster', ofPreview),
          item(environment.name, 'Remove from the project', 'forget', ofPreview),
          item(environment.name, 'Remove with all data', 'remove'),
        ]
      : []),
    item('Project', 'Add an empty environment', 'add'),
    item('Project', 'Delete the project', 'delete'),
  ]
  return (
    <>
      {mayChange && canPromote && !isMain && (
        <Button onClick={() => open('promote')}>
          <Icon name="up" />
          Promote
        </Button>
      )}
      {mayChange && environment && environment.service_count > 0 && (
        <Button onClick={() => open('copy')}>
          <Icon name="copy" />
          Copy
        </Button>
      )}
      {!limit && (
        <Menu label="Actions" items={items}>
          <Button>
            Actions <Icon name="down" />
          </Button>
        </Menu>
      )}
      {environment && (
        <Menu label="Add" items={addItems}>
          <Button variant="main">
            <Icon name="plus" />
            Add
          </Button>
        </Menu>
      )}
    </>
  )
}
