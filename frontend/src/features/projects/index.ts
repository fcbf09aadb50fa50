/** What other features use of projects. */
export { EnvironmentOfService } from './components/environment-of-service'
export { Offers } from './components/offers'
export { ProjectCards } from './components/project-cards'
