/** A test sign-in: the claims that the provider sent, and the roles that they give. */
import type { ReactElement } from 'react'
import { Button } from '../../../components/button'
import { CodeBlock } from '../../../components/code-block'
import { Icon } from '../../../components/icon'
import { Moment } from '../../../components/time'
import type { SettingsProps } from '../api/settings'
import { useVisitProvider } from '../api/sign-in'
import { Card } from './card'
import { SignInProblem } from './sign-in-problem'

export function TestCard({ org, settings: { last_test: test } }: SettingsProps): ReactElement {
  const visit = useVisitProvider('test')
  return (
    <Card title="Test">
      <p className="dim">Sign in at the provider to see the claims and the resulting roles. No account changes.</p>
      {test && (
        <>
          <dl className="kv break">
            <dt>Tested</dt>
            <dd>
              <Moment at={test.at} /> as {test.email || 'a person without an address'}
            </dd>
            <dt>Groups</dt>
            <dd>{test.groups.join(', ') || 'None'}</dd>
            <dt>Roles</dt>
            <dd>{test.roles.map(({ role, organization }) => `${role} of ${organization}`).join(', ') || 'None'}</dd>
          </dl>
          {test.warnings.map((warning) => (
            <p className="note v-degraded" key={warning}>
              {warning}
            </p>
          ))}
          <details>
            <summary>
              <Icon name="right" className="chev" />
              All claims
            </summary>
            <CodeBlock text={JSON.stringify(test.claims, null, 2)} label="claims" />
          </details>
        </>
      )}
      <SignInProblem error={visit.error} />
      <Button busy={visit.isPending} onClick={() => visit.mutate(org)}>
        Test sign-in
      </Button>
    </Card>
  )
}
