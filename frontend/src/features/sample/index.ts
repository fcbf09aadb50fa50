/** What other features use of the sample project. */
export { SampleButton } from './sample-button'
export { SampleNote } from './sample-note'
