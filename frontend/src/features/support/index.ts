/** The support components that other features use. */
export { SupportCard } from './components/support-card'
