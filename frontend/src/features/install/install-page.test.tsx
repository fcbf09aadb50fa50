import { act, screen, waitFor, within } from '@testing-library/react'
import { delay, http } from 'msw'
import { expect, test, vi } from 'vitest'
import { formTexts } from '../../lib/form/texts'
import { sharedTexts } from '../../lib/texts'
import { violations } from '../../test/axe'
import { offer } from '../../test/management'
import { renderAt } from '../../test/render'
import { answer, type Call, problem, server } from '../../test/server'
import { installTexts } from './rules/texts'

const plan = (name: string, title: string, recommended = false) => ({
  name,
  title,
  summary: `${title} plan.`,
  recommended,
  requests: { cpu: 0.1, memory: 268435456, storage: 5368709120 },
  values: {},
})
const item = {
  kind: 'package',
  members: [] as object[],
  name: 'postgresql',
  title: 'PostgreSQL',
  summary: 'A database.',
  category: 'databases',
  icon_url: '',
  version: '1.0.0',
  license: 'PostgreSQL',
  installs: 0,
  provider: { slug: 'anywhere', name: 'Anywhere' },
  plans: [plan('small', 'Small', true), plan('standard', 'Standard')],
  management: { refused_plan_changes: {} },
  versions: [{ version: '1.0.0', app_version: '18.6', published_at: '2026-11-01T00:00:00Z', digest: 'sha256:00' }],
  readme_html: '',
  creates: [],
  requires: {},
  links: [],
  maintainer: '',
  scaling: [],
  endpoints: [],
}
const form = {
  schema: {
    type: 'object',
    additionalProperties: false,
    properties: {
      auth: {
        type: 'object',
        properties: {
          database: { type: 'string', title: 'Database', minLength: 1, 'x-form': { order: 1, group: 'Basics' } },
          password: {
            type: 'string',
            title: 'Password',
            writeOnly: true,
            'x-form': { order: 2, group: 'Basics', widget: 'password', generate: 'password' },
          },
        },
      },
      persistence: {
        type: 'object',
        properties: {
          size: {
            type: 'string',
            title: 'Disk',
            'x-form': { order: 1, group: 'Storage', widget: 'quantity', unit: 'GiB' },
          },
          storageClass: {
            type: 'string',
            title: 'Storage class',
            'x-form': { order: 2, group: 'Storage', widget: 'storageClass' },
          },
        },
      },
      service: {
        type: 'object',
        properties: {
          type: {
            type: 'string',
            enum: ['ClusterIP', 'NodePort'],
            title: 'Reachable from',
            'x-form': { order: 1, group: 'Network' },
          },
          nodePort: {
            type: 'integer',
            title: 'Node port',
            'x-form': { order: 2, group: 'Network', showIf: { path: 'service.type', equals: 'NodePort' } },
          },
        },
      },
    },
  },
  values: {
    auth: { database: 'app', password: '' },
    persistence: { size: '5Gi', storageClass: '' },
    service: { type: 'ClusterIP', nodePort: 0 },
  },
  values_yaml: '',
  version_paths: [],
  plans: [
    { name: 'small', values: {} },
    { name: 'standard', values: { persistence: { size: '50Gi' } } },
  ],
  secrets: ['auth.password'],
}
const operation = (id: string, state: string, result: unknown = null) => ({
  id,
  kind: 'preflight',
  state,
  created_at: '2026-01-31T12:00:00Z',
  subject: { type: 'none', id: null, name: '' },
  steps: [],
  workloads: [],
  result,
  error: null,
})
const checked = (id: string, name: string, verdict: string, title: string, fix = '') => ({
  cluster: { id, name, is_practice: false },
  verdict,
  requests: { cpu: 0.1, memory: 268435456, storage: 5368709120, pods: 1 },
  findings: [{ level: verdict === 'no' ? 'error' : 'note', code: 'x', title, detail: '', fix }],
})

function portal() {
  answer('get', 'catalog/packages/postgresql/', item)
  answer('get', 'catalog/packages/postgresql/versions/1.0.0/form/', form)
  const names = answer('post', 'organizations/tern/services/names/', ({ body }: Call) => {
    const { name, namespace } = body as { name?: string; namespace?: string }
    return {
      suggested: 'postgresql-1',
      name: {
        available: name !== 'orders',
        reason: name === 'orders' ? 'A service of this name runs on prod-eu.' : null,
      },
      namespace: {
        suggested: name ?? 'postgresql-1',
        exists: false,
        reason: namespace === 'kube-system' ? 'kube-system belongs to the cluster itself. Choose another.' : null,
      },
    }
  })
  const preflights = answer('post', 'organizations/tern/preflight/', operation('p1', 'running'), 202)
  answer(
    'get',
    'operations/p1/',
    operation('p1', 'succeeded', {
      clusters: [
        checked('c2', 'plant-ham', 'no', 'Silent since 14:02', 'Check that its API is up.'),
        checked('c1', 'prod-eu', 'fits', 'Room for 1 pod.'),
      ],
    }),
  )
  answer('get', 'clusters/c1/options/', {
    namespaces: [{ name: 'shop', pod_security: '' }],
    storage_classes: [
      { name: 'fast-ssd', is_default: false, expandable: true },
      { name: 'standard', is_default: true, expandable: true },
    ],
    ingress_classes: [],
  })
  const installs = answer(
    'post',
    'organizations/tern/services/',
    { ...operation('o1', 'queued'), kind: 'install' },
    202,
  )
  answer('get', 'operations/o1/', {
    ...operation('o1', 'succeeded'),
    kind: 'install',
    subject: { type: 'service', id: 's1', name: 'orders-db' },
  })
  answer('get', 'operations/o1/events/', { results: [], next: null, previous: null })
  answer('get', 'services/s1/', problem('service.not_found', 'Not found', ''), 404)
  return { names, preflights, installs }
}
const address = '/o/tern/catalogue/postgresql/install'
async function editValues(user: ReturnType<typeof renderAt>['user']) {
  const fold = await screen.findByText('Advanced settings')
  if (!fold.closest('details')?.open) await user.click(fold)
  await user.click(await screen.findByRole('button', { name: 'Edit' }))
}
const installButton = () => screen.findByRole('button', { name: 'Install' })

