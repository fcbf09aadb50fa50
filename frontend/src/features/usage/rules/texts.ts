/** The sentences of the usage page. */

export const usageTexts = {
  empty: (month: string) => `Nothing was used in ${month}`,
  keptData: 'kept data',
}
