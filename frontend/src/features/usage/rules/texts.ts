/** UI strings for the usage page. */

export const usageTexts = {
  empty: (month: string) => `No usage in ${month}`,
  keptData: 'retained data',
}