test('name, plan and cluster are chosen for the user, and one click installs', async () => {
  const { installs } = portal()
  const { user, path } = renderAt(address)
  await waitFor(async () => expect(await installButton()).toBeEnabled())
  expect(screen.getByLabelText('Service name')).toHaveValue('postgresql-1')
  await screen.findByLabelText('Disk')
  expect(await violations()).toEqual([])
  expect(screen.getByRole('radio', { name: /prod-eu/ })).toBeChecked()
  expect(screen.getByRole('radio', { name: /Small/ })).toBeChecked()
  await user.click(await installButton())
  await waitFor(() => expect(path()).toBe('/o/tern/operations/o1'))
  expect(installs).toHaveLength(1)
  expect(installs[0]?.body).toEqual({
    package: 'postgresql',
    version: '1.0.0',
    plan: 'small',
    name: 'postgresql-1',
    cluster: 'c1',
    namespace: 'postgresql-1',
    values: {},
  })
  expect(installs[0]?.headers.get('Idempotency-Key')).toMatch(/[0-9a-f-]{32,}/)
})

test('typing replaces a name that was suggested after the field got the focus', async () => {
  portal()
  let suggest = () => {}
  const waits = new Promise<void>((resolve) => {
    suggest = resolve
  })
  server.use(
    http.post(
      '*/organizations/tern/services/names/',
      async () => {
        await waits
      },
      { once: true },
    ),
  )
  const { user } = renderAt(address)
  await user.click(await screen.findByLabelText('Service name'))
  expect(screen.getByLabelText('Service name')).toHaveValue('')
  suggest()
  await waitFor(() => expect(screen.getByLabelText('Service name')).toHaveValue('postgresql-1'))
  await user.keyboard('orders-2')
  expect(screen.getByLabelText('Service name')).toHaveValue('orders-2')
})

test('a double click installs only once', async () => {
  const { installs } = portal()
  const { user, path } = renderAt(address)
  await waitFor(async () => expect(await installButton()).toBeEnabled())
  await user.dblClick(await installButton())
  await waitFor(() => expect(path()).toBe('/o/tern/operations/o1'))
  expect(installs).toHaveLength(1)
})

test('the namespace is checked on clusters only after the user has typed one', async () => {
  const { preflights } = portal()
  const { user } = renderAt(address)
  await waitFor(async () => expect(await installButton()).toBeEnabled())
  expect(screen.getByLabelText('Namespace')).toHaveValue('postgresql-1')
  expect(preflights.at(-1)?.body).not.toHaveProperty('namespace')
  await user.clear(screen.getByLabelText('Namespace'))
  await user.type(screen.getByLabelText('Namespace'), 'shop')
  await waitFor(() => expect(preflights.at(-1)?.body).toMatchObject({ namespace: 'shop' }))
})

test('a namespace that cannot be used is refused at its field before the install', async () => {
  portal()
  const { user } = renderAt(address)
  await waitFor(async () => expect(await installButton()).toBeEnabled())
  await user.clear(screen.getByLabelText('Namespace'))
  await user.type(screen.getByLabelText('Namespace'), 'kube-system')
  await waitFor(() =>
    expect(screen.getByLabelText('Namespace')).toHaveAccessibleDescription(
      'kube-system belongs to the cluster itself. Choose another.',
    ),
  )
  expect(screen.getByLabelText('Namespace')).toBeInvalid()
  expect(await installButton()).toBeDisabled()
})

test('a cluster that does not fit is shown with what to do and cannot be chosen', async () => {
  portal()
  renderAt(address)
  expect(await screen.findByText(sharedTexts.doesNotFit)).toBeInTheDocument()
  expect(screen.getByText(/Silent since 14:02. Check that its API is up./)).toBeInTheDocument()
  expect(screen.queryByRole('radio', { name: /plant-ham/ })).not.toBeInTheDocument()
})

test('the cluster a person picked stays picked when it stops fitting, and nothing is installed elsewhere', async () => {
  const { installs } = portal()
  const both = (eu: string, us: string) =>
    operation('p1', 'succeeded', {
      clusters: [
        checked(
          'c1',
          'prod-eu',
          eu,
          eu === 'no' ? 'No node has 4 cores free' : 'Room for 1 pod.',
          'Choose a smaller plan.',
        ),
        checked('c3', 'prod-us', us, 'Room for 1 pod.'),
      ],
    })
  answer('get', 'operations/p1/', both('risk', 'fits'))
  answer('get', 'clusters/c3/options/', { namespaces: [], storage_classes: [], ingress_classes: [] })
  const { user } = renderAt(address)
  await user.click(await screen.findByRole('radio', { name: /prod-eu/ }))
  answer('get', 'operations/p1/', both('no', 'fits'))
  await user.click(screen.getByRole('radio', { name: /Standard/ }))
  expect(await screen.findByText(installTexts.doesNotFit('prod-eu', 'No node has 4 cores free'))).toBeInTheDocument()
  expect(screen.getByRole('radio', { name: /prod-eu/ })).toBeChecked()
  expect(await installButton()).toBeDisabled()
  expect(await violations()).toEqual([])
  await user.click(screen.getByRole('button', { name: 'Use prod-us instead' }))
  await waitFor(async () => expect(await installButton()).toBeEnabled())
  await user.click(await installButton())
  await waitFor(() => expect(installs[0]?.body).toMatchObject({ cluster: 'c3', plan: 'standard' }))
})

/** A preflight result in which the chart rejects the values, so the cluster was not checked. */
const refusedBy = (detail: string) =>
  operation('p1', 'succeeded', {
    clusters: [
      {
        cluster: { id: 'c1', name: 'prod-eu', is_practice: false },
        verdict: 'no',
        requests: {},
        findings: [
          {
            level: 'error',
            code: 'chart.invalid',
            title: 'The chart cannot be rendered with these values',
            detail,
            fix: 'Change the values.',
          },
        ],
      },
    ],
  })

