/** Short aliases for the generated API types, and the few types that the schema leaves open. */
import type { components } from './generated'

type Schemas = components['schemas']

/** Optional fields: an older portal may omit them. */
type Loose<T, K extends keyof T> = Omit<T, K> & Partial<Pick<T, K>>

export type Json = string | number | boolean | null | Json[] | { [key: string]: Json }
export type Values = { [key: string]: Json }

export type Role = Schemas['RoleEnum']
export type VerdictName = Schemas['VerdictEnum']
export type OperationState = Schemas['OperationStateEnum']

export interface Page<T> {
  results: T[]
  next: string | null
  previous: string | null
}

/** An API error response: application/problem+json. */
export type ProblemDetails = Omit<Schemas['Problem'], 'type'> & { type?: string }

export type Me = Loose<Schemas['Me'], 'organization' | 'invitations'>
export type Session = Omit<Schemas['Session'], 'user'> & { user: Me | null }
export type ApiToken = Schemas['Token']
export type NewApiToken = Schemas['NewToken']
export type Organization = Schemas['Organization']
export type Member = Loose<Schemas['Member'], 'state' | 'link'>
export type Invitation = Schemas['Invitation']
export type Listing = Schemas['Listing']
export type Repository = Schemas['Repository']
export type RepositoryReport = Schemas['RepositoryReport']
export type Suggestion = Schemas['Suggestion']
export type AuditEntry = Omit<Schemas['Audit'], 'detail'> & { detail: unknown }

export type Step = Loose<Schemas['Step'], 'operation' | 'manifest'>
export type OperationWorkload = Schemas['WorkloadRow']
export type Remedy = Schemas['Way']
export type OperationProblem = Schemas['OperationError']
export type FieldChange = Schemas['FieldChange']
export type Edit = Schemas['Edit']
export type Operation<Result = unknown> = Omit<
  Loose<Schemas['Operation'], 'parent' | 'changes' | 'applied' | 'superseded_by' | 'generation'>,
  'result' | 'steps'
> & { result: Result | null; steps: Step[] }
export interface OperationEvent {
  seq: number
  at: string
  step: string
  level: string
  event: 'step' | 'workload' | 'log' | 'state' | 'done'
  message: string
  data: unknown
}

export type Finding = Schemas['Finding']
export type PortalStatus = Schemas['PortalStatus']
/** Cores, bytes and counts. */
export interface Amounts {
  cpu: number
  memory: number
  pods?: number
  gpu?: number
  storage?: number
}
export type ClusterNode = Loose<Omit<Schemas['Node'], 'allocatable' | 'requested'>, 'unschedulable'> & {
  allocatable: Amounts
  requested: Amounts | null
}
export type StorageClass = Loose<Schemas['StorageClass'], 'provisioner' | 'binding'>
export type IngressClass = Schemas['IngressClass']
export type ClusterInventory = Loose<
  Omit<Schemas['Inventory'], 'nodes' | 'totals' | 'largest_pod' | 'storage_classes'>,
  'unseen'
> & {
  nodes: ClusterNode[]
  totals: { allocatable: Amounts; requested: Amounts | null } | null
  largest_pod: { cpu: number; memory: number; node?: string } | null
  storage_classes: StorageClass[]
}
export type Cluster = Loose<
  Omit<Schemas['Cluster'], 'reachability' | 'inventory'>,
  'insecure_tls' | 'shared' | 'log_link'
> & {
  reachability: Loose<Schemas['Reachability'], 'code'>
  inventory: ClusterInventory | null
}
export type FoundRelease = Schemas['FoundRelease']
export type Volume = Schemas['Volume']
export type Removal = Schemas['Removal']
export type Bindable = Schemas['Bindable']
export type ClusterOptions = Schemas['Options']
export type KubeconfigInspection = Omit<Schemas['Inspect'], 'contexts' | 'chosen' | 'will_create'> & {
  contexts: Loose<Schemas['Context'], 'server'>[]
  chosen: Loose<Schemas['Chosen'], 'context' | 'namespace' | 'expires_at'> | null
  will_create:
    | (Loose<Omit<Schemas['WillCreate'], 'rules'>, 'mode'> & { rules: Loose<Schemas['Rule'], 'resource_names'>[] })
    | null
}
export type Join = Schemas['Join']
export type NewJoin = Schemas['NewJoin']
export type PracticeSettings = Schemas['PracticeSettings']

