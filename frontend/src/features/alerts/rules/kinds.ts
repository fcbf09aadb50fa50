/** Channel kinds: their labels, required fields, and where to find the values. */
import type { ChannelKindName } from '../../../api/types'

export interface KindField {
  name: string
  label: string
  help: string
  type: 'text' | 'url' | 'emails'
  /** Write-only: if left empty, the stored value is kept. */
  secret?: boolean
  optional?: boolean
  placeholder?: string
}
export interface ChannelKindInfo {
  title: string
  fields: KindField[]
}

const webhookUrl = (help: string, placeholder: string): KindField => ({
  name: 'url',
  label: 'Webhook URL',
  type: 'url',
  secret: true,
  help,
  placeholder,
})

export const kinds: Record<ChannelKindName, ChannelKindInfo> = {
  email: {
    title: 'Email',
    fields: [
      {
        name: 'to',
        label: 'Addresses',
        type: 'emails',
        help: 'Separate several with commas. A group address reaches a whole team.',
        placeholder: 'on-call@example.com',
      },
    ],
  },
  webhook: {
    title: 'Webhook',
    fields: [
      {
        name: 'url',
        label: 'URL',
        type: 'url',
        help: 'The URL of your endpoint. It receives a POST with JSON, signed as standardwebhooks.com describes.',
        placeholder: 'https://example.com/alerts',
      },
      {
        name: 'secret',
        label: 'Signing secret',
        type: 'text',
        secret: true,
        optional: true,
        help: 'Leave it empty: a new one is generated and shown once.',
        placeholder: 'whsec_…',
      },
    ],
  },
  slack: {
    title: 'Slack',
    fields: [
      webhookUrl(
        'In Slack: api.slack.com/apps, your app, Incoming Webhooks, Add New Webhook to Workspace.',
        'https://hooks.slack.com/services/…',
      ),
    ],
  },
  teams: {
    title: 'Microsoft Teams',
    fields: [
      webhookUrl(
        'In Teams: open the menu of the channel, Workflows, ' +
          'and choose the template that posts when a webhook request is received.',
        'https://…',
      ),
    ],
  },
  discord: {
    title: 'Discord',
    fields: [
      webhookUrl(
        'In Discord: Edit Channel, Integrations, Webhooks, New Webhook, Copy Webhook URL.',
        'https://discord.com/api/webhooks/…',
      ),
    ],
  },
  telegram: {
    title: 'Telegram',
    fields: [
      {
        name: 'token',
        label: 'Bot token',
        type: 'text',
        secret: true,
        help: 'Send /newbot to @BotFather in Telegram; it replies with the token.',
        placeholder: '123456:ABC…',
      },
      {
        name: 'chat',
        label: 'Chat',
        type: 'text',
        help:
          'Add the bot to the chat. Its ID is chat.id in the response of api.telegram.org/bot<token>/getUpdates; ' +
          'a public channel is @its_name.',
        placeholder: '-1001234567890',
      },
    ],
  },
  pagerduty: {
    title: 'PagerDuty',
    fields: [
      {
        name: 'key',
        label: 'Integration key',
        type: 'text',
        secret: true,
        help:
          'In PagerDuty: your service, Integrations, ' +
          'add one of the type Events API V2, and copy its integration key.',
      },
    ],
  },
  alertmanager: {
    title: 'Alertmanager',
    fields: [
      {
        name: 'url',
        label: 'URL',
        type: 'url',
        help: 'The URL of your Alertmanager’s web UI. Its own routes decide who is notified.',
        placeholder: 'https://alertmanager.example.com',
      },
      { name: 'user', label: 'User', type: 'text', optional: true, help: 'Only if it requires authentication.' },
      { name: 'password', label: 'Password', type: 'text', secret: true, optional: true, help: '' },
    ],
  },
}

/** Splits addresses separated by commas, semicolons or spaces. */
export const addressesOf = (text: string): string[] => text.split(/[\s,;]+/).filter(Boolean)