test('a refused value is shown at its field and in the bar, and the cluster stays selected', async () => {
  portal()
  const detail = 'persistence.size needs persistence.storageClass, where the disk comes from.'
  answer('get', 'operations/p1/', refusedBy(detail))
  renderAt(address)
  expect(await screen.findByText(installTexts.valueRefused(detail))).toBeInTheDocument()
  expect(screen.getByRole('radio', { name: /prod-eu/ })).toBeChecked()
  expect(screen.getByText(installTexts.notChecked)).toBeInTheDocument()
  expect(screen.queryByText(sharedTexts.doesNotFit)).not.toBeInTheDocument()
  expect(screen.queryByText(/cannot be rendered/)).not.toBeInTheDocument()
  expect(screen.queryByText(installTexts.fitsNowhere)).not.toBeInTheDocument()
  expect(await screen.findByLabelText('Disk')).toHaveAttribute('aria-invalid', 'true')
  expect(screen.getByLabelText('Disk')).toHaveAccessibleDescription(detail)
  expect(await screen.findByRole('combobox', { name: 'Storage class' })).toBeInTheDocument()
  const before = within(screen.getByRole('heading', { name: 'Checks' }).closest('section') as HTMLElement)
  expect(before.getByText(detail)).toBeInTheDocument()
  expect(before.queryByText(/Requests/)).not.toBeInTheDocument()
  expect(await installButton()).toBeDisabled()
  expect(await violations()).toEqual([])
})

test('a cluster on which permissions are missing offers the manifest that grants them', async () => {
  portal()
  const refused = checked('c2', 'plant-ham', 'no', 'Permissions are missing', 'Apply the manifest.')
  const findings = refused.findings.map((each) => ({ ...each, manifest: 'kind: ClusterRole\n' }))
  const clusters = [checked('c1', 'prod-eu', 'fits', 'It fits', ''), { ...refused, findings }]
  answer('get', 'operations/p1/', operation('p1', 'succeeded', { clusters }))
  const { user } = renderAt(address)
  await user.click(await screen.findByRole('button', { name: 'Copy manifest' }))
  expect(await navigator.clipboard.readText()).toBe('kind: ClusterRole\n')
})

test('a refusal that names no field is shown before the install', async () => {
  portal()
  answer('get', 'operations/p1/', refusedBy('There is no program.'))
  renderAt(address)
  expect(await screen.findByText('There is no program.')).toBeInTheDocument()
  expect(await screen.findByLabelText('Disk')).not.toHaveAttribute('aria-invalid')
})

test('if the only cluster does not fit, that is shown before the install', async () => {
  portal()
  answer(
    'get',
    'operations/p1/',
    operation('p1', 'succeeded', {
      clusters: [{ ...checked('c2', 'plant-ham', 'no', 'Silent since 14:02', 'Check that its API is up.') }],
    }),
  )
  answer('get', 'clusters/c2/options/', { namespaces: [], storage_classes: [], ingress_classes: [] })
  renderAt(address)
  expect(await screen.findByText('Silent since 14:02')).toBeInTheDocument()
  expect(screen.getAllByText(installTexts.fitsNowhere)).not.toHaveLength(0)
})

test('pickers and findings stay with the cluster that last fit', async () => {
  portal()
  const { user } = renderAt(address)
  expect(await screen.findByRole('combobox', { name: 'Storage class' })).toBeInTheDocument()
  await waitFor(async () => expect(await installButton()).toBeEnabled())
  answer(
    'get',
    'operations/p1/',
    operation('p1', 'succeeded', {
      clusters: [
        checked('c2', 'plant-ham', 'no', 'Silent since 14:02'),
        checked('c1', 'prod-eu', 'no', 'There is no Secret store', 'Choose another.'),
      ],
    }),
  )
  await user.clear(screen.getByLabelText('Namespace'))
  await user.type(screen.getByLabelText('Namespace'), 'shop')
  expect(await screen.findByText(installTexts.fitsNowhere)).toBeInTheDocument()
  const before = within(screen.getByRole('heading', { name: 'Checks' }).closest('section') as HTMLElement)
  expect(before.getByText('There is no Secret store')).toBeInTheDocument()
  expect(screen.getByRole('combobox', { name: 'Storage class' }).tagName).toBe('SELECT')
})

test("an error inside a list is shown at its field, without the previous value's error", async () => {
  portal()
  const models = {
    type: 'array',
    title: 'Versions',
    'x-form': { order: 3, group: 'Basics', widget: 'list' },
    items: { type: 'object', properties: { version: { type: 'string' }, weight: { type: 'integer', maximum: 100 } } },
  }
  answer('get', 'catalog/packages/postgresql/versions/1.0.0/form/', {
    ...form,
    schema: { ...form.schema, properties: { ...form.schema.properties, models } },
    values: { ...form.values, models: [] },
  })
  answer('get', 'operations/p1/', refusedBy('models is empty. Name at least one version.'))
  const { user } = renderAt(address)
  expect(
    await screen.findByText(installTexts.valueRefused('models is empty. Name at least one version.')),
  ).toBeInTheDocument()
  await user.click(await screen.findByRole('button', { name: 'Add to Versions' }))
  const weight = await screen.findByRole('spinbutton', { name: 'Weight' })
  await user.type(weight, '150')
  expect(weight).toHaveAttribute('aria-invalid', 'true')
  expect(weight).toHaveAccessibleDescription(formTexts.maximum(100))
  expect(screen.queryByText(/models is empty/)).not.toBeInTheDocument()
})

