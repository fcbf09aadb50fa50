/** UI strings for the kept volumes page. */

export const volumeTexts = {
  empty: 'No retained volumes',
}
