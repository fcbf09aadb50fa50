/** Texts about managed services and their incidents. */

export const supportTexts = {
  readByAll: 'Every affected customer reads this text, so do not name any of them.',
  awaitingApproval: (customer: string) => `Waiting for approval by ${customer}`,
  customerSide: 'The cause is in the customer’s cluster, so only the customer can repair it.',
  notManaged: 'You do not manage this service',
  notOffered: (provider: string) => `You operate this service. ${provider} does not offer to manage it.`,
  noIncidents: 'No incidents. The alerts of the services that you manage appear here, grouped by version and cause.',
  needsMember: 'Owners and members can do this.',
  notAllowed: 'The customer has not allowed this.',
}
