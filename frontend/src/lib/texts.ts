/** UI strings shared between features. */
import { count } from './format'

export const sharedTexts = {
  muteWithoutEnd: 'Choose a date and a time.',
  muteEndsInPast: 'Choose a time in the future.',
  muteTooLong: (days: number) => `A mute ends after ${days} days at most.`,
  largestSize: (replicas: number) => `The package allows at most ${replicas}.`,
  uninstalled: 'Uninstalled: nothing is running.',
  nothingRunsYet: 'Nothing is running yet.',
  someHealthy: (healthy: number, all: number, reason = '') =>
    `${healthy} of ${count(all, 'service')} healthy. ${reason}`.trim(),
  allHealthy: (all: number) => `All ${count(all, 'service')} healthy.`,
  appliedButBroken: (done: string) => `${done}, but its verification failed`,
  appliedUnchecked: (done: string) => `${done}, but its verification was cancelled`,
  superseded: (noun: string, name: string) => `${noun} of ${name} was superseded by a newer request`,
  allRunning: 'Everything is running',
  noServices: 'No services yet',
  verifying: 'Verifying the result',
  step: (position: number, steps: number, title: string) => `Step ${position} of ${steps}: ${title}`,
  since: (moment: string) => `since ${moment}`,
  fits: 'Fits',
  fitsWithRisk: 'Fits, with a risk',
  doesNotFit: 'Does not fit',
  cancelled: 'Cancelled',
  notFound: 'Not found',
  pageNotFound: 'Page not found',
  notInstalled: 'Not installed',
}

/** Who can fix a failure, by its cause. */
export const faultTexts = {
  yours: 'The values of the service probably caused this. Check them, then retry.',
  cluster: 'The cluster caused this: capacity, permissions or storage. Contact its administrator.',
  package: 'The package caused this. If the message above does not help, contact its provider.',
  ours: 'This is an internal error in Anywhere. Your service was not changed.',
}

export interface Verb {
  doing: string
  done: string
  undone: string
  noun: string
}

/** Labels for the installs that have another purpose, by how their summary begins. */
export const installVerbs: Record<string, Verb> = {
  Restore: { doing: 'Restoring', done: 'is restored', undone: 'was not restored', noun: 'Restore' },
  'Create a standby': {
    doing: 'Creating the standby',
    done: 'is a standby',
    undone: 'is not a standby yet',
    noun: 'Create a standby',
  },
}

