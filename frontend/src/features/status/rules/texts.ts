/** The sentences of the status page. */

export const statusTexts = {
  fine: 'The portal runs as it should.',
  noClusters: 'No cluster is connected.',
  title: 'Portal status',
}
