/** UI strings for the provider pages. */
import { count } from '../../../lib/format'

export const providerTexts = {
  keepRunning: (installs: number) => `${count(installs, 'service')} with this version will keep running.`,
  channelMoved: (channel: string, version: string) => `${channel} points to ${version}.`,
  awaitsApproval: 'waiting for a portal administrator to list it for everybody',
  nothingToApprove: 'No listing requests',
  notListed: (why: string) => `not listed for everybody: ${why}`,
  wrongStages: 'Enter percentages that increase to 100, such as 5, 25, 100.',
  adoption: (newest: string, some: number, all: number) => `${newest}, the newest, runs in ${some} of ${all}`,
  earlierAdoption: (weeks: number, some: number, all: number) => `${weeks} weeks ago in ${some} of ${all}`,
  nothingNeeded: 'No action needed.',
  unanswered: (requests: number) => `${count(requests, 'support request')} without an answer`,
  unhealthy: (version: string, some: number, all: number) =>
    `${version} is unhealthy in ${some} of ${count(all, 'install')}`,
  nothingInstalled: 'No installs yet',
  nothingPublished: 'Nothing published yet',
  noRollout: 'No rollout yet',
  notSaved: 'Unsaved changes',
  saved: 'All changes saved',
  stoppedByFailures: 'Stopped by failures',
  olderVersions: 'older',
  running: 'Running',
  listed: 'is listed.',
  published: (title: string, version: string) => `${title} ${version} is published.`,
  whoMayCorrect: 'Only owners of the organization can edit this listing and publish it.',
  installForm: 'Install form',
}

/** Labels for the states of a rollout's services, in display order. */
export const progressTexts = {
  works: 'upgraded and healthy',
  upgrading: 'being upgraded',
  watched: 'observed after the upgrade',
  failed: 'failed',
  refused: 'not possible',
  offered: 'not upgraded',
  left: 'on another version, or unknown',
}

/** Labels for the origin of an item on a package's Connect page. */
export const originTexts = { publisher: 'edited by you', package: 'from package.yaml', rules: 'found automatically' }
