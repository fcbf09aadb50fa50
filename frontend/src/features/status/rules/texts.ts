/** UI strings for the status page. */

export const statusTexts = {
  fine: 'The portal is healthy.',
  noClusters: 'No cluster is connected.',
  title: 'Portal status',
}
