/** Writes the projects' logos into the bundled charts and stacks; with --check, fails if a file differs instead. */
import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { createRequire } from 'node:module'

const require = createRequire(import.meta.url)
const spark = { set: 'simple-icons', name: 'apachespark', color: '#e25a1c' }

/** Simple Icons have one colour, which is the project's. A `corner` tells packages of one project apart. */
const logos = {
  'cassandra/icon.svg': { set: 'simple-icons', name: 'apachecassandra', color: '#1287b1', side: 52 },
  'jupyter/icon.svg': { set: 'logos', name: 'jupyter' },
  'kafka/icon.svg': { set: 'logos', name: 'kafka-icon' },
  'mariadb/icon.svg': { set: 'logos', name: 'mariadb-icon', side: 50 },
  'mlflow/icon.svg': { set: 'simple-icons', name: 'mlflow', color: '#0194e2' },
  'monitoring/icon.svg': { set: 'logos', name: 'prometheus' },
  'nats/icon.svg': { set: 'logos', name: 'nats-icon' },
  'postgresql/icon.svg': { set: 'logos', name: 'postgresql' },
  'rabbitmq/icon.svg': { set: 'logos', name: 'rabbitmq-icon', side: 38 },
  'spark/icon.svg': spark,
  'spark-job/icon.svg': { ...spark, corner: 'M51 45v6l4 3' },
  'spark-stream/icon.svg': { ...spark, corner: 'm45.5 47 4 4-4 4m7-8 4 4-4 4' },
  'valkey/icon.svg': { set: 'logos', name: 'valkey-icon' },
  'stacks/airflow.svg': { set: 'logos', name: 'airflow-icon' },
  'stacks/gitea.svg': { set: 'simple-icons', name: 'gitea', color: '#609926', side: 48 },
  'stacks/keycloak.svg': { set: 'simple-icons', name: 'keycloak', color: '#4d4d4d' },
  'stacks/superset.svg': { set: 'logos', name: 'apache-superset-icon', side: 50 },
  'stacks/wordpress.svg': { set: 'logos', name: 'wordpress-icon' },
}

/** The logo on white, the background that it was drawn for, so that it is legible in both colour schemes. */
function drawing({ set, name, color, corner, side = 44 }) {
  const collection = require(`@iconify-json/${set}/icons.json`)
  const { body, width = collection.width, height = collection.height } = collection.icons[name]
  const margin = (64 - side) / 2
  return [
    '<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 64 64" role="img">',
    `<!-- ${set}:${name} (CC0-1.0), written by frontend/write-icons.mjs. The logo is a trademark of its owner. -->`,
    '<rect width="64" height="64" rx="14" fill="#fff"/>',
    `<svg x="${margin}" y="${margin}" width="${side}" height="${side}" viewBox="0 0 ${width} ${height}">`,
    color ? body.replaceAll('currentColor', color) : body,
    '</svg>',
    corner ? '<circle cx="51" cy="51" r="11" fill="#39434f" stroke="#fff" stroke-width="2"/>' : '',
    corner ? `<path d="${corner}" fill="none" stroke="#fff" stroke-width="2.5" stroke-linecap="round"/>` : '',
    '</svg>\n',
  ].join('')
}

for (const [path, logo] of Object.entries(logos)) {
  const file = new URL(`../helm-charts/${path}`, import.meta.url)
  if (existsSync(file) && readFileSync(file, 'utf8') === drawing(logo)) continue
  if (process.argv.includes('--check')) {
    console.error(`helm-charts/${path} differs from ${logo.set}:${logo.name}: run npm run icons`)
    process.exitCode = 1
  } else writeFileSync(file, drawing(logo))
}
