import { nameOfSource, parseImage } from './source'

test.each([
  [' nginx:1.30 ', ['docker.io', 'library/nginx', '1.30', '']],
  ['acme/shop', ['docker.io', 'acme/shop', '', '']],
  ['localhost:5000/shop@sha256:ab', ['localhost:5000', 'shop', '', 'sha256:ab']],
  ['ghcr.io/acme/team/shop:v1@sha256:ab', ['ghcr.io', 'acme/team/shop', 'v1', 'sha256:ab']],
  ['', ['docker.io', '', '', '']],
])('%j is split as Docker does', (reference, parts) => {
  expect(Object.values(parseImage(reference))).toEqual(parts)
})

test.each([
  ['https://git.test/acme/My_Shop.git/', 'my-shop'],
  ['git@git.test:2048-game.git', 'game'],
  ['https://', undefined],
])('an app from %s is named %s', (url, name) => {
  expect(nameOfSource({ source: { git: { url } } })).toBe(name)
})
