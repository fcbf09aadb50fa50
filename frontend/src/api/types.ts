/** Short aliases for the generated API types, and the few types that the schema leaves open. */
import type { components } from './generated'

/** A described type as parsed from a response: where the description allows anything, that is any JSON. */
export type Parsed<T> = unknown extends T ? Json : T extends object ? { [K in keyof T]: Parsed<T[K]> } : T

type Schemas = Parsed<components['schemas']>

export type Json = string | number | boolean | null | Json[] | { [key: string]: Json }
export type Values = { [key: string]: Json }

export type BuildPlan = Schemas['BuildPlan']
export type BuildSettings = Schemas['BuildSettings']
export type ClusterShare = Schemas['ClusterShare']
export type HeldRequest = Schemas['HeldRequest']
export type Deployment = Schemas['Deployment']
export type DeploymentLog = Schemas['DeploymentLog']
export type Project = Schemas['Project']
export type Environment = Schemas['Environment']
export type EnvironmentDetail = Schemas['EnvironmentDetail']

export type Role = Schemas['RoleEnum']
export type VerdictName = Schemas['VerdictEnum']
export type OperationState = Schemas['OperationStateEnum']

/** An API error response: application/problem+json. */
export type ProblemDetails = Omit<Schemas['Problem'], 'type'> & { type?: string }

export type Automation = Schemas['Automation']
export type AutomationSwitch = Schemas['AutomationSwitch']
export type Difference = Schemas['Difference']
export type Sign = Schemas['Sign']
export type JobRun = Schemas['JobRun']
export type JobRunDetail = Schemas['JobRunDetail']
export type JobRuns = Schemas['JobRuns']
export type Policy = Schemas['Policy']
export type PolicyAction = Schemas['PolicyAction']

export type Me = Schemas['Me']
export type Session = Schemas['Session']
export type ServiceAccount = Schemas['ServiceAccount']
export type ScopedToken = Schemas['ScopedToken']
export type ApiToken = Schemas['Token']
export type NewApiToken = Schemas['NewToken']
export type Organization = Schemas['Organization']
export type Team = Schemas['Team']
export type PortalMail = Schemas['PortalMail']
export type PortalOrganization = Schemas['PortalOrganization']
export type PortalPerson = Schemas['PortalPerson']
export type Member = Schemas['Member']
export type Invitation = Schemas['Invitation']
export type Listing = Schemas['Listing']
export type ReceivedShare = Schemas['ReceivedShare']
export type Repository = Schemas['Repository']
export type RepositoryReport = Schemas['RepositoryReport']
export type Suggestion = Schemas['Suggestion']
export type AuditEntry = Schemas['Audit']

export type Step = Schemas['Step']
export type OperationWorkload = Schemas['WorkloadRow']
export type Remedy = Schemas['Way']
export type OperationProblem = Schemas['OperationError']
export type FieldChange = Schemas['FieldChange']
export type Edit = Schemas['Edit']
export type Operation = Schemas['Operation']
export type OperationEvent = Omit<Schemas['OperationEvent'], 'data'> & { data: unknown }

export type Finding = Schemas['Finding']
export type ProviderTrends = Schemas['ProviderTrends']
export type PortalStatus = Schemas['PortalStatus']
/** Cores, bytes and counts. */
export interface Amounts {
  cpu: number
  memory: number
  pods?: number
  gpu?: number
  storage?: number
}
export type ClusterInventory = Schemas['Inventory']
export type Cluster = Schemas['Cluster']
export type FoundRelease = Schemas['FoundRelease']
export type Verification = Schemas['PackageVerification']
export type Volume = Schemas['Volume']
export type Removal = Schemas['Removal']
export type Bindable = Schemas['Bindable']
export type ClusterOptions = Schemas['Options']
export type KubeconfigInspection = Schemas['Inspect']
export type Join = Schemas['Join']
export type NewJoin = Schemas['NewJoin']
export type PracticeSettings = Schemas['PracticeSettings']

export type PackageCard = Schemas['PackageCard']
export type PackageList = Schemas['PackageCardPage']
export type Plan = Schemas['Plan']
export type Package = Schemas['Package']
export type PackageForm = Schemas['Form']
export type NameCheck = Schemas['Names']
export interface PreflightResult {
  clusters: {
    cluster: { id: string; name: string; is_practice: boolean }
    verdict: 'fits' | 'risk' | 'no'
    findings: Finding[]
    price?: Estimate | null
    requests: { cpu: number; memory: number; storage: number; pods: number } | null
  }[]
}