export type PackageCard = Loose<Schemas['PackageCard'], 'app_version' | 'listing'>
export type PackageList = Omit<Schemas['PackageCardPage'], 'results'> & { results: PackageCard[] }
export type Plan = Omit<Schemas['Plan'], 'values'> & { values: Values }
export type Package = Omit<Loose<Schemas['Package'], 'listing'>, 'plans' | 'requires'> & {
  plans: Plan[]
  requires: Values
}
export interface PackageForm {
  schema: Record<string, unknown>
  values: Values
  values_yaml: string
  plans: { name: string; values: Values }[]
  secrets: string[]
}
export type NameCheck = Schemas['Names']
export interface PreflightResult {
  clusters: {
    cluster: { id: string; name: string; is_practice: boolean }
    verdict: 'fits' | 'risk' | 'no'
    findings: Finding[]
    requests: { cpu: number; memory: number; storage: number; pods: number } | null
  }[]
}

export type Stack = Omit<Schemas['Stack'], 'operation' | 'members'> & {
  operation: Operation | null
  members: StackMember[]
}
export type StackMember = Loose<Schemas['StackMember'], 'scaling'>
export type PackageMember = Schemas['PackageMember']
export type Health = Loose<Schemas['Health'], 'code'>
export type Scaling = Schemas['Scaling']
export type Cost = Schemas['Cost']
export type Procedure = Schemas['Procedure']
export type ServiceNode = Schemas['ServiceNode']
export type Service = Omit<
  Loose<Schemas['Service'], 'installed' | 'stack' | 'bound_to' | 'bound_by' | 'costs'>,
  'health' | 'operation'
