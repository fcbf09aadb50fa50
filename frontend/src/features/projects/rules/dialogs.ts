/** The dialogs of a project are in the URL, so that the command palette can open them. */
export const dialogs = ['copy', 'promote', 'previews', 'add', 'cluster', 'forget', 'remove', 'delete'] as const
export type ProjectDialog = (typeof dialogs)[number]