export type Stack = Schemas['Stack']
export type StackMember = Schemas['StackMember']
export type PackageMember = Schemas['PackageMember']
export type Scaling = Schemas['Scaling']
export type Cost = Schemas['Cost']
export type Procedure = Schemas['Procedure']
export type ServiceNode = Schemas['ServiceNode']
export type Service = Schemas['Service']
export type Protection = Schemas['Protection']
export type Backups = Schemas['Backups']
export type ModelFeature = Schemas['ModelFeature']
export type ModelVersion = Schemas['ModelVersion']
export type ModelVersions = Schemas['ModelVersions']
export type BackupHooks = Schemas['BackupHooks']
export type BackupHooksRequest = Schemas['BackupHooksRequest']
export type BackupSummary = Schemas['BackupSummary']
export type VolumeBackups = Schemas['VolumeBackups']
export type TryBackupStorageRequest = Schemas['TryBackupStorageRequest']
export type RestoreBackupRequest = Schemas['RestoreBackupRequest']
export type BackupSettings = Schemas['BackupPaths']
export type Size = Schemas['Size']
/** A service as lists show it. */
export type ServiceSummary = Schemas['ServiceSummary']
export type ServiceTotals = Schemas['ServiceTotals']
export type PlanResult = {
  price?: Estimate | null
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
export type ServiceValues = Schemas['Values']
export type Endpoint = Schemas['Endpoint']
export type ServiceDomain = Schemas['Domain']
export type DomainRequest = Schemas['DomainRequest']
export type Gateways = Schemas['Gateways']
export type ServiceExport = Schemas['Export']
export type Connection = Schemas['Connect']
export type LogLine = Schemas['LogLine']
export type LogContainer = Schemas['LogContainer']
export type LogMessage = Schemas['LogMessage']
export type ProvidedVariable = Schemas['ProvidedVariable']
export type Consoles = Schemas['Consoles']
export type ServicePages = Schemas['Pages']
export type Metrics = Schemas['Metrics']
export type MovePlan = Schemas['MovePlan']
export type Copies = Schemas['Copies']
export type ServiceUsers = Schemas['ServiceUsers']
export type ServiceUser = Schemas['ServiceUser']
export type Report = Schemas['Report']
export type ReportLine = Schemas['ReportLine']
export type PublicAccess = Schemas['PublicAccess']
export type ServiceImport = Schemas['ServiceImport']
export type Standby = Schemas['Standby']
export type MajorUpgrade = Schemas['MajorUpgrade']
export type RightSizing = Schemas['RightSizing']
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
export type Revision = Schemas['Revision']
export type Pod = Schemas['ObservedPod']
export type ServiceObjects = Schemas['Objects']
export type Attention = Schemas['Attention']
export type Overview = Schemas['Overview']
export type Upload = Schemas['Upload']
/** A publisher's corrections to a chart, as sent to the API. */
export type Corrections = Schemas['CorrectionsRequest']
export type FieldCorrection = Schemas['FieldCorrectionRequest']
/** A version as users see it, with its corrections. */
export type Corrected = Omit<Schemas['Corrections'], 'corrections' | 'form'> & {
  corrections: Corrections
  form: PackageForm
}
export type PackageVersion = Schemas['Version']
export type Adoption = Schemas['Adoption']
export type TrustedJob = Schemas['TrustedJob']
export type Rollout = Schemas['Rollout']
export type StartRollout = Schemas['StartRolloutRequest']
export type Updates = Schemas['Updates']
export type UpdateWindow = Schemas['UpdateWindow']
export type SupportRequest = Schemas['SupportRequest']
export type ShownService = Schemas['ShownService']
export type Incident = Schemas['Incident']
export type IncidentUpdate = Schemas['IncidentUpdate']
export type ServiceIncident = Schemas['ServiceIncident']
export type ManagedService = Schemas['ManagedService']
export type ManagedServiceDetail = Schemas['ManagedServiceDetail']
export type ManagementGrant = Schemas['ManagementGrant']
export type ManagementLimits = Schemas['ManagementLimits']
export type ManagementOffer = Schemas['ManagementOffer']
export type ProviderAction = Schemas['ProviderAction']
export type ProviderActionRequest = Schemas['ProviderActionRequest']
export type MonthUsage = Schemas['MonthUsage']
export type ProviderMonthUsage = Schemas['ProviderMonthUsage']
export type Estimate = Schemas['Estimate']
export type ServiceLevel = Schemas['ServiceLevel']
export type MonthlyStatement = Schemas['MonthlyStatement']
export type Price = Schemas['Price']
export type PriceDraft = Schemas['SetPriceRequest']
export type ProviderPackage = Schemas['ProviderPackage']

export type Severity = Schemas['AlertSeverityEnum']
/** A notification about an alert on one channel. */
export type Notice = Schemas['Notice']
export type Alert = Schemas['Alert']
export type AlertRule = Schemas['AlertRule']
export type AlertRules = Schemas['AlertRules']
export type Mute = Schemas['Mute']
export type ChannelKindName = Schemas['ChannelKindEnum']
export type ChannelKind = Schemas['ChannelKind']
export type QuietHours = Schemas['QuietHoursRequest']
export type Channel = Schemas['Channel']
