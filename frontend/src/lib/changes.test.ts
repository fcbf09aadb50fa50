import { expect, test } from 'vitest'
import { allChanged, type Changes, isStaleQuery, readChanges } from './changes'

const changes = (part: Partial<Changes>): Changes => ({ ...allChanged, everything: false, ...part })

test.each<[string, unknown[], Partial<Changes>, boolean]>([
  ['a list of services after a service', ['org', 'tern', 'services', { q: 'a' }], { services: ['s1'] }, true],
  ['that of another organization', ['org', 'oak', 'services', {}], { services: ['s1'] }, false],
  ['home after an operation', ['org', 'tern', 'overview'], { operations: ['o1'] }, true],
  ['clusters after an operation', ['org', 'tern', 'clusters'], { operations: ['o1'] }, false],
  ['a service after itself', ['service', 's1'], { services: ['s1'] }, true],
  ['its pods', ['service', 's1', 'objects'], { services: ['s1'] }, true],
  ['a service after another', ['service', 's2'], { services: ['s1'] }, false],
  ['values that may be under change', ['service', 's1', 'values'], { everything: true }, false],
  ['a check of clusters, which would be asked anew', ['org', 'tern', 'preflight', {}], { everything: true }, false],
  ['a name that is being typed', ['org', 'tern', 'names', 'kafka'], { everything: true }, false],
  ['the catalogue', ['packages', 'popular'], { everything: true }, false],
  ['alerts after one', ['org', 'tern', 'alerts', {}], { alerts: ['a1'] }, true],
  ['an alert after itself', ['alert', 'a1'], { alerts: ['a1'] }, true],
  ['rollouts after one', ['provider', 'acme', 'rollouts'], { rollouts: ['r1'] }, true],
  ['rollouts after a service', ['provider', 'acme', 'rollouts'], { services: ['s1'] }, false],
  ['the requests to a provider after one', ['provider', 'acme', 'support'], { support: ['q1'] }, true],
  ['those of a service', ['service', 's1', 'support'], { support: ['q1'] }, true],
  ['a look at a service, which is recorded', ['provider', 'acme', 'support', 'q1'], { everything: true }, false],
  ['the updates of a service after it', ['service', 's1', 'updates'], { services: ['s1'] }, true],
  ['the consoles of a service after it', ['service', 's1', 'consoles'], { services: ['s1'] }, true],
  ['its alert rules after an alert', ['service', 's1', 'alert-rules'], { alerts: ['a1'] }, true],
  ['members after an audited action', ['org', 'tern', 'members'], { audit: ['e1'] }, true],
  ['repositories after a refresh', ['org', 'tern', 'repositories'], { repositories: ['r1'] }, true],
  ['installs after one', ['provider', 'acme', 'installs', true], { installs: ['p1'] }, true],
  ['an upload after its operation', ['provider', 'acme', 'uploads', 'o1'], { operations: ['o1'] }, true],
  ['monitoring after an operation', ['cluster', 'c1', 'monitoring'], { operations: ['o1'] }, true],
  ['monitoring after its cluster', ['cluster', 'c1', 'monitoring'], { clusters: ['c1'] }, true],
  ['a join after itself', ['join', 'j1'], { joins: ['j1'] }, true],
  ['an operation after its step', ['operation', 'o1'], { steps: ['o1'] }, true],
  ['the list of operations after a step', ['org', 'tern', 'operations', {}], { steps: ['o1'] }, false],
  ['everything', ['cluster', 'c1'], { everything: true }, true],
])('%s: %j', (_, key, part, expected) => {
  expect(isStaleQuery(key, 'tern', changes(part))).toBe(expected)
})

test('an event is parsed, and an unparsable one invalidates everything', () => {
  expect(readChanges('{"everything":false,"services":["s1"],"operations":[],"stacks":[],"clusters":[]}')).toEqual(
    changes({ services: ['s1'] }),
  )
  expect(readChanges('{')).toEqual(allChanged)
})
