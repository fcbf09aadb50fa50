/** The sentences of the page of kept volumes. */

export const volumeTexts = {
  empty: 'No volumes are kept',
}
