/** Commands available on every page: navigation, actions and theme. */
import type { ColorScheme } from '../../components/color-scheme'
import { accountSections, type Context, type Place, settingsSections } from '../places'
import type { Command } from './command'

const commandsFor = (places: Place[], hint: string, scope = hint): Command[] =>
  places.map(({ label, icon, names, link }) => ({ id: `${scope}/${label}`, label, hint, icon, names, link }))

/** `mayChange` is false for viewers, who get no actions. */
function organizationCommands(org: string, mayChange: boolean): { actions: Command[]; pages: Command[] } {
  const params = { org }
  const actions: Place[] = [
    {
      label: 'Install a service',
      icon: 'plus',
      link: { to: '/o/$org/catalogue', params },
      names: ['install', 'new service'],
    },
    {
      label: 'Connect a cluster',
      icon: 'cluster',
      link: { to: '/o/$org/clusters/new', params },
      names: ['connect', 'register a cluster', 'new cluster'],
    },
    { label: 'Import an existing database', icon: 'down-load', link: { to: '/o/$org/import', params } },
    { label: 'Adopt a Helm release', icon: 'down-load', link: { to: '/o/$org/adopt', params } },
  ]
  const pages: Place[] = [
    { label: 'Stacks', icon: 'services', link: { to: '/o/$org/stacks', params } },
    { label: 'Kept volumes', icon: 'trash', link: { to: '/o/$org/volumes', params } },
    { label: 'Operations', icon: 'terminal', link: { to: '/o/$org/activity/operations', params } },
  ]
  return {
    actions: mayChange ? commandsFor(actions, 'New') : [],
    pages: [...commandsFor(pages, 'Go to'), ...commandsFor(settingsSections(org), 'Settings')],
  }
}

export function generalCommands(
  org: string,
  mayChange: boolean,
  { all, current }: { all: Context[]; current: Context | undefined },
  { scheme, choose }: Pick<ColorScheme, 'scheme' | 'choose'>,
): Command[] {
  const { actions, pages } = org ? organizationCommands(org, mayChange) : { actions: [], pages: [] }
  const others = all.filter(({ id }) => id !== current?.id)
  const organizations: Place = {
    label: 'Organizations',
    icon: 'user',
    link: { to: '/organizations' },
    names: ['new organization', 'invitations'],
  }
  const themeCommand = (label: string, name: 'light' | 'dark' | 'auto', names: string[]): Command => ({
    id: `theme-${name}`,
    label,
    hint: name === scheme ? 'Current theme' : 'Theme',
    icon: 'theme',
    names: [name, ...names],
    run: () => choose(name),
  })
  return [
    ...actions,
    ...(current ? commandsFor([...current.places, ...current.foot], 'Go to') : []),
    ...pages,
    ...commandsFor([...accountSections, organizations], 'Account'),
    ...others.flatMap(({ id, kind, name, places, foot }) =>
      kind === 'Organization' && id !== `o/${org}` ? [] : commandsFor([...places, ...foot], name, id),
    ),
    ...(scheme === 'dark'
      ? [themeCommand('Light theme', 'light', ['light mode']), themeCommand('Dark theme', 'dark', ['dark mode'])]
      : [themeCommand('Dark theme', 'dark', ['dark mode']), themeCommand('Light theme', 'light', ['light mode'])]),
    themeCommand('System theme', 'auto', ['system theme']),
  ]
}
