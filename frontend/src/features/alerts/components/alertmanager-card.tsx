/** How to forward Alertmanager alerts to the portal. */
import { Link } from '@tanstack/react-router'
import type { ReactElement } from 'react'
import { CodeBlock } from '../../../components/code-block'
import { Icon } from '../../../components/icon'
import { alertTexts } from '../rules/texts'

function configuration(server: string, org: string): string {
  return `receivers:
  - name: anywhere
    webhook_configs:
      - url: ${server}/api/v1/organizations/${org}/alerts/received/
        max_alerts: 500
        http_config:
          authorization:
            credentials: TOKEN
`
}

export function AlertmanagerCard({ org }: { org: string }): ReactElement {
  return (
    <details className="more">
      <summary>
        <Icon name="right" className="chev" />
        {alertTexts.showAlertmanager}
      </summary>
      <div className="stack">
        <p>
          Add this receiver to <code>alertmanager.yml</code> and reference it in a route. TOKEN is a token of a{' '}
          <Link to="/o/$org/settings/service-accounts" params={{ org }}>
            service account
          </Link>{' '}
          with the scope operate.
        </p>
        <CodeBlock text={configuration(window.location.origin, org)} label="receiver" />
      </div>
    </details>
  )
}
