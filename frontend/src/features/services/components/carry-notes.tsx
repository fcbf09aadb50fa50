/** What does not survive a move, a promotion or a restore. */
import type { ReactElement } from 'react'

export function CarryNotes({ notes }: { notes: readonly string[] | undefined }): ReactElement | null {
  if (!notes?.length) return null
  return (
    <div className="prose dim">
      <ul aria-label="What is not carried over">
        {notes.map((note) => (
          <li key={note}>{note}</li>
        ))}
      </ul>
    </div>
  )
}
