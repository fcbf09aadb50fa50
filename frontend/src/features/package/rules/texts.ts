/** The sentences of the package page. */

export const packageTexts = {
  notChecked: 'Not checked yet:',
  optional: 'may be left out',
}