test('a section expanded by an invalid value stays open after the fix', async () => {
  portal()
  const { user } = renderAt(address)
  await editValues(user)
  const text = await screen.findByLabelText('Values as YAML')
  await user.type(text, 'service:{enter}  type: Odd')
  const fold = screen.getByText('Network').closest('details')
  await waitFor(() => expect(fold).toHaveAttribute('open'))
  await user.selectOptions(screen.getByLabelText('Reachable from'), 'NodePort')
  expect(screen.queryByText(formTexts.hasErrors)).not.toBeInTheDocument()
  expect(fold).toHaveAttribute('open')
})

test('a slow preflight is reported and can be retried', async () => {
  vi.useFakeTimers({ shouldAdvanceTime: true })
  const { preflights } = portal()
  answer('get', 'operations/p1/', operation('p1', 'running'))
  const view = renderAt(address)
  await screen.findByLabelText('Disk')
  await waitFor(() => expect(preflights).toHaveLength(1))
  expect(screen.queryByText(installTexts.slow, { exact: false })).not.toBeInTheDocument()
  await act(() => vi.advanceTimersByTimeAsync(9_000))
  expect(await screen.findByText(`${installTexts.checking} ${installTexts.slow}`, { exact: false })).toBeInTheDocument()
  await view.user.click(screen.getByRole('button', { name: 'Retry' }))
  await waitFor(() => expect(preflights.length).toBeGreaterThan(1))
})

test('a reinstall uses the former name and values, without secret masks', async () => {
  const { installs } = portal()
  answer('get', 'services/s7/values/', {
    values: { persistence: { size: '20Gi' }, auth: { password: { $secret: true } } },
    merged_yaml: '',
    defaults: {},
    schema: {},
    version: '1.0.0',
    plan: 'standard',
  })
  const { user } = renderAt(`${address}?plan=standard&cluster=c1&name=orders-db&namespace=shop&from=s7`)
  await waitFor(async () => expect(await installButton()).toBeEnabled())
  expect(screen.getByLabelText('Service name')).toHaveValue('orders-db')
  expect(screen.getByLabelText('Namespace')).toHaveValue('shop')
  expect(screen.getByRole('radio', { name: /Standard/ })).toBeChecked()
  expect(await screen.findByLabelText('Disk')).toHaveValue('20')
  await user.click(await installButton())
  await waitFor(() =>
    expect(installs[0]?.body).toMatchObject({
      name: 'orders-db',
      namespace: 'shop',
      plan: 'standard',
      cluster: 'c1',
      values: { persistence: { size: '20Gi' } },
    }),
  )
  expect(JSON.stringify(installs[0]?.body)).not.toContain('secret')
})

function dataIsKeptOnLab() {
  const calls = portal()
  answer('post', 'organizations/tern/services/names/', ({ body }: Call) => ({
    suggested: 'postgresql-1',
    name: { available: true, reason: null },
    namespace: {
      suggested: (body as { cluster?: string }).cluster === 'c1' ? 'db' : 'shop',
      exists: true,
      reason: null,
    },
    kept: { cluster: 'c3', namespace: 'shop', plan: 'standard' },
  }))
  const clusters = [checked('c1', 'prod-eu', 'fits', 'Room.'), checked('c3', 'lab', 'risk', 'Little room.')]
  answer('get', 'operations/p1/', operation('p1', 'succeeded', { clusters }))
  answer('get', 'clusters/c3/options/', { namespaces: [], storage_classes: [], ingress_classes: [] })
  answer('get', 'services/s7/values/', problem('not_found', 'Not found', ''), 404)
  return calls
}

test.each(['name=db', 'name=db&namespace=shop&cluster=removed&from=s7'])(
  'cluster, namespace and plan of the kept data are chosen: %s',
  async (search) => {
    const { installs, preflights } = dataIsKeptOnLab()
    const { user } = renderAt(`${address}?${search}`)
    await waitFor(() => expect(screen.getByRole('radio', { name: /lab has the retained data/ })).toBeChecked())
    await waitFor(() => expect(preflights.at(-1)?.body).toMatchObject({ namespace: 'shop' }))
    expect(await screen.findByText(installTexts.dataLeft)).toBeInTheDocument()
    await user.click(await installButton())
    await waitFor(() => expect(installs[0]?.body).toMatchObject({ cluster: 'c3', namespace: 'shop', plan: 'standard' }))
  },
)

test('clusters that suggest different names do not cause a selection loop', async () => {
  const { installs, preflights } = dataIsKeptOnLab()
  answer('post', 'organizations/tern/services/names/', ({ body }: Call) => {
    const suggested = (body as { cluster?: string }).cluster === 'c3' ? 'postgresql' : 'postgresql-2'
    return {
      suggested,
      name: { available: true, reason: null },
      namespace: { suggested, exists: true, reason: null },
      kept: suggested === 'postgresql-2' ? { cluster: 'c3', namespace: suggested } : null,
    }
  })
  const { user } = renderAt(address)
  await waitFor(() => expect(preflights.at(-1)?.body).toMatchObject({ name: 'postgresql' }))
  await user.click(await installButton())
  await waitFor(() => expect(installs[0]?.body).toMatchObject({ cluster: 'c3' }))
  expect(preflights.map(({ body }) => (body as { namespace?: string }).namespace)).not.toContain('postgresql-2')
})

test('a cluster other than the one with the kept data can be picked', async () => {
  const { installs } = dataIsKeptOnLab()
  const { user } = renderAt(`${address}?name=db`)
  await user.click(await screen.findByRole('radio', { name: /prod-eu/ }))
  await waitFor(() => expect(screen.getByLabelText('Namespace')).toHaveValue('db'))
  await user.click(await installButton())
  await waitFor(() => expect(installs[0]?.body).toMatchObject({ cluster: 'c1', namespace: 'db', plan: 'small' }))
})

test('a reinstall keeps the name when the former values cannot be loaded', async () => {
  portal()
  answer('get', 'services/s7/values/', problem('not_found', 'Not found', ''), 404)
  renderAt(`${address}?name=orders-db&namespace=shop&from=s7`)
  expect(await screen.findByLabelText('Service name')).toHaveValue('orders-db')
  expect(screen.getByLabelText('Namespace')).toHaveValue('shop')
})

