/** The first steps of a new organization. It goes away when they are done, or is hidden in this browser. */
import { useLocalStorage } from '@mantine/hooks'
import type { LinkProps } from '@tanstack/react-router'
import type { ReactElement } from 'react'
import type { Output } from '../../../api/client'
import { Button, ButtonLink } from '../../../components/button'
import { Icon, VerdictIcon } from '../../../components/icon'
import { useRole } from '../../../lib/session'
import { homeTexts } from '../rules/texts'

type Done = NonNullable<Output<'get', '/organizations/{org}/attention/'>['first_steps']>

interface Step {
  key: keyof Done
  title: string
  why: string
  link: Pick<LinkProps, 'to' | 'params' | 'search'>
}

function stepsOf(org: string): Step[] {
  const params = { org }
  return [
    {
      key: 'has_cluster',
      title: 'Connect a cluster',
      why: 'Your services run on it.',
      link: { to: '/o/$org/clusters/new', params },
    },
    {
      key: 'has_database',
      title: 'Install a database',
      why: 'PostgreSQL, or another one from the catalogue.',
      link: { to: '/o/$org/catalogue', params, search: { category: 'databases' } },
    },
    {
      key: 'has_backups',
      title: 'Turn on backups',
      why: 'Copies and preview environments get their data from them too.',
      link: { to: '/o/$org/backups', params },
    },
    {
      key: 'has_app',
      title: 'Deploy an app',
      why: 'From the URL of its git repository.',
      link: { to: '/o/$org/catalogue/$package/install', params: { org, package: 'webapp' }, search: { source: 'git' } },
    },
    {
      key: 'has_channel',
      title: 'Add a notification channel',
      why: 'Get notified when something fails.',
      link: { to: '/o/$org/settings/channels', params, search: { add: true } },
    },
  ]
}

export function Checklist({ org, done }: { org: string; done: Done }): ReactElement | null {
  const isOwner = useRole() === 'owner'
  const [isHidden, setHidden] = useLocalStorage({
    key: `anywhere.checklist-hidden.${org}`,
    defaultValue: false,
    getInitialValueInEffect: false,
  })
  if (isHidden) return null
  const steps = stepsOf(org)
  return (
    <section className="card" aria-labelledby="steps-head">
      <header>
        <h2 id="steps-head">First steps</h2>
        <span className="faint small">
          {homeTexts.stepsDone(steps.filter(({ key }) => done[key]).length, steps.length)}
        </span>
        <Button className="end" variant="quiet" small aria-label="Hide the first steps" onClick={() => setHidden(true)}>
          Hide
        </Button>
      </header>
      <ol className="totals">
        {steps.map(({ key, title, why, link }) => (
          <li key={key}>
            {done[key] ? <VerdictIcon verdict="healthy" label="Done" /> : <Icon name="todo" label="To do" />}
            <span className="grow">
              {done[key] ? title : <b>{title}</b>} {!done[key] && <span className="dim block-line small">{why}</span>}
            </span>
            {done[key] ? null : key === 'has_channel' && !isOwner ? (
              <span className="faint small">An owner can do this.</span>
            ) : (
              <ButtonLink small {...link}>
                Start <span className="vh">to {title.toLowerCase()}</span>
              </ButtonLink>
            )}
          </li>
        ))}
      </ol>
    </section>
  )
}
