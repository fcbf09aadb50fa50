/**
 * One sentence for each action of the audit trail. An entry records the request for an operation, not its outcome, so
 * such a sentence says "Started". A test of the server compares this table with the actions that it writes.
 */
import type { AuditEntry } from '../../../api/types'
import { count, duration, fullTime } from '../../../lib/format'
import { summaryDetail } from '../../../lib/summary'

/** Stands for the entry's subject in a sentence. No stored text can contain it. */
export const SUBJECT = '\0'
const it = SUBJECT

type Detail = Record<string, unknown>

/** The phrase around a value; nothing if the entry lacks the value, as those of earlier versions may. */
const part = (before: string, value: unknown, after = ''): string => (value ? `${before}${String(value)}${after}` : '')
const on = (d: Detail) => part(' on ', d.cluster)
/** What an operation's summary says beyond its verb, such as "brokers from 3 to 5". */
const asked = (d: Detail) => summaryDetail(String(d.summary ?? ''))
const lasted = (d: Detail) => (typeof d.seconds === 'number' ? ` after ${duration(d.seconds)}` : '')
const signInMethods: Record<string, string> = {
  password: 'a password',
  sso: 'single sign-on',
  passkey: 'a passkey',
  second_factor: 'a second factor',
}
const signInDetail = (method: unknown, address: unknown) =>
  part(' with ', signInMethods[String(method)]) + part(' from ', String(address ?? ''))
const factorKinds: Record<string, string> = {
  totp: 'an authenticator app',
  passkey: 'a passkey',
  recovery_codes: 'new recovery codes',
}
const asProvider = (d: Detail) => part(' for the provider ', d.provider)
const incidentVerbs: Record<string, string> = { acknowledged: 'Acknowledged', resolved: 'Resolved' }
const consoleUsers: Record<string, string> = { members: 'members and owners', owners: 'only owners', nobody: 'nobody' }
const stopReasons: Record<string, string> = {
  failures: ' because upgrades failed',
  withdrawn: ' because the version was withdrawn',
}
const model = (d: Detail) =>
  `${part('version ', d.version, ' of ')}${it}${part(' (', String(d.digest ?? '').slice(0, 12), ')')}`
const modelMoves: Record<string, string> = {
  checking: 'Started checking',
  waiting: 'Proposed',
  building: 'Started building',
  starting: 'Started loading',
  canary: 'Started a canary of',
  promoting: 'Started promoting',
  live: 'Promoted',
  retired: 'Retired',
  rejected: 'Rejected',
  rolled_back: 'Rolled back',
  failed: 'Could not promote',
  superseded: 'Skipped',
}

const listed = (value: unknown) => (Array.isArray(value) ? value.join(', ') : '')
const teamMembers = (d: Detail) => `${part('; added ', listed(d.added))}${part('; removed ', listed(d.removed))}`
const isRestore = (d: Detail) => String(d.summary).startsWith('Restore')
const install = (d: Detail) =>
  isRestore(d) ? `Started restoring ${it}${on(d)}` : `Started installing ${it}${part(' (', asked(d), ')')}${on(d)}`
const change = (d: Detail) => `Started changing ${it}${part(': ', asked(d))}`
const uninstall = (d: Detail) => {
  if (String(d.summary).startsWith('Remove the entry')) return `Started removing the entry of ${it}`
  if (/^Delete the (retained )?data/.test(String(d.summary))) return `Started deleting the data of ${it}`
  if (asked(d).includes('14 days')) return `Started uninstalling ${it}; its data is deleted after 14 days`
  return `Started uninstalling ${it}${asked(d).includes('delete the data') ? ' and deleting its data' : ''}`
}