test.each([
  ['has none', '', undefined, true],
  ['has a default', 'changeme', undefined, false],
  ['has it generated', '', 'password', false],
])('an empty password of a third-party chart warns unless it gets a value: %s', async (_, given, generate, warns) => {
  portal()
  const password = { type: 'string', title: 'Password', 'x-form': { group: 'Basics', widget: 'password', generate } }
  answer('get', 'catalog/packages/postgresql/versions/1.0.0/form/', {
    ...form,
    schema: { type: 'object', 'x-all-values': true, properties: { password } },
    values: { password: given },
    secrets: ['password'],
  })
  const { user } = renderAt(address)
  const field = await screen.findByLabelText('Password')
  await waitFor(async () => expect(await installButton()).toBeEnabled())
  if (warns) {
    expect(field).toHaveAccessibleDescription(expect.stringContaining(formTexts.emptyPassword))
    await user.type(field, 'geheim')
  }
  expect(field).not.toHaveAccessibleDescription(expect.stringContaining(formTexts.emptyPassword))
})

test('a required third-party password is a placeholder in preflight and is sent with the install', async () => {
  const { installs, preflights } = portal()
  const password = { type: 'string', title: 'Password', 'x-form': { group: 'Basics', widget: 'password' } }
  answer('get', 'catalog/packages/postgresql/versions/1.0.0/form/', {
    ...form,
    schema: { type: 'object', 'x-all-values': true, properties: { password } },
    values: { password: '' },
    secrets: ['password'],
  })
  const { user } = renderAt(address)
  await user.type(await screen.findByLabelText('Password'), 'geheim')
  await waitFor(() => expect(preflights.at(-1)?.body).toHaveProperty('values.password', expect.stringMatching(/./)))
  expect(JSON.stringify(preflights.map((each) => each.body))).not.toContain('geheim')
  await waitFor(async () => expect(await installButton()).toBeEnabled())
  await user.click(await installButton())
  await waitFor(() => expect(installs[0]?.body).toMatchObject({ values: { password: 'geheim' } }))
})

test('a list of objects that no schema describes is edited as YAML', async () => {
  const { installs } = portal()
  const env = { default: [], title: 'Variables', 'x-form': { group: 'Basics' } }
  answer('get', 'catalog/packages/postgresql/versions/1.0.0/form/', {
    ...form,
    schema: { type: 'object', properties: { env } },
    values: { env: [{ name: 'A', value: 'one' }] },
    secrets: [],
  })
  const { user } = renderAt(address)
  await user.type(await screen.findByLabelText('Variables'), 'other: 1')
  await user.click(screen.getByText('Advanced settings'))
  expect(await screen.findByText('Line 1: Write a list below "env:".')).toBeVisible()
  await user.clear(screen.getByLabelText('Variables'))
  await user.paste('env: [{name: A, value: one}, {name: B}]')
  await waitFor(async () => expect(await installButton()).toBeEnabled())
  await user.click(await installButton())
  await waitFor(() =>
    expect(installs[0]?.body).toHaveProperty('values.env', [{ name: 'A', value: 'one' }, { name: 'B' }]),
  )
})

test('only changed values are sent; the secret is included, but not in preflight or the YAML', async () => {
  const { installs, preflights } = portal()
  const { user } = renderAt(address)
  const disk = await screen.findByLabelText('Disk')
  await user.clear(disk)
  await user.type(disk, '20')
  await user.type(screen.getByLabelText('Password'), 'geheim')
  await user.selectOptions(await screen.findByRole('combobox', { name: 'Storage class' }), 'fast-ssd')
  const difference = screen.getByLabelText('Values that differ from the defaults')
  expect(difference).toHaveTextContent('+ size: 20Gi')
  expect(difference).not.toHaveTextContent('geheim')
  await waitFor(() =>
    expect(preflights.at(-1)?.body).toMatchObject({
      values: { persistence: { size: '20Gi', storageClass: 'fast-ssd' } },
    }),
  )
  expect(JSON.stringify(preflights.map((call) => call.body))).not.toContain('geheim')
  await waitFor(async () => expect(await installButton()).toBeEnabled())
  await user.click(await installButton())
  await waitFor(() =>
    expect(installs[0]?.body).toMatchObject({
      values: { persistence: { size: '20Gi', storageClass: 'fast-ssd' }, auth: { password: 'geheim' } },
    }),
  )
})

test('form and YAML are one state: text changes the form, and an error blocks the button and says why', async () => {
  portal()
  const { user } = renderAt(address)
  await editValues(user)
  const text = await screen.findByLabelText('Values as YAML')
  await user.type(text, 'auth:{enter}  database: shop{enter}wrong: 1')
  expect(screen.getByLabelText(/Database/)).toHaveValue('shop')
  expect(await screen.findByText(formTexts.unknown)).toBeInTheDocument()
  expect(await installButton()).toBeDisabled()
  expect(screen.getByText(installTexts.invalidValues)).toBeInTheDocument()
})