> & { health: Health; operation: Operation | null }
export type Size = Schemas['Size']
type VerdictCounts = Partial<Record<VerdictName, number>>
/** A service as lists show it. */
export type ServiceSummary = Schemas['ServiceSummary']
export interface ServiceTotals {
  clusters: {
    id: string
    name: string
    is_practice: boolean
    state: string
    reachable: boolean | null
    counts: VerdictCounts
  }[]
  packages: { name: string; title: string; icon_url: string; counts: VerdictCounts }[]
  namespaces: { name: string; services: number }[]
  labels: { name: string; value: string; services: number }[]
}
export interface PlanResult {
  values?: FieldChange[]
  changes: {
    object: { kind: string; name: string; namespace: string }
    action: 'create' | 'change' | 'delete' | 'replace'
    diff: string
    effect: string
    severity: 'none' | 'restart' | 'data'
  }[]
  refusals: { code: string; detail: string; way: string }[]
  warnings?: { code: string; detail: string; way: string }[]
  summary: string
}
export type ServiceValues = Omit<Schemas['Values'], 'values' | 'defaults'> & { values: Values; defaults: Values }
export type Endpoint = Schemas['Endpoint']
export type ServiceDomain = Schemas['Domain']
export type DomainRequest = Partial<Schemas['DomainRequest']> & { host: string }
export type Issuers = Schemas['Issuers']
export type Gateways = Schemas['Gateways']
export type ServiceExport = Schemas['Export']
export type Connection = Omit<Schemas['Connect'], 'credentials'> & { credentials: Record<string, string> | null }
export type LogLine = Schemas['LogLine']
export type LogContainer = Schemas['LogContainer']
export type LogMessage = Schemas['LogMessage']
export type Consoles = Schemas['Consoles']
export type Forwarding = Schemas['Forwarding']
export type ServicePages = Schemas['Pages']
export type Metrics = Schemas['Metrics']
export type MetricPanel = Schemas['Panel']
export type MetricUnit = MetricPanel['unit']
export type MetricSeries = Schemas['Series']
export type MetricMark = Schemas['Mark']
export type MetricsNow = Schemas['Now']
export type Timeline = Schemas['Timeline']
export type TimelineEntry = Schemas['TimelineEntry']
export type LogCounts = Schemas['LogCounts']
export type Usage = Schemas['Amounts']
export type VolumeUsage = Schemas['VolumeUse']
export type Monitoring = Schemas['Monitoring']
export type PrometheusEndpoint = Monitoring['found'][number]
export type Revision = Omit<Schemas['Revision'], 'status'> & {
  status: 'current' | 'superseded' | 'failed'
  reason?: string | null
}
export interface Pod {
  name: string
  phase: string
  ready: boolean
  node: string
  zone: string
  restarts: number
  reason: string
  message: string
  started_at: string | null
}
export interface ServiceObjects {
  observed_at: string | null
  workloads: {
    kind: string
    name: string
    component: string
    title: string
    ready: number
    desired: number
    verdict: VerdictName
    reason: string
    pods: Pod[]
  }[]
  claims: { name: string; phase: string; size: string; storage_class: string }[]
  others: { kind: string; name: string }[]
}
export interface Attention {
  kind: string
  title: string
  detail: string
  since: string | null
  service?: { id: string; name: string } | null
  cluster?: { id: string; name: string } | null
  operation?: string | null
  action: { label: string; href: string }
}
export interface Overview {
  needs_attention: Attention[]
  open_alerts?: Schemas['OpenAlerts']
  counts: Record<VerdictName, number>
  recent: Operation[]
}
export type ReleaseNotes = Schemas['ReleaseNotes']
export type Upload = Schemas['Upload']
/** A publisher's corrections to a chart, as sent to the API. */
export type Corrections = Omit<Schemas['CorrectionsRequest'], 'defaults'> & { defaults?: Values }
export type FieldCorrection = Schemas['FieldCorrectionRequest']
/** A version as users see it, with its corrections. */
export type Corrected = Omit<Schemas['Corrections'], 'corrections' | 'form'> & {
  corrections: Corrections
  form: PackageForm
}
export type PackageVersion = Schemas['Version']
export type ReleaseChannel = Schemas['ReleaseChannel']
export type PackageShare = Schemas['PackageShare']
export type ProviderInstall = Schemas['ProviderInstall']
export type Adoption = Schemas['Adoption']
export type TrustedJob = Schemas['TrustedJob']
export type Rollout = Schemas['Rollout']
export type StartRollout = Schemas['StartRolloutRequest']
export type Updates = Schemas['Updates']
export type UpdateWindow = Schemas['UpdateWindow']
export type SupportRequest = Schemas['SupportRequest']
export type ShownService = Schemas['ShownService']
export type LogPage = Schemas['Logs']
export type MonthUsage = Schemas['MonthUsage']
export type ProviderMonthUsage = Schemas['ProviderMonthUsage']
export type Price = Schemas['Price']
export type PriceDraft = Partial<Schemas['SetPriceRequest']> & { currency: string }
export type Provider = Pick<Schemas['Provider'], 'slug' | 'name' | 'organization'>
export interface ProviderPackage {
  package: { name: string; title: string; icon_url?: string }
  listing?: Listing['listing']
  /** Why an administrator declined the public listing. */
  message?: string
  versions: { version: string; installs: number; health: Partial<Record<VerdictName, number>> }[]
  installs: number
  failed_operations: {
    cause_code: string
    title: string
    count: number
    before?: number
    last_at: string
    examples: string[]
  }[]
}

export type Severity = Schemas['AlertSeverityEnum']
/** A notification about an alert on one channel. */
export type Notice = Schemas['Notice']
export type Alert = Schemas['Alert']
export type AlertRule = Schemas['AlertRule']
export type AlertRules = Schemas['AlertRules']
export type AlertDetail = Schemas['AlertDetail']
export type Mute = Schemas['Mute']
export type ChannelKindName = Schemas['ChannelKindEnum']
export type ChannelKind = Schemas['ChannelKind']
export type QuietHours = Schemas['QuietHoursRequest']
export type Channel = Omit<Schemas['Channel'], 'settings' | 'quiet_hours'> & {
  settings: Record<string, string | string[]>
  quiet_hours: QuietHours | null
}
