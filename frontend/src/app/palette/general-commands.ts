/** Commands available on every page: navigation, actions and theme. */
import type { IconName } from '../../components/icon'
import type { ColorScheme } from '../color-scheme'
import type { Command } from './command'

/** `mayChange` is false for viewers, who get no actions. */
export function generalCommands(
  org: string,
  mayChange: boolean,
  { scheme, choose }: Pick<ColorScheme, 'scheme' | 'choose'>,
): Command[] {
  const place = (
    label: string,
    icon: IconName,
    to: NonNullable<Command['link']>['to'],
    names: string[] = [],
  ): Command => ({ id: label, label, hint: 'Go to', icon, names, link: { to, params: { org } } as Command['link'] })
  const themeCommand = (label: string, name: 'light' | 'dark' | 'auto', names: string[]): Command => ({
    id: `theme-${name}`,
    label,
    hint: name === scheme ? 'Current theme' : 'Theme',
    icon: 'theme',
    names: [name, ...names],
    run: () => choose(name),
  })
  return [
    ...(mayChange
      ? [
          { ...place('Install a service', 'plus', '/o/$org/catalogue', ['install', 'new service']), hint: 'Catalogue' },
          {
            ...place('Connect a cluster', 'cluster', '/o/$org/clusters/new', [
              'connect',
              'register a cluster',
              'new cluster',
            ]),
            hint: 'Clusters',
          },
        ]
      : []),
    place('Home', 'home', '/o/$org'),
    place('Services', 'services', '/o/$org/services'),
    place('Catalogue', 'catalogue', '/o/$org/catalogue', ['packages', 'catalog']),
    place('Repositories', 'box', '/o/$org/repositories', ['helm', 'oci', 'charts']),
    place('Clusters', 'cluster', '/o/$org/clusters'),
    place('Usage', 'clock', '/o/$org/usage', ['cost', 'price', 'bill', 'metering', 'hours']),
    place('Alerts', 'bell', '/o/$org/alerts', ['incidents', 'mute', 'acknowledge']),
    place('Channels', 'bell', '/o/$org/alerts/channels', ['notifications', 'slack', 'webhook', 'email']),
    place('Operations', 'terminal', '/o/$org/operations'),
    place('Activity', 'clock', '/o/$org/activity', ['audit']),
    place('People', 'user', '/o/$org/people', ['members', 'invite']),
    place('Organizations', 'user', '/organizations', ['new organization', 'invitations']),
    place('Account and tokens', 'key', '/o/$org/account', ['password', 'api token']),
    ...(scheme === 'dark'
      ? [themeCommand('Light theme', 'light', ['light mode']), themeCommand('Dark theme', 'dark', ['dark mode'])]
      : [themeCommand('Dark theme', 'dark', ['dark mode']), themeCommand('Light theme', 'light', ['light mode'])]),
    themeCommand('System theme', 'auto', ['system theme']),
  ]
}