test('a list of objects has a row of fields per entry, and rows can be added and removed', async () => {
  const { installs } = portal()
  const buckets = {
    type: 'array',
    title: 'Buckets',
    'x-form': { order: 3, group: 'Basics', widget: 'list' },
    items: {
      type: 'object',
      required: ['name'],
      properties: {
        versioning: { type: 'boolean' },
        name: { type: 'string' },
        owners: { type: 'array', items: { type: 'string' } },
        key: { type: 'string', writeOnly: true },
        labels: { type: 'object' },
      },
    },
  }
  answer('get', 'catalog/packages/postgresql/versions/1.0.0/form/', {
    ...form,
    schema: { ...form.schema, properties: { ...form.schema.properties, buckets } },
    values: { ...form.values, buckets: [{ name: 'data' }, { name: 'old' }] },
    secrets: [...form.secrets, 'buckets.*.key'],
  })
  const { user } = renderAt(address)
  const list = within(await screen.findByRole('group', { name: 'Buckets' }))
  await user.click(list.getByRole('button', { name: 'Remove old' }))
  expect(list.queryByRole('group', { name: 'old' })).not.toBeInTheDocument()
  await user.click(list.getByRole('button', { name: 'Add to Buckets' }))
  await waitFor(() =>
    expect(within(list.getByRole('group', { name: 'Entry 2' })).getByLabelText(/^Name/)).toHaveFocus(),
  )
  await user.keyboard('logs')
  const entry = within(list.getByRole('group', { name: 'logs' }))
  await user.click(entry.getByLabelText('Versioning'))
  await user.type(entry.getByLabelText('Owners'), 'ada{enter}bob')
  expect(entry.getByLabelText('Key')).toHaveAttribute('type', 'password')
  await user.type(entry.getByLabelText('Key'), 'geheim')
  await user.type(entry.getByLabelText('Labels'), 'tier: 0400')
  expect(sessionStorage.getItem('anywhere.install.tern:postgresql')).toMatch(/logs/)
  expect(sessionStorage.getItem('anywhere.install.tern:postgresql')).not.toMatch(/geheim/)
  await editValues(user)
  const text = screen.getByLabelText<HTMLTextAreaElement>('Values as YAML')
  expect(text.value).toContain('key: •••••• 1')
  await user.type(text, 'auth: {{ database: shop }')
  await waitFor(async () => expect(await installButton()).toBeEnabled())
  await user.click(await installButton())
  await waitFor(() => expect(installs).toHaveLength(1))
  expect(installs[0]?.body).toMatchObject({
    values: {
      auth: { database: 'shop' },
      buckets: [
        { name: 'data' },
        { name: 'logs', key: 'geheim', versioning: true, owners: ['ada', 'bob'], labels: { tier: 256 } },
      ],
    },
  })
})

test('an empty list of objects can start from an example', async () => {
  portal()
  const models = {
    type: 'array',
    title: 'Versions',
    examples: [[{ uri: 's3://m/1', weight: 100, version: '1' }]],
    'x-form': { order: 3, group: 'Basics', widget: 'list' },
    items: {
      type: 'object',
      required: ['version', 'weight'],
      properties: { version: { type: 'string' }, weight: { type: 'integer' }, uri: { type: 'string' } },
    },
  }
  answer('get', 'catalog/packages/postgresql/versions/1.0.0/form/', {
    ...form,
    schema: { ...form.schema, properties: { ...form.schema.properties, models } },
    values: { ...form.values, models: [] },
  })
  const { user } = renderAt(address)
  await user.click(await screen.findByRole('button', { name: 'Use an example' }))
  expect(screen.getByRole('spinbutton', { name: 'Weight' })).toHaveValue(100)
  expect(screen.queryByRole('button', { name: 'Use an example' })).not.toBeInTheDocument()
})

test('invalid YAML blocks the install and shows the line of the error', async () => {
  portal()
  const extra = { type: 'object', title: 'Settings', 'x-form': { order: 3, group: 'Basics', widget: 'code' } }
  answer('get', 'catalog/packages/postgresql/versions/1.0.0/form/', {
    ...form,
    schema: { ...form.schema, properties: { ...form.schema.properties, extra } },
  })
  const { user } = renderAt(address)
  const field = await screen.findByLabelText('Settings')
  await waitFor(async () => expect(await installButton()).toBeEnabled())
  await user.click(field)
  await user.paste('work: 4\nwork: 8')
  expect(await installButton()).toBeDisabled()
  expect(screen.getByText(`Settings, line 2: ${formTexts.twice('work')}`)).toBeInTheDocument()
  await user.clear(field)
  await waitFor(async () => expect(await installButton()).toBeEnabled())
  await editValues(user)
  await user.click(screen.getByLabelText('Values as YAML'))
  await user.paste('replicas: 1\nauth: [')
  expect(await installButton()).toBeDisabled()
  await user.click(screen.getByRole('button', { name: 'Diff' }))
  expect(await installButton()).toBeDisabled()
  await editValues(user)
  expect(screen.getByLabelText('Values as YAML')).toHaveValue('replicas: 1\nauth: [')
})

test('without a declared type, a value may have another type than its default', async () => {
  const { installs } = portal()
  const limit = { default: 1, title: 'Limit', 'x-form': { order: 3, group: 'Basics' } }
  answer('get', 'catalog/packages/postgresql/versions/1.0.0/form/', {
    ...form,
    schema: { ...form.schema, properties: { ...form.schema.properties, limit } },
    values: { ...form.values, limit: 1 },
  })
  const { user } = renderAt(address)
  const field = await screen.findByLabelText('Limit')
  await user.clear(field)
  await user.type(field, '500m')
  await waitFor(async () => expect(await installButton()).toBeEnabled())
  await user.click(await installButton())
  await waitFor(() => expect(installs[0]?.body).toMatchObject({ values: { limit: '500m' } }))
})

test('a conditional field appears with its condition', async () => {
  portal()
  const { user } = renderAt(address)
  await screen.findByLabelText('Reachable from')
  expect(screen.queryByLabelText('Node port')).not.toBeInTheDocument()
  await user.selectOptions(screen.getByLabelText('Reachable from'), 'NodePort')
  expect(screen.getByLabelText('Node port')).toBeInTheDocument()
})

test('a taken name is reported as one types', async () => {
  const { names } = portal()
  const { user } = renderAt(address)
  const name = await screen.findByLabelText('Service name')
  await waitFor(() => expect(name).toHaveValue('postgresql-1'))
  await user.clear(name)
  await user.type(name, 'orders')
  expect((await screen.findAllByText('A service of this name runs on prod-eu.')).length).toBeGreaterThan(0)
  await waitFor(() => expect(names.at(-1)?.body).toEqual({ package: 'postgresql', name: 'orders', cluster: 'c1' }))
  expect(await installButton()).toBeDisabled()
})