/** Labels for each operation kind, while running and afterwards. */
export const operationVerbs = {
  install: { doing: 'Installing', done: 'is installed', undone: 'was not installed', noun: 'Install' },
  change: { doing: 'Changing', done: 'is changed', undone: 'was not changed', noun: 'Change' },
  rollback: { doing: 'Rolling back', done: 'is rolled back', undone: 'was not rolled back', noun: 'Roll back' },
  scale: { doing: 'Scaling', done: 'is scaled', undone: 'was not scaled', noun: 'Scale' },
  install_stack: { doing: 'Installing', done: 'is installed', undone: 'was not installed', noun: 'Install' },
  rotate: {
    doing: 'Rotating passwords of',
    done: 'has new passwords',
    undone: 'did not finish its rotation',
    noun: 'Rotation',
  },
  delete_database: {
    doing: 'Deleting a database of',
    done: ': Database deleted',
    undone: ': Database not deleted',
    noun: 'Delete a database',
  },
  create_topic: {
    doing: 'Creating a topic in',
    done: ': Topic created',
    undone: ': Topic not created',
    noun: 'Create a topic',
  },
  change_topic: {
    doing: 'Changing a topic of',
    done: ': Topic changed',
    undone: ': Topic change not completed',
    noun: 'Change a topic',
  },
  delete_topic: {
    doing: 'Deleting a topic of',
    done: ': Topic deleted',
    undone: ': Topic not deleted',
    noun: 'Delete a topic',
  },
  restore_topic: {
    doing: 'Restoring a topic of',
    done: ': Topic restored',
    undone: ': Topic not restored',
    noun: 'Restore a topic',
  },
  reset_offsets: {
    doing: 'Resetting offsets in',
    done: ': Offsets reset',
    undone: ': Offsets not reset',
    noun: 'Reset offsets',
  },
  make_public: {
    doing: 'Enabling public access to',
    done: 'is public',
    undone: 'has no verified public address',
    noun: 'Make public',
  },
  check_import: {
    doing: 'Checking the source for',
    done: ': Import check passed',
    undone: ': Import check not passed',
    noun: 'Import check',
  },
  import: { doing: 'Copying data into', done: ': Data copied', undone: ': Data not copied', noun: 'Import' },
  finish_import: {
    doing: 'Cutting over to',
    done: ': Cut-over completed',
    undone: ': Cut-over not completed',
    noun: 'Cut-over',
  },
  cancel_import: {
    doing: 'Cancelling the import into',
    done: ': Import cancelled',
    undone: ': Import not cancelled',
    noun: 'Cancel the import',
  },
  promote_standby: {
    doing: 'Promoting',
    done: 'is promoted',
    undone: 'was not promoted',
    noun: 'Promotion',
  },
  freeze_model: {
    doing: 'Copying a version for',
    done: ': Model version copied',
    undone: ': Model version not copied',
    noun: 'Model copy',
  },
  build_model: {
    doing: 'Building a version for',
    done: ': Model image built',
    undone: ': Model image not built',
    noun: 'Model build',
  },
  prepare_share: { doing: 'Preparing', done: 'is ready for its guest', undone: 'was not prepared', noun: 'Share' },
  accept_share: { doing: 'Connecting', done: 'is connected', undone: 'was not connected', noun: 'Accept' },
  end_share: { doing: 'Ending the share', done: 'is no longer shared', undone: 'is still shared', noun: 'End share' },
  reopen_source: { doing: 'Reopening', done: 'accepts clients again', undone: 'was not reopened', noun: 'Reopening' },
  apply_set: { doing: 'Applying', done: 'is applied', undone: 'was not applied in full', noun: 'Apply' },
  copy_environment: { doing: 'Copying to', done: 'is ready', undone: 'was not copied in full', noun: 'Copy' },
  deploy_environment: { doing: 'Deploying to', done: 'is deployed', undone: 'was not deployed', noun: 'Deploy' },
  furnish_sample: {
    doing: 'Creating the project',
    done: 'is ready',
    undone: 'is not complete',
    noun: 'Create the sample project',
  },
  remove_sample: { doing: 'Removing', done: 'is removed', undone: 'was not removed', noun: 'Remove' },
  remove_environment: { doing: 'Removing', done: 'is removed', undone: 'was not removed', noun: 'Remove' },
  change_stack: { doing: 'Changing', done: 'is changed', undone: 'was not changed', noun: 'Change' },
  move: { doing: 'Moving', done: 'has moved', undone: 'did not finish its move', noun: 'Move' },
  change_copies: { doing: 'Changing', done: 'is changed', undone: 'was not changed everywhere', noun: 'Staged change' },
  verify_cluster: { doing: 'Verifying', done: 'is verified', undone: 'was not verified', noun: 'Verify' },
  undo_copies: {
    doing: 'Rolling back',
    done: 'is rolled back',
    undone: 'was not rolled back everywhere',
    noun: 'Undo',
  },
  uninstall_stack: { doing: 'Uninstalling', done: 'is uninstalled', undone: 'was not uninstalled', noun: 'Uninstall' },
  uninstall: { doing: 'Uninstalling', done: 'is uninstalled', undone: 'was not uninstalled', noun: 'Uninstall' },
  delete_volume: { doing: 'Deleting', done: 'is deleted', undone: 'was not deleted', noun: 'Delete volume' },
  back_up: { doing: 'Backing up', done: 'is backed up', undone: 'was not backed up', noun: 'Back up' },
  set_backup_storage: { doing: 'Testing', done: 'is the backup storage', undone: 'was not set', noun: 'Set storage' },
  recover_backups: { doing: 'Recovering', done: 'is recovered', undone: 'was not recovered', noun: 'Recover backups' },
  drill: {
    doing: 'Running a test restore of',
    done: 'passed its test restore',
    undone: 'did not pass its test restore',
    noun: 'Test restore',
  },
  delete_scratch: {
    doing: 'Deleting',
    done: 'is deleted',
    undone: 'was not deleted',
    noun: 'Delete temporary service',
  },
  start_run: { doing: 'Starting a run of', done: 'has started a run', undone: 'did not start a run', noun: 'Run' },
  stop_run: { doing: 'Stopping a run of', done: 'has stopped a run', undone: 'was not stopped', noun: 'Stop' },
  adopt: { doing: 'Adopting', done: 'is adopted', undone: 'was not adopted', noun: 'Adopt' },
  register: { doing: 'Connecting', done: 'is connected', undone: 'was not connected', noun: 'Connect' },
  remove: { doing: 'Removing', done: 'is removed', undone: 'was not removed', noun: 'Remove' },
  refresh: { doing: 'Checking', done: 'is checked', undone: 'could not be checked', noun: 'Check' },
  replace_credential: {
    doing: 'Replacing the credential of',
    done: 'has a new credential',
    undone: 'kept its old credential',
    noun: 'Replace credential',
  },
  retry: { doing: 'Retrying', done: 'is applied again', undone: 'was not applied again', noun: 'Retry' },
  autoscale: {
    doing: 'Scaling',
    done: ': Autoscaling configured',
    undone: ': Autoscaling not configured',
    noun: 'Autoscale',
  },
  heal: { doing: 'Repairing', done: 'is repaired', undone: 'was not repaired', noun: 'Repair' },
  restart: { doing: 'Restarting', done: 'is restarted', undone: 'did not finish its restart', noun: 'Restart' },
  probe: { doing: 'Probing', done: 'is probed', undone: 'did not pass its probe', noun: 'Probe' },
  test: { doing: 'Testing', done: 'passed its tests', undone: 'did not pass its tests', noun: 'Chart tests' },
  suspend: { doing: 'Suspending', done: 'is suspended', undone: 'was not suspended', noun: 'Suspend' },
  resume: { doing: 'Resuming', done: 'is resumed', undone: 'was not resumed', noun: 'Resume' },
  finish: { doing: 'Publishing the address of', done: 'works now', undone: 'does not work yet', noun: 'Delayed start' },
  procedure: {
    doing: 'Running a procedure of',
    done: 'has run its procedure',
    undone: 'did not finish its procedure',
    noun: 'Procedure',
  },
  refresh_repository: {
    doing: 'Refreshing',
    done: 'is refreshed',
    undone: 'could not be refreshed',
    noun: 'Refresh repository',
  },
  publish: { doing: 'Publishing', done: 'is published', undone: 'was not published', noun: 'Publish' },
  preflight: { doing: 'Checking clusters for', done: 'is checked', undone: 'was not checked', noun: 'Check clusters' },
  plan: { doing: 'Planning', done: 'is planned', undone: 'was not planned', noun: 'Plan' },
} satisfies Record<string, Verb>
