/** The dialogs of a service are in the URL, and open over the tab that is shown. */
import { useNavigate, useSearch } from '@tanstack/react-router'

const dialogs = [
  'uninstall',
  'change',
  'retry',
  'restart',
  'probe',
  'test',
  'suspend',
  'resume',
  'move',
  'standby',
  'mute',
  'label',
  'export',
  'import',
  'share',
  'backups',
] as const

export interface DialogSearch {
  do?: (typeof dialogs)[number]
  /** The name of a procedure. */
  run?: string
  /** A change is meant for all copies. */
  all?: true
}

/** Parses the dialog from the URL, ignoring unknown values. */
export function readDialog(search: Record<string, unknown>): DialogSearch {
  const name = dialogs.find((each) => each === search.do)
  return {
    ...(name && { do: name }),
    ...(typeof search.run === 'string' && search.run ? { run: search.run } : {}),
    ...(search.all === true && { all: true }),
  }
}

export function useDialog(): { opened: DialogSearch; open: (dialog: DialogSearch) => void; close: () => void } {
  const opened = useSearch({ from: '/app/o/$org/services/$id' })
  const navigate = useNavigate()
  const show = (dialog: DialogSearch, replace: boolean) =>
    void navigate({
      to: '.',
      search: (others) => ({ ...others, do: dialog.do, run: dialog.run, all: dialog.all }),
      replace,
      resetScroll: false,
    })
  return { opened, open: (dialog) => show(dialog, false), close: () => show({}, true) }
}