test('a failed name check is not shown as in progress', async () => {
  portal()
  answer('post', 'organizations/tern/services/names/', problem('request.invalid', 'Invalid', ''), 400)
  renderAt(`${address}?name=orders`)
  expect(await screen.findByText(installTexts.nameNotChecked)).toBeInTheDocument()
})

test("the plan's values are the base of the form", async () => {
  portal()
  const { user } = renderAt(address)
  expect(await screen.findByLabelText('Disk')).toHaveValue('5')
  await user.click(screen.getByRole('radio', { name: /Standard/ }))
  expect(screen.getByLabelText('Disk')).toHaveValue('50')
  expect(within(screen.getByRole('complementary')).getByText(formTexts.defaults)).toBeInTheDocument()
})

test('a server validation error is shown at its field', async () => {
  portal()
  answer(
    'post',
    'organizations/tern/services/',
    problem('values.invalid', 'Some values cannot be used', 'See the fields.', {
      'values.auth.database': ['This name is reserved.'],
    }),
    400,
  )
  const { user } = renderAt(address)
  await waitFor(async () => expect(await installButton()).toBeEnabled())
  await user.click(await installButton())
  expect((await screen.findAllByText('This name is reserved.')).length).toBeGreaterThan(0)
  expect(screen.getByLabelText(/Database/)).toHaveAttribute('aria-invalid', 'true')
})

const stackMember = (name: string, title: string, bound: string[], optional = false) => ({
  name,
  title,
  package: name,
  package_title: title,
  icon_url: '',
  version: '1.0.0',
  app_version: '4.0',
  optional,
  bound_to: bound,
  plans: [{ plan: 'small', of_package: 'small', requests: { cpu: 0.5, memory: 1073741824, storage: 0, pods: 1 } }],
})

function stackPortal() {
  const calls = portal()
  answer('get', 'catalog/packages/data-stack/', {
    ...item,
    kind: 'stack',
    name: 'data-stack',
    title: 'Data stack',
    members: [
      stackMember('kafka', 'Kafka', []),
      stackMember('cache', 'Cache', [], true),
      stackMember('spark', 'Spark', ['kafka', 'cache']),
    ],
  })
  answer('get', 'catalog/packages/data-stack/versions/1.0.0/form/', {
    schema: {
      type: 'object',
      additionalProperties: false,
      properties: { kafka: { type: 'object' }, cache: { type: 'object' }, spark: { type: 'object' } },
    },
    values: { kafka: { replicas: 1, auth: { password: '' } }, cache: {}, spark: {} },
    values_yaml: '',
    version_paths: [],
    plans: [{ name: 'small', values: {} }],
    secrets: ['kafka.auth.password'],
  })
  const stacks = answer(
    'post',
    'organizations/tern/stacks/',
    { ...operation('o1', 'queued'), kind: 'install_stack' },
    202,
  )
  answer('get', 'operations/o1/', {
    ...operation('o1', 'succeeded'),
    kind: 'install_stack',
    subject: { type: 'stack', id: 'k1', name: 'data' },
  })
  answer('get', 'stacks/k1/', problem('not_found', 'Not found', ''), 404)
  return { ...calls, stacks }
}

test('an existing service takes the place of an optional member that another is bound to', async () => {
  const { stacks } = stackPortal()
  const cache = {
    type: 'string',
    title: 'Cache',
    'x-form': { widget: 'bindingRef', accepts: 'redis', replaces: 'cache' },
  }
  answer('get', 'catalog/packages/data-stack/versions/1.0.0/form/', {
    schema: { type: 'object', properties: { spark: { type: 'object', properties: { cache } } } },
    values: { spark: { cache: '' } },
    values_yaml: '',
    plans: [],
    secrets: [],
    version_paths: [],
  })
  answer('get', 'organizations/tern/services/bindable/', [
    { service: 'orders', package: 'postgresql', title: 'PostgreSQL', type: 'postgresql', secret: 'orders-binding' },
    { service: 'sessions', package: 'valkey', title: 'Valkey', type: 'redis', secret: 'sessions-binding' },
  ])
  const { user } = renderAt('/o/tern/catalogue/data-stack/install')
  await screen.findByRole('option', { name: 'Use sessions' })
  expect(screen.queryByRole('option', { name: 'Use orders' })).toBeNull()
  await user.selectOptions(screen.getByRole('combobox', { name: 'Cache' }), 'sessions-binding')
  await waitFor(async () => expect(await installButton()).toBeEnabled())
  await user.click(await installButton())
  await waitFor(() => expect(stacks).toHaveLength(1))
  expect(stacks[0]?.body).toMatchObject({ without: ['cache'], values: { spark: { cache: 'sessions-binding' } } })
})

test('a stack is installed by its name, a plan and a cluster; a member may be left out', async () => {
  const { stacks, preflights, installs } = stackPortal()
  const { user, path } = renderAt('/o/tern/catalogue/data-stack/install')
  await waitFor(async () => expect(await installButton()).toBeEnabled())
  expect(screen.getByLabelText('Stack name')).toHaveValue('postgresql-1')
  const spark = screen.getByText('postgresql-1-spark').closest('li') as HTMLElement
  expect(spark).toHaveTextContent(`0.5 cores, 1 GiB memory; ${installTexts.boundTo(['Kafka', 'Cache'])}`)
  expect(await violations()).toEqual([])
  await user.click(screen.getByRole('checkbox', { name: 'Install Cache' }))
  expect(spark).toHaveTextContent(installTexts.boundTo(['Kafka']))
  expect(spark).not.toHaveTextContent('Cache')
  await waitFor(() => expect(preflights.at(-1)?.body).toMatchObject({ package: 'data-stack', without: ['cache'] }))
  await waitFor(async () => expect(await installButton()).toBeEnabled())
  await user.click(await installButton())
  await waitFor(() => expect(path()).toBe('/o/tern/operations/o1'))
  expect(installs).toHaveLength(0)
  expect(stacks[0]?.body).toEqual({
    stack: 'data-stack',
    without: ['cache'],
    version: '1.0.0',
    plan: 'small',
    name: 'postgresql-1',
    cluster: 'c1',
    namespace: 'postgresql-1',
    values: {},
  })
})

