/** UI strings for projects. */
export const projectTexts = {
  lead: 'A project shows an app with the services that it uses, in production and in each copy of it.',
  none: 'No projects yet',
  noProject: (name: string) => `There is no project ${name}`,
  noEnvironment: (name: string) => `There is no environment ${name}`,
  emptyEnvironment: (name: string) => `${name} has no services yet`,
  removed: (name: string) => `${name} is removed.`,
  upToDate: (name: string) => `${name} runs these images already.`,
  forkRuns:
    'Its code runs on your cluster, and its build gets the build variables of the organization, whichever you choose.',
  forMembers: 'Owners and members can do this',
}
