/** UI strings for the activity page. */

export const activityTexts = {
  empty: 'No activity yet',
  noMatch: (search?: string) => (search ? `Nothing matches “${search}”` : 'Nothing matches'),
  today: 'Today',
  yesterday: 'Yesterday',
  noOperationMatches: 'No operation matches',
  noOperations: 'No operations yet',
}
