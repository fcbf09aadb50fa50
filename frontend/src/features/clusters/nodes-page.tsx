/** A cluster's nodes with their requested resources. */
import type { ReactElement } from 'react'
import { Empty } from '../../components/states'
import { Verdict } from '../../components/verdict'
import { nodePercentages } from './rules/capacity'
import { clusterTexts } from './rules/texts'
import { useCluster } from './use-cluster'

function Share({ title, percent, stale }: { title: string; percent: number; stale: boolean }): ReactElement {
  return (
    <span className={`bar${stale ? ' stale' : ''}`} role="img" aria-label={`${title}: ${percent} % requested`}>
      <i className={percent >= 80 ? 'warn' : ''} style={{ '--p': `${percent}%` }} />
    </span>
  )
}

export function NodesPage(): ReactElement {
  const { inventory, reachability } = useCluster().cluster
  const stale = reachability.reachable === false
  if (!inventory?.nodes.length)
    return (
      <section className="card">
        <Empty title="No nodes are known">Anywhere has not been able to list the nodes of this cluster.</Empty>
      </section>
    )
  return (
    <section className="card" aria-labelledby="nodes">
      <header>
        <h2 id="nodes">Nodes</h2>
        <span className="faint small">{inventory.nodes.length}</span>
      </header>
      <table className="num flat">
        <thead>
          <tr>
            <th>Node</th>
            <th>State</th>
            <th>Zone</th>
            <th className="w-share">CPU</th>
            <th className="w-share">Memory</th>
          </tr>
        </thead>
        <tbody>
          {inventory.nodes.map((node) => {
            const shares = nodePercentages(node)
            return (
              <tr key={node.name}>
                <td>
                  {node.name}
                  {node.roles.length > 0 && <span className="small faint block-line">{node.roles.join(', ')}</span>}
                </td>
                <td>
                  <Verdict verdict={stale ? 'unknown' : node.ready ? 'healthy' : 'failed'}>
                    {stale
                      ? node.ready
                        ? clusterTexts.wasReady
                        : 'Was not ready'
                      : node.ready
                        ? 'Ready'
                        : 'Not ready'}
                  </Verdict>
                </td>
                <td data-l="Zone">{node.zone || '–'}</td>
                <td data-l="CPU">
                  {shares ? (
                    <Share title="CPU" percent={shares.cpu} stale={stale} />
                  ) : (
                    <span className="faint">unknown</span>
                  )}
                </td>
                <td data-l="Memory">
                  {shares ? (
                    <Share title="Memory" percent={shares.memory} stale={stale} />
                  ) : (
                    <span className="faint">unknown</span>
                  )}
                </td>
              </tr>
            )
          })}
        </tbody>
      </table>
    </section>
  )
}
