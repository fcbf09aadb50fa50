/** What an uninstall does with the data. */
import type { ReactElement, ReactNode } from 'react'

export type DataChoice = 'keep' | 'later' | 'now'

export const uninstallVerbs: Record<DataChoice, string> = {
  keep: 'Uninstall',
  later: 'Uninstall and delete the data later',
  now: 'Uninstall and delete the data',
}

/** The fields of the request; deleting is confirmed with the name. */
export const dataBody = (choice: DataChoice, name: string) =>
  ({
    keep: { delete_data: false },
    later: { delete_data: false, delete_data_later: true, confirm: name },
    now: { delete_data: true, confirm: name },
  })[choice]

/** `children` are further options of the same group. */
export function DataChoices({
  place,
  chosen,
  onChange,
  children,
}: {
  place: { namespace: string; cluster: { name: string } }
  chosen: DataChoice | undefined
  onChange: (choice: DataChoice) => void
  children?: ReactNode
}): ReactElement {
  const options = [
    [
      'keep',
      'Keep the data',
      `You can restore it for 14 days. The volumes stay in namespace ${place.namespace} on ${place.cluster.name} ` +
        'until you delete them.',
    ],
    ['later', 'Delete the data in 14 days', 'You can restore it until then.'],
    ['now', 'Delete the data now', 'The volumes are deleted. This cannot be undone.'],
  ] as const
  return (
    <fieldset className="pick gap-top">
      <legend className="vh">What happens to the data</legend>
      {options.map(([choice, title, text]) => (
        <label key={choice} className="opt">
          <input type="radio" name="data" checked={chosen === choice} onChange={() => onChange(choice)} />
          <span>
            <b>{title}</b>
            <p>{text}</p>
          </span>
        </label>
      ))}
      {children}
    </fieldset>
  )
}
