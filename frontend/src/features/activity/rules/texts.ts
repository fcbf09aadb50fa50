/** The sentences of the activity page. */

export const activityTexts = {
  empty: 'No activity yet',
  noMatch: (search?: string) => (search ? `Nothing matches “${search}”` : 'Nothing matches'),
}