test('values of a stack are set per member, and its secrets stay out of the YAML', async () => {
  const { stacks } = stackPortal()
  const { user } = renderAt('/o/tern/catalogue/data-stack/install')
  await editValues(user)
  await user.type(
    await screen.findByLabelText('Values as YAML'),
    'kafka:{enter}  auth: {{ password: geheim }{enter}  replicas: 3',
  )
  expect(sessionStorage.getItem('anywhere.install.tern:data-stack')).not.toContain('geheim')
  await waitFor(async () => expect(await installButton()).toBeEnabled())
  await user.click(await installButton())
  await waitFor(() =>
    expect(stacks[0]?.body).toMatchObject({ values: { kafka: { replicas: 3, auth: { password: 'geheim' } } } }),
  )
})

test('the binding picker lists the services of the cluster that provide the required binding', async () => {
  const { installs } = portal()
  const bindings = {
    type: 'object',
    properties: {
      objectStore: {
        type: 'string',
        title: 'Object store',
        'x-form': { order: 9, group: 'Basics', widget: 'bindingRef', accepts: 's3' },
      },
    },
  }
  answer('get', 'catalog/packages/postgresql/versions/1.0.0/form/', {
    ...form,
    schema: { ...form.schema, properties: { ...form.schema.properties, bindings } },
    values: { ...form.values, bindings: { objectStore: '' } },
  })
  answer('get', 'organizations/tern/services/bindable/', [
    {
      service: 'files',
      package: 'object-store',
      title: 'Object store',
      type: 's3',
      secret: 'files-binding',
      namespace: 'orders-db',
    },
    {
      service: 'orders-store',
      package: 'object-store',
      title: 'Object store',
      type: 's3',
      secret: 'orders-store-binding.shop-files',
      namespace: 'shop-files',
    },
    {
      service: 'archive',
      package: 'object-store',
      title: 'Object store',
      type: 's3',
      secret: 'archive-binding.archive',
      namespace: 'archive',
    },
    {
      service: 'events',
      package: 'kafka',
      title: 'Apache Kafka',
      type: 'kafka',
      secret: 'events-binding',
      namespace: 'orders-db',
    },
  ])
  const { user } = renderAt(address)
  const picker = await screen.findByRole('combobox', { name: 'Object store' })
  await waitFor(() =>
    expect(
      within(picker)
        .getAllByRole('option')
        .map((each) => each.textContent),
    ).toEqual(['None', 'files', 'orders-store, in shop-files', 'archive']),
  )
  await user.selectOptions(picker, 'orders-store, in shop-files')
  await user.click(screen.getByText('Advanced settings'))
  expect(await screen.findByText(formTexts.credentialsCopied('orders-store', 'shop-files'))).toBeVisible()
  await waitFor(async () => expect(await installButton()).toBeEnabled())
  await user.click(await installButton())
  await waitFor(() => expect(installs).toHaveLength(1))
  expect(installs[0]?.body).toMatchObject({ values: { bindings: { objectStore: 'orders-store-binding.shop-files' } } })
})

test('the page names the version of the software that the values choose', async () => {
  portal()
  const serverVersion = { type: 'string', title: 'Server version', 'x-form': { order: 1, group: 'Basics' } }
  answer('get', 'catalog/packages/postgresql/versions/1.0.0/form/', {
    ...form,
    schema: { type: 'object', properties: { serverVersion } },
    values: { serverVersion: '18.6' },
    version_paths: ['serverVersion'],
  })
  const { user } = renderAt('/o/tern/catalogue/postgresql/install')
  expect(await screen.findByText('version 18.6, package 1.0.0')).toBeInTheDocument()
  await user.tripleClick(await screen.findByLabelText('Server version'))
  await user.paste('17.12')
  expect(await screen.findByText('version 17.12, package 1.0.0')).toBeInTheDocument()
})

test.each([
  [false, undefined],
  [true, true],
])('management by the provider is requested only if it is ticked: %s', async (isTicked, managed) => {
  const { installs } = portal()
  answer('get', 'providers/anywhere/packages/postgresql/management/', offer)
  const { user, path } = renderAt(address)
  const checkbox = await screen.findByRole('checkbox', { name: 'Managed by Acme' })
  await user.click(screen.getByRole('radio', { name: /Standard/ }))
  expect(screen.getByRole('list', { name: 'What you grant' })).toHaveTextContent(/beside your data.*99.95 %/)
  if (isTicked) await user.click(checkbox)
  await waitFor(async () => expect(await installButton()).toBeEnabled())
  await user.click(await installButton())
  await waitFor(() => expect(path()).toBe('/o/tern/operations/o1'))
  expect(installs.map(({ body }) => (body as { managed?: boolean }).managed)).toEqual([managed])
})

test('while the name is being suggested, the form is loading and shows no error', async () => {
  portal()
  server.use(http.post('*/api/v1/organizations/tern/services/names/', () => delay('infinite')))
  const { user } = renderAt('/o/tern/catalogue/postgresql/install')
  const name = await screen.findByLabelText('Service name')
  expect(name).toBeValid()
  expect(name).toHaveAccessibleDescription(installTexts.suggestingName)
  expect(screen.getByText(installTexts.checking)).toBeInTheDocument()
  expect(screen.queryByText(/could not be checked|Enter a name|Checked against/)).not.toBeInTheDocument()
  await user.type(name, 'a{Backspace}')
  expect(name).toBeInvalid()
})

test('without a suggested name, the form asks for one and the checks wait for it', async () => {
  portal()
  answer('post', 'organizations/tern/services/names/', problem('not_found', 'Not found', ''), 404)
  renderAt('/o/tern/catalogue/postgresql/install')
  expect(await screen.findAllByText(installTexts.checksWait)).toHaveLength(2)
  expect(screen.getByLabelText('Service name')).toHaveAccessibleDescription('Enter a name.')
  expect(screen.getByLabelText('Service name')).toBeValid()
})
