/** The packages that were verified on a cluster, and the button that verifies some. */
import { useMutation, useQuery } from '@tanstack/react-query'
import { useNavigate } from '@tanstack/react-router'
import { type ReactElement, useState } from 'react'
import { api } from '../../../api/client'
import type { Cluster, Verification } from '../../../api/types'
import { Button } from '../../../components/button'
import { CodeBlock } from '../../../components/code-block'
import { ConfirmDialog, Dialog } from '../../../components/dialog'
import { Field } from '../../../components/field'
import { VerdictIcon } from '../../../components/icon'
import { QueryView, Skeleton } from '../../../components/states'
import { TimeAgo } from '../../../components/time'
import { useMayChange, useRole } from '../../../lib/session'
import { outcomes, verificationsQuery } from '../../../lib/verifications'

function VerifyDialog({ cluster, org, onClose }: { cluster: Cluster; org: string; onClose: () => void }): ReactElement {
  const navigate = useNavigate()
  const [typed, setTyped] = useState({
    version: '',
    storage_class: '',
    image_registry: '',
    pypi_mirror: '',
    maven_mirror: '',
    soak: '',
    seed: '',
  })
  const [suite, setSuite] = useState({ conformance: false, lose_node: false, publish: false })
  const given = { packages: suite.conformance ? 'postgresql, valkey' : 'postgresql, valkey, webapp', ...typed }
  const isOwner = useRole() === 'owner'
  const packages = given.packages.split(/[\s,]+/).filter(Boolean)
  const isSoak = suite.conformance && given.soak.trim() !== ''
  const soak = { soak: Number(given.soak), seed: given.seed.trim() ? Number(given.seed) : undefined, publish: false }
  const verify = useMutation({
    mutationFn: () =>
      api.post('/clusters/{id}/verify/', {
        path: { id: cluster.id },
        body: {
          packages,
          version: (packages.length === 1 && given.version.trim()) || undefined,
          ...(suite.conformance ? suite : {}),
          ...(isSoak ? soak : {}),
          storage_class: given.storage_class.trim() || undefined,
          image_registry: given.image_registry.trim() || undefined,
          pypi_mirror: given.pypi_mirror.trim() || undefined,
          maven_mirror: given.maven_mirror.trim() || undefined,
        },
      }),
    onSuccess: ({ id }) => navigate({ to: '/o/$org/operations/$id', params: { org, id } }),
  })
  const field = (name: keyof typeof given, label: string, help: string) => (
    <Field
      label={label}
      help={help}
      value={given[name]}
      spellCheck={false}
      onChange={(event) => setTyped({ ...typed, [name]: event.target.value })}
    />
  )
  const option = (name: keyof typeof suite, label: string, help: string) => (
    <label className="opt">
      <input
        type="checkbox"
        checked={suite[name]}
        onChange={({ target }) => setSuite({ ...suite, [name]: target.checked })}
      />
      <span>
        <b>{label}</b>
        <p>{help}</p>
      </span>
    </label>
  )
  return (
    <ConfirmDialog
      title={`Verify ${cluster.name}`}
      opened
      onClose={onClose}
      verb="Verify"
      busy={verify.isPending}
      disabled={packages.length === 0 || (isSoak && !/^\d+$/.test(given.soak.trim() + given.seed.trim()))}
      problem={verify.error}
      onConfirm={() => verify.mutate()}
    >
      <div className="stack" style={{ '--gap': 'var(--aw-3)' }}>
        <p>
          Each package is installed in a temporary namespace, probed, backed up, restored and removed again.
          {!(suite.conformance && suite.lose_node) && ' Your own services are not touched.'}
        </p>
        {field('packages', 'Packages', 'Names from the catalogue. For webapp, a small app is built and deployed.')}
        {packages.length === 1 && field('version', 'Version', 'Empty: the newest.')}
        {field('storage_class', 'Storage class', 'Empty: the default of the cluster.')}
        {field('image_registry', 'Image mirror', 'Empty: as set for the cluster.')}
        {field('pypi_mirror', 'PyPI mirror', 'Empty: as set for the cluster.')}
        {field('maven_mirror', 'Maven mirror', 'Empty: as set for the cluster.')}
        {option(
          'conformance',
          'Run the conformance tests',
          'The replicated plan is killed, scaled and upgraded while a client writes. The package must support them.',
        )}
        {suite.conformance &&
          field(
            'soak',
            'Soak steps',
            'Up to 100 random changes to one service, instead of the checks. Empty: no soak test.',
          )}
        {isSoak && field('seed', 'Seed', 'Repeats the steps of an earlier soak test. Empty: a random one.')}
        {suite.conformance &&
          option(
            'lose_node',
            'Test a node failure',
            isSoak
              ? 'Steps name a node, and wait for you to drain it or turn it off. All else on that node stops too.'
              : 'A step names a node, and waits for you to turn it off and on again. All else on that node stops too.',
          )}
        {suite.conformance &&
          isOwner &&
          !isSoak &&
          option(
            'publish',
            'Publish the result',
            'The catalogue shows it with the version. Only for packages that your organization provides.',
          )}
      </div>
    </ConfirmDialog>
  )
}

export function VerifiedPackages({ cluster, org }: { cluster: Cluster; org: string }): ReactElement {
  const query = useQuery(verificationsQuery(org, cluster.name))
  const mayChange = useMayChange()
  const [isAsking, setAsking] = useState(false)
  const [shown, setShown] = useState<Verification>()
  return (
    <div className="pad stack" style={{ '--gap': 'var(--aw-3)' }}>
      <h3>Verified packages</h3>
      <QueryView
        query={query}
        what="the verified packages"
        skeleton={<Skeleton />}
        isEmpty={(found) => found.length === 0}
        empty={<p className="small dim">None yet. Try installs, backups and builds here before you rely on them.</p>}
      >
        {(found) => (
          <ul className="ticks">
            {found.map((each) => (
              <li key={each.package}>
                <VerdictIcon verdict={outcomes[each.outcome].verdict} label={outcomes[each.outcome].word} />
                <span>
                  <button type="button" className="link-btn" onClick={() => setShown(each)}>
                    {each.title}
                  </button>{' '}
                  <span className="small dim">
                    package {each.version}, <TimeAgo at={each.created_at} />
                  </span>
                </span>
              </li>
            ))}
          </ul>
        )}
      </QueryView>
      <div className="row">
        <Button small disabled={!mayChange || cluster.state !== 'registered'} onClick={() => setAsking(true)}>
          Verify…
        </Button>
      </div>
      {isAsking && <VerifyDialog cluster={cluster} org={org} onClose={() => setAsking(false)} />}
      {shown && (
        <Dialog title={`${shown.title}: ${outcomes[shown.outcome].word}`} opened onClose={() => setShown(undefined)}>
          <CodeBlock text={shown.report} label="the report" />
        </Dialog>
      )}
    </div>
  )
}
