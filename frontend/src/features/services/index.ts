/** What other features use of services. */
export { CurrentUsageCard } from './metrics/components/current-usage-card'
export { PanelGrid } from './metrics/components/panel-grid'
export { hasPlots, pollInterval } from './metrics/rules/view'
export { availabilityText } from './rules/facts'
