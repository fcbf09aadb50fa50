/** UI strings for the install page. */

export const installTexts = {
  noBackupStorage: 'It will have no backups, since there is no backup storage.',
  simulatedStorage: 'Backups on this practice cluster are simulated. A real cluster needs a bucket.',
  inEnvironment: (namespace: string, environment: string) =>
    `The namespace ${namespace} is the environment ${environment}. Choose it under Where, or choose another name.`,
  settingStorage: 'The backup storage is being set…',
  noCluster: 'Connect a cluster first.',
  fitsNowhere: 'None of your clusters can run it. See the reason under each cluster.',
  clusterGone: 'The cluster you chose is no longer connected. Choose another.',
  doesNotFit: (cluster: string, why?: string) =>
    `It does not fit on ${cluster}${why ? `: ${why}` : ''}. Choose another cluster, or apply the suggested fix.`,
  invalidValues: 'Some values are invalid. Correct them first.',
  valueRefused: (refusal: string) => `A value has errors: ${refusal}`,
  checking: 'Checking your clusters against your choices…',
  slow: 'This takes longer than usual.',
  dataLeft:
    'An earlier service of this name left its data. This install uses that data and its passwords, ' +
    'so choose the plan it had. To start empty, choose another name.',
  title: (title: string) => `Install ${title}`,
  appTitle: { git: 'Deploy from git', image: 'Deploy from an image' },
  readingSource: 'The repository is being read…',
  doesNotFitThere: (place: string) => `It does not fit in ${place}. See the reason under Checks.`,
  alreadyBound: (app: string, title: string) =>
    `${app} has a binding of ${title} already, and keeps it. You can switch it in the settings of ${app}.`,
  notBound: (app: string, why: string) => `${app} was not bound: ${why}. Bind it in its settings.`,
  noProject: (why: string) => `The project was not created: ${why}. Create it under Projects.`,
  nameAvailable: 'Available.',
  suggestingName: 'Suggesting a name…',
  checksWait: 'The checks run once there is a name and the values are valid.',
  nameNotChecked: 'The name could not be checked for availability or retained data. Reload the page to retry.',
  notChecked: 'Not checked yet',
  boundTo: (members: string[]) => `bound to ${members.join(', ')}`,
}
