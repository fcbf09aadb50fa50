/** Lays out the services of an environment: what uses something stands to the left of it. */
import type { EnvironmentDetail } from '../../../api/types'

export type Placed = EnvironmentDetail['services'][number]

/** One service, or the members of a stack. `uses` has the IDs of other boxes. */
export interface Box {
  id: string
  stack: Placed['stack']
  services: Placed[]
  uses: string[]
}

export interface Layout {
  /** For each group of boxes that bindings join, its columns. */
  drawings: Box[][][]
  /** The boxes without a binding, and those of groups with too many lines to follow. */
  others: Box[]
}

export const MOST_DRAWN = 24

function boxesOf(services: Placed[]): Box[] {
  const boxIds = new Map(services.map((one) => [one.id, one.stack?.id ?? one.id]))
  const boxes = new Map<string, Box>()
  for (const service of services) {
    const id = service.stack?.id ?? service.id
    const box = boxes.get(id) ?? { id, stack: service.stack, services: [], uses: [] }
    const used = service.bound_to.flatMap((other) => boxIds.get(other) ?? []).filter((other) => other !== id)
    boxes.set(id, { ...box, services: [...box.services, service], uses: [...new Set([...box.uses, ...used])] })
  }
  return [...boxes.values()]
}

const areJoined = (a: Box, b: Box) => a.uses.includes(b.id) || b.uses.includes(a.id)

function groupsOf(boxes: Box[]): Box[][] {
  const left = new Set(boxes)
  const groups: Box[][] = []
  for (const first of left) {
    const group = new Set([first])
    for (const one of group) {
      left.delete(one)
      for (const other of left) if (areJoined(one, other)) group.add(other)
    }
    groups.push(boxes.filter((one) => group.has(one)))
  }
  return groups
}

/** Each column has what nothing further right uses, in the order of its users. A circle is cut at its first box. */
function columnsOf(group: Box[]): Box[][] {
  const columns: Box[][] = []
  for (let left = group; left.length > 0;) {
    const free = left.filter((one) => !left.some((other) => other.uses.includes(one.id)))
    const column = free.length > 0 ? free : left.filter((one) => one.uses.length > 0).slice(0, 1)
    const firstUser = (one: Box) => columns.at(-1)?.findIndex((other) => other.uses.includes(one.id)) ?? 0
    columns.push(column.sort((a, b) => firstUser(a) - firstUser(b)))
    left = left.filter((one) => !column.includes(one))
  }
  return columns
}

/** Moves what nobody uses next to the first thing that it uses, so that its lines pass behind no box. */
function closeUp([first = [], ...rest]: Box[][]): Box[][] {
  const columns = [[], ...rest.map((column) => [...column])]
  for (const box of first) {
    const nearest = rest.findIndex((column) => column.some(({ id }) => box.uses.includes(id)))
    columns[Math.max(nearest, 0)]?.push(box)
  }
  return columns
}

/** The order never depends on health, so that nothing moves under the pointer. */
export function layOut(services: Placed[]): Layout {
  const groups = groupsOf(boxesOf(services))
  const isDrawn = (group: Box[]) => group.length > 1 && group.length <= MOST_DRAWN
  return {
    drawings: groups.filter(isDrawn).map(columnsOf).map(closeUp),
    others: groups.filter((one) => !isDrawn(one)).flat(),
  }
}

/** The services that match, and those that they are bound to. */
export function narrowed(services: Placed[], text: string, isUnhealthyOnly: boolean): Placed[] {
  const found = services.filter(
    (one) =>
      `${one.name} ${one.package.title} ${one.stack?.name ?? ''}`.toLowerCase().includes(text.toLowerCase()) &&
      !(isUnhealthyOnly && one.verdict === 'healthy'),
  )
  const ids = new Set(found.flatMap((one) => [one.id, ...one.bound_to]))
  return services.filter((one) => ids.has(one.id))
}
