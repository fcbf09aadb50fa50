/** Commands available on every page: navigation, actions and theme. */
import type { ColorScheme } from '../../components/color-scheme'
import type { MenuItem } from '../../components/menu'
import { accountSections, type Context, type Place, settingsSections } from '../places'
import type { Command } from './command'

const commandsFor = (places: Place[], hint: string, scope = hint): Command[] =>
  places.map(({ label, icon, names, link }) => ({ id: `${scope}/${label}`, label, hint, icon, names, link }))

/** What people type for the entries of New; the first is the command's label. */
const newNames: Record<string, string[]> = {
  'From the catalogue': ['Install a service', 'install', 'new service'],
  'From git': ['Deploy from git', 'deploy', 'new app', 'github', 'gitlab'],
  'From an image': ['Deploy an image', 'docker', 'container'],
  'An existing database': ['Import an existing database', 'migrate'],
  'From a backup': ['Restore from a backup', 'restore', 'recover'],
  'From a Helm release': ['Adopt a Helm release'],
  Project: ['Create a project', 'new project'],
  Cluster: ['Connect a cluster', 'connect', 'register a cluster', 'new cluster', 'practice cluster'],
}

const newCommands = (items: MenuItem[]): Command[] =>
  items
    .filter(({ disabled }) => !disabled)
    .map(({ label: entry, icon = 'plus', link }) => {
      const [label = `Add a ${entry.toLowerCase()}`, ...names] = newNames[entry] ?? []
      return { id: `New/${entry}`, label, hint: 'New', icon, names, link }
    })

const docs = (label: string, path: string, names: string[]): Command => ({
  id: path,
  label,
  hint: 'Docs',
  icon: 'help',
  names,
  run: () => void window.open(path, '_blank', 'noopener'),
})

function organizationPages(org: string): Command[] {
  const params = { org }
  const pages: Place[] = [
    { label: 'Stacks', icon: 'services', link: { to: '/o/$org/stacks', params } },
    {
      label: 'Retained volumes',
      icon: 'trash',
      link: { to: '/o/$org/volumes', params },
      names: ['kept volumes', 'pvc'],
    },
    { label: 'Operations', icon: 'terminal', link: { to: '/o/$org/activity/operations', params } },
  ]
  return [...commandsFor(pages, 'Go to'), ...commandsFor(settingsSections(org), 'Settings')]
}

export function generalCommands(
  org: string,
  newItems: MenuItem[],
  { all, current }: { all: Context[]; current: Context | undefined },
  { scheme, choose }: Pick<ColorScheme, 'scheme' | 'choose'>,
): Command[] {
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
    ...(org ? newCommands(newItems) : []),
    ...(current ? commandsFor([...current.places, ...current.foot], 'Go to') : []),
    ...(org ? organizationPages(org) : []),
    ...commandsFor([...accountSections, organizations], 'Account'),
    ...others.flatMap(({ id, kind, name, places, foot }) =>
      kind === 'Organization' && id !== `o/${org}` ? [] : commandsFor([...places, ...foot], name, id),
    ),
    docs('Manual', '/docs/', ['docs', 'documentation', 'help']),
    docs('API reference', '/docs/api', ['rest', 'openapi']),
    docs('Command line', '/docs/command-line', ['cli']),
    ...(scheme === 'dark'
      ? [themeCommand('Light theme', 'light', ['light mode']), themeCommand('Dark theme', 'dark', ['dark mode'])]
      : [themeCommand('Dark theme', 'dark', ['dark mode']), themeCommand('Light theme', 'light', ['light mode'])]),
    themeCommand('System theme', 'auto', ['system theme']),
  ]
}
