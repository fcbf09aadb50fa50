/** The header of a table whose last column has row actions. */
import type { ReactElement } from 'react'

export function TableHead({ columns }: { columns: string[] }): ReactElement {
  return (
    <thead>
      <tr>
        {columns.map((column) => (
          <th key={column}>{column}</th>
        ))}
        <th>
          <span className="vh">Actions</span>
        </th>
      </tr>
    </thead>
  )
}