const sentences: Record<string, (detail: Detail) => string> = {
  'service.install': install,
  'service.change': change,
  'service.uninstall': uninstall,
  'service.scale': (d) => `Started scaling ${it}${part(': ', asked(d))}`,
  'service.autoscale': (d) => `Started scaling ${it}${part(': ', asked(d))}`,
  'service.rollback': (d) => `Started rolling back ${it}${part(' ', asked(d))}`,
  'service.heal': (d) => `Started a repair of ${it}${part(': ', d.summary)}`,
  'service.accept_drift': (d) =>
    `${d.state === 'open' ? 'Stopped accepting' : 'Accepted'} drift of ${it}${part(': ', d.summary)}`,
  'service.change_copies': (d) => `Started changing the copies of ${it}${part(': ', asked(d))}`,
  'service.undo_copies': () => `Started undoing the change of the copies of ${it}`,
  'service.move': (d) => `Started moving ${it}${part(' to ', d.cluster)}`,
  'service.restart': () => `Started a restart of ${it}`,
  'service.rotate': () => `Started rotating passwords of ${it}`,
  'service.delete_database': () => `Started deleting a database of ${it}`,
  'service.make_public': () => `Started making ${it} public`,
  'service.create_topic': () => `Started creating a topic in ${it}`,
  'service.change_topic': () => `Started changing a topic of ${it}`,
  'service.delete_topic': () => `Started deleting a topic of ${it}`,
  'service.restore_topic': () => `Started restoring a topic of ${it}`,
  'service.reset_offsets': () => `Started resetting offsets in ${it}`,
  'service.read_records': () => `Read records of ${it}`,
  'service.cancel_statement': () => `Cancelled a statement in ${it}`,
  'service.check_import': (d) => `Started checking an import into ${it}${part(' from ', d.source)}`,
  'service.import': (d) => `Started an import into ${it}${part(' from ', d.source)}`,
  'service.finish_import': () => `Started the cut-over to ${it}`,
  'service.cancel_import': () => `Cancelled the import into ${it}`,
  'service.add_standby': (d) => `Started creating a standby of ${it}${part(' on ', d.cluster)}`,
  'service.promote_standby': (d) =>
    `Started promoting the standby ${it}${d.source_is_off ? ', and confirmed that its source is off' : ''}`,
  'service.release_former_primary': () => `Released the former primary ${it} to run as a separate service`,
  'service.suspend': () => `Started suspending ${it}`,
  'service.probe': () => `Started a probe of ${it}`,
  'service.test': () => `Started the chart tests of ${it}`,
  'service.resume': () => `Started resuming ${it}`,
  'service.retry': (d) => `Started applying ${it} again${asked(d).replace(/^in /, ' in ')}`,
  'service.procedure': (d) => `Started the procedure${part(' “', d.summary, '”')} of ${it}`,
  'service.adopt': (d) => `Adopted the Helm release ${it}${on(d)}`,
  'service.deletion_protection': (d) => `Turned deletion protection of ${it} ${d.enabled ? 'on' : 'off'}`,
  'service.back_up': () => `Started a backup of ${it}`,
  'service.download_data': () => `Downloaded the data of ${it}`,
  'service.drill': () => `Started a test restore of ${it}`,
  'service.start_run': (d) => `Started run${part(' ', d.number)} of ${it}`,
  'service.stop_run': (d) => `Stopped run${part(' ', d.number)} of ${it}`,
  'service.schedule_backups': (d) => `Turned scheduled backups of ${it} ${d.enabled ? 'on' : 'off'}`,
  'service.set_backup_hooks': (d) => `${d.enabled ? 'Set' : 'Removed'} the backup hooks of ${it}`,
  'service.set_deploy_on_push': (d) => `Turned deploy on push of ${it} ${d.enabled ? 'on' : 'off'}`,
  'service.reveal_webhook_secret': (d) => `${d.renewed ? 'Renewed' : 'Revealed'} the webhook secret of ${it}`,
  'service.restore_backup': (d) => `Restored a backup of ${it}${part(' as ', d.name)}`,
  'service.label': (d) => (d.labels ? `Set the labels of ${it} to ${d.labels}` : `Removed the labels of ${it}`),
  'service.choose_updates': (d) => `Turned automatic updates of ${it} ${d.automatic ? 'on' : 'off'}`,
  'service.add_policy': (d) => `Added a policy to ${it}${part(': ', d.summary)}`,
  'service.change_policy': (d) => `Changed a policy of ${it}${part(': ', d.summary)}`,
  'service.continue_policy': (d) => `Resumed a policy of ${it}${part(': ', d.summary)}`,
  'service.remove_policy': (d) => `Removed a policy of ${it}${part(': ', d.summary)}`,
  'service.approve_model': (d) => `Approved ${model(d)}${part(': ', d.comment)}`,
  'service.move_model': (d) => `${modelMoves[String(d.stage)] ?? 'Moved'} ${model(d)}${part(': ', d.reason)}`,
  'service.retrain_model': (d) => `Started retraining ${it}${part(' with ', d.job)} because its inputs drifted`,
  'automation.pause': () => `Paused all policies of ${it}`,
  'automation.continue': () => `Resumed all policies of ${it}`,
  'service.automatic_update': (d) => `Started an automatic update of ${it}${part(' to ', d.version)}`,
  'service.automatic_rollback': (d) => `Started rolling back ${it}${part(' to ', d.version)} after a failed update`,
  'service.follow_channel': (d) =>
    d.channel ? `Set ${it} to follow the channel ${d.channel}` : `Set ${it} to follow no channel`,
  'service.reveal_credentials': () => `Revealed the credentials of ${it}`,
  'service.open_console': (d) => `Opened the${part(' ', d.console)} console of ${it}${part(' in the pod ', d.pod)}`,
  'service.close_console': (d) => `Closed the${part(' ', d.console)} console of ${it}${lasted(d)}`,
  'service.forward_port': () => `Started forwarding a port of ${it}`,
  'service.end_forward_port': (d) => `Stopped forwarding a port of ${it}${lasted(d)}`,
  'service.open_page': (d) => `Opened the web UI${part(' ', d.page)} of ${it}`,
  'service.ask_support': (d) =>
    `Shared ${it}${d.logs ? ' and its logs' : ''} with ${d.provider} for ${count(Number(d.hours), 'hour')} of support`,
  'service.support_message': (d) => `Wrote ${d.from_provider ? 'for' : 'to'} the support of ${d.provider} about ${it}`,
  'service.end_support': () => `Ended the support access to ${it}`,
  'service.support_view': (d) => `Viewed the ${d.what} of ${it} for the support of ${d.provider}`,
  'service.grant_management': (d) => `Allowed the provider${part(' ', d.provider)} to manage ${it}`,
  'service.limit_management': (d) =>
    `Changed the limits within which the provider${part(' ', d.provider)} manages ${it}`,
  'service.end_management': (d) => `Ended the management of ${it}${part(' by ', d.provider)}${part(': ', d.reason)}`,
  'service.provider_action': (d) =>
    `Started${part(' “', d.summary, '”') || ' an action'} on ${it}${asProvider(d)}${part(': ', d.reason)}`,
  'service.provider_view': (d) => `Viewed ${part('the ', d.what, ' of ')}${it}${asProvider(d)}`,
  'incident.update': (d) => `${incidentVerbs[String(d.kind)] ?? 'Wrote an update on'} an incident of ${it}`,
  'package.offer_management': () => `Offered to manage the services of ${it}`,
  'package.withdraw_management': () => `Withdrew the offer to manage the services of ${it}`,
  'project.create': () => `Created the project ${it}`,
  'project.delete': () => `Deleted the project ${it}`,
  'environment.create': (d) => `Created the environment ${it}${part(' in ', d.place)}`,
  'environment.set_cluster': (d) => `Changed the location of ${it}${part(' to ', d.place)}`,
  'environment.forget': () => `Deleted the environment ${it}, and left its services running`,
  'environment.remove': () => `Started removing ${it} with its services and data`,
  'environment.promote': (d) => `Started deploying to ${it}${part(' the images of ', d.from)}`,
  'environment.accept_credentials': () => `Accepted that ${it} runs with the credentials of its source`,
  'environment.set_previews': (d) => `Turned the previews of ${it} ${d.enabled ? 'on' : 'off'}`,
  'environment.reveal_webhook_secret': () => `Revealed the secret for the previews of ${it}`,
  'environment.allow_preview': (d) =>
    `Allowed a preview of ${it}${part(' for ', d.pull_request)}, ${d.trusted ? 'with' : 'without'} secrets and data`,
  'service.copy_to_environment': (d) => `Copied ${it}${d.data ? ' with its data' : ''}${part(' to ', d.environment)}`,
  'set.apply': () => `Started applying the files of ${it}`,
  'set.adopt': (d) => `Started managing ${it} from a file${part(': ', d.file)}`,
  'set.release': (d) => `Released ${it} from the set${part(' ', d.set)}`,
  'stack.install': install,
  'stack.change': change,
  'stack.uninstall': uninstall,
  'stack.retry': (d) => (isRestore(d) ? install(d) : `Started installing the remaining services of ${it}`),
  'volume.delete': (d) => `Started deleting the volume ${it}${part(' of ', d.service)}${on(d)}`,
  'operation.cancel': () => `Asked to cancel an operation on ${it}`,

  'cluster.register': (d) =>
    `Started connecting ${it}${part(' at ', d.server)}${d.insecure_tls ? ' without verifying its certificate' : ''}`,
  'cluster.register_practice': () => `Created the practice cluster ${it}`,
  'cluster.register_refused': (d) => `Tried to connect the cluster ${it} and was refused${part(' (', d.code, ')')}`,
  'cluster.join_ask': () => `Created a command to connect the cluster ${it}`,
  'cluster.join': (d) => `Ran the command to connect the cluster ${it}${part(' at ', d.server)}`,
  'cluster.join_refuse': (d) => `Ran the command to connect ${it} and was refused${part(' (', d.code, ')')}`,
  'cluster.join_cancel': () => `Cancelled the command to connect ${it}`,
  'cluster.join_expire': () => `Discarded the unused command to connect ${it}`,
  'cluster.verify': () => `Started a verification of the cluster ${it}`,
  'cluster.refresh': () => `Started a check of the cluster ${it}`,
  'cluster.offer': (d) => `Offered the namespace ${d.namespace} of ${it} to ${d.guest}`,
  'cluster.change_share': (d) => `Changed the terms of the namespace ${d.namespace} of ${it}`,
  'cluster.accept_share': (d) => `Accepted ${it}${part(' from ', d.host)}`,
  'cluster.end_share': (d) =>
    `Started deleting the shared namespace ${d.namespace} of ${it}${part(', as ', d.by, ' asked')}`,
  'cluster.require_approval': (d) => `${d.is_required ? 'Required' : 'Stopped requiring'} approval on ${it}`,
  'approval.request': () => `Requested approval of “${it}”`,
  'approval.approve': (d) => `Approved “${it}”${part(' for ', d.requested_by)}${part(': ', d.comment)}`,
  'approval.reject': (d) => `Rejected “${it}”${part(' of ', d.requested_by)}${part(': ', d.comment)}`,
  'cluster.rename': (d) => `Renamed the cluster${part(' ', d.before)} to ${it}`,
  'cluster.replace_credential': () => `Started replacing the credential of ${it}`,
  'cluster.set_app_domain': (d) =>
    `Set the app domain of ${it} to ${d.app_domain || 'none'}${part(', with certificates of ', d.app_issuer)}`,
  'cluster.set_dns_domain': (d) => `Set the DNS domain of ${it} to ${d.domain || 'the detected one'}`,
  'cluster.set_mirrors': (d) => {
    const mirrors = [d.image_mirror, d.pypi_mirror, d.maven_mirror].filter(Boolean)
    return `Set the mirrors of ${it} to ${mirrors.join(', ') || 'none'}`
  },
  'cluster.set_log_link': (d) => (d.log_link ? `Linked a log store to ${it}` : `Unlinked the log store of ${it}`),
  'cluster.monitoring': (d) =>
    d.prometheus ? `Chose an existing Prometheus for ${it}` : `Stopped using an existing Prometheus for ${it}`,
  'cluster.configure_practice': () => `Changed the behaviour of the practice cluster ${it}`,
  'cluster.remove': (d) =>
    `Started removing the cluster ${it}${d.services_left ? ` with ${count(Number(d.services_left), 'service')}` : ''}`,

  'alert.acknowledge': (d) =>
    d.acknowledged === false ? `Withdrew the acknowledgement of the alert ${it}` : `Acknowledged the alert ${it}`,
  'mute.create': (d) => `Muted alerts${d.until ? ` until ${fullTime(String(d.until))}` : ''}${part(': ', d.reason)}`,
  'mute.delete': () => `Ended a mute of alerts (${it})`,
  'channel.create': () => `Added the notification channel ${it}`,
  'channel.change': (d) => `Changed the notification channel ${it}${d.enabled === false ? ', which is now off' : ''}`,
  'channel.delete': () => `Deleted the notification channel ${it}`,

  'organization.create': () => `Created the organization ${it}`,
  'organization.delete': () => `Deleted the organization ${it}`,
  'organization.appoint_owner': (d) => `Appointed ${d.owner} as owner of ${it}`,
  'organization.dismiss_item': (d) => `Dismissed an item that needed attention in ${it}${part(': ', d.summary)}`,
  'organization.show_dismissed_items': () => `Restored the dismissed items of ${it}`,
  'organization.set_build_settings': () => `Changed the build settings of ${it}`,
  'organization.set_backup_storage': (d) => `Set the backup storage of ${it}${part(' to the bucket ', d.bucket)}`,
  'organization.reveal_recovery_key': () => `Revealed the recovery key of the backups of ${it}`,
  'organization.rename': (d) => `Renamed the organization${part(' ', d.before)} to ${it}`,
  'organization.allow_consoles': (d) => `Allowed ${consoleUsers[String(d.after)]} to open consoles in ${it}`,
  'organization.require_second_person': (d) =>
    `${d.is_required ? 'Required' : 'Stopped requiring'} two approvals of model versions in ${it}`,
  'member.invite': (d) => `Invited ${it}${part(' as ', d.role)}`,
  'member.renew_invitation': () => `Renewed the invitation of ${it}`,
  'member.add': (d) => `Added ${it}${part(' as ', d.role)}`,
  'member.join': (d) => `Accepted the invitation for ${it}${part(' as ', d.role)}`,
  'member.decline': () => `Declined the invitation for ${it}`,
  'member.withdraw_invitation': () => `Withdrew the invitation of ${it}`,
  'sample.furnish': () => 'Requested the sample project',
  'sample.remove': () => 'Removed the sample project',
  'member.limit': (d) => `Limited ${it}${part(' to ', d.environment)}`,
  'member.lift_limit': () => `Removed the access limit of ${it}`,
  'member.change_role': (d) => `Changed the role of ${it}${part(' from ', d.before)}${part(' to ', d.role)}`,
  'member.remove': () => `Removed ${it} from the organization`,
  'team.create': (d) => `Created the team ${it} with the role ${d.role}${teamMembers(d)}`,
  'team.change': (d) => `Changed the team ${it}, which has the role ${d.role}${teamMembers(d)}`,
  'team.delete': () => `Deleted the team ${it}`,
  'account.create': (d) => `Created the account ${it}${part(' on the invitation of ', d.invited_by)}`,
  'account.create_reset_link': () => `Created a link that resets the password of ${it}`,
  'account.reset_password': () => `Reset the password of ${it}`,
  'account.disable': () => `Disabled the account ${it}`,
  'account.enable': () => `Enabled the account ${it}`,
  'account.confirm_address': (d) => `${d.on ? 'Confirmed' : 'Withdrew the confirmation of'} the address ${it}`,
  'account.set_administrator': (d) => (d.on ? `Made ${it} an administrator` : `Removed ${it} as administrator`),
  'account.sign_up': () => 'Signed up',
  'account.lift_limits': () => `Removed the sign-up limits of ${it}`,
  'sign_up.change': () => 'Changed the sign-up settings',
  'sign_up.invite': () => `Invited ${it} to an organization of their own`,
  'sign_up.withdraw': () => `Withdrew the invitation of ${it}`,
  'mail.set': () => `Set the mail server to ${it}`,
  'mail.remove': () => `Removed the mail server ${it}`,
  'token.create': () => `Created the API token ${it}`,
  'token.delete': () => `Revoked the API token ${it}`,
  'account.change_password': () => `Changed the password of ${it}`,

  'account.sign_in': (d) => `Signed in as ${it}${signInDetail(d.method, d.address)}`,
  'account.sign_in_failed': (d) => `Failed to sign in as ${it}${signInDetail(d.method, d.address)}`,
  'account.add_factor': (d) => `Added ${factorKinds[String(d.kind)] ?? 'a second factor'} to ${it}`,
  'account.remove_factor': (d) => `Removed ${factorKinds[String(d.kind)] ?? 'a second factor'} from ${it}`,
  'account.use_recovery_code': () => `Used a recovery code of ${it}`,
  'account.reset_factors': () => `Removed the second factors of ${it}`,
  'account.link_identity': (d) => `Linked ${it}${part(' to ', d.provider)}`,
  'account.suspend_identity': (d) =>
    `Suspended the roles and tokens of ${it} until the next sign-in${part(' at ', d.provider)}`,
  'account.end_identity': (d) =>
    `Ended the single sign-on of ${it}${part(' at ', d.provider)}, with its roles, sessions and tokens`,
  'organization.require_second_factor': (d) =>
    `${d.is_required ? 'Required' : 'Stopped requiring'} a second factor in ${it}`,
  'sso.require': (d) => `${d.is_required ? 'Required' : 'Stopped requiring'} single sign-on for ${it}`,
  'sso.save_provider': (d) => `Saved the identity provider ${it}${part(' at ', d.issuer)}`,
  'sso.remove_provider': () => `Removed the identity provider ${it}`,
  'sso.map_groups': () => `Changed the roles of the groups of ${it}`,
  'sso.set_break_glass': () => `Made ${it} the break-glass administrator`,

  'repository.add': (d) => `Added the repository ${it}${part(' at ', d.url)}${d.everybody ? ' for everybody' : ''}`,
  'repository.change': () => `Changed the repository ${it}`,
  'repository.refresh': () => `Started a refresh of the repository ${it}`,
  'repository.remove': () => `Removed the repository ${it}`,

  'provider.create': () => `Created the provider ${it}`,
  'provider.verify': (d) => (d.verified ? `Verified the provider ${it}` : `Withdrew the verification of ${it}`),
  'service_account.create': () => `Created the service account ${it}`,
  'service_account.delete': () => `Deleted the service account ${it}`,
  'service_account.create_token': (d) => `Created the token${part(' ', d.name)} of ${it}`,
  'service_account.revoke_token': (d) => `Revoked the token${part(' ', d.name)} of ${it}`,
  'service_account.trust_job': (d) => `Allowed the CI job${part(' ', d.workflow)} to act as ${it}`,
  'service_account.end_trust': (d) => `Stopped allowing the CI job${part(' ', d.workflow)} to act as ${it}`,
  'service_account.sign_in': (d) => `Signed in from a CI job as ${it}${part(' (', d.run, ')')}`,
  'provider.trust_job': (d) => `Allowed the CI job${part(' ', d.workflow)} to publish for ${it}`,
  'provider.end_trust': (d) => `Stopped allowing the CI job${part(' ', d.workflow)} to publish for ${it}`,
  'provider.let_job_in': (d) => `Gave a CI job a token to publish for ${it}${part(' (', d.run, ')')}`,
  'package.publish': (d) => `Published ${it}${part(' ', d.version)}`,
  'package.publish_result': (d) => `Published the result of the conformance tests for ${it}${part(' ', d.version)}`,
  'package.correct': (d) => `Edited the listing of ${it}${part(' ', d.version)}`,
  'package.describe_version': (d) =>
    d.state === d.before
      ? `Changed the description of ${it} ${d.version}`
      : `Marked ${it} ${d.version} as ${d.state}${part(': ', d.reason)}`,
  'package.move_channel': (d) => `Moved the channel ${d.channel} of ${it} to ${d.version}`,
  'package.remove_channel': (d) => `Removed the channel ${d.channel} of ${it}`,
  'package.share': (d) => `Shared ${it} with the organization ${d.organization}`,
  'package.answer_share': (d) =>
    `${d.state === 'accepted' ? 'Accepted' : 'Declined'} ${it}, shared by the organization ${d.organization}`,
  'package.share_changed': (d) => `The organization ${d.organization} ${d.event} the share of ${it}`,
  'package.end_share': (d) => `Stopped sharing ${it} with the organization ${d.organization}`,
  'package.request_listing': () => `Asked for ${it} to be listed for everybody`,
  'package.approve_listing': () => `Listed ${it} for everybody`,
  'package.decline_listing': (d) => `Declined listing ${it} for everybody${part(': ', d.message)}`,
  'package.set_price': (d) => `Set a price for ${it}${part(' in the plan ', d.plan)}`,
  'package.remove_price': (d) => `Removed a price of ${it}${part(' in the plan ', d.plan)}`,
  'rollout.start': () => `Started the rollout of ${it}`,
  'rollout.pause': () => `Paused the rollout of ${it}`,
  'rollout.continue': () => `Continued the rollout of ${it}`,
  'rollout.offer_to_everybody': () => `Offered ${it} to everybody`,
  'rollout.stop': (d) => `Stopped the rollout of ${it}${stopReasons[String(d.reason)] ?? ''}`,
  'rollout.finish': () => `Finished the rollout of ${it}`,
}

/** The sentence of an entry, with `SUBJECT` in place of its subject; an unknown action is shown by its code. */
export function sentenceOf({ action, detail }: Pick<AuditEntry, 'action' | 'detail'>): string {
  return sentences[action]?.((detail ?? {}) as Detail) ?? `Recorded ${action} for ${it}`
}
