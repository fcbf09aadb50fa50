/** The path of a binding's arrow. It goes around the boxes in its way, so that it does not seem to start at them. */

export interface Frame {
  left: number
  top: number
  right: number
  bottom: number
}

/** Half of the space between two boxes of a column. */
const CLEARANCE = 8

const middle = ({ top, bottom }: Frame) => (top + bottom) / 2

/** The height nearest to `wanted` at which a line passes the boxes of a column. */
function passage(column: Frame[], wanted: number): number {
  const hit = column.find(({ top, bottom }) => top - CLEARANCE < wanted && wanted < bottom + CLEARANCE)
  if (!hit) return wanted
  return wanted < middle(hit) ? hit.top - CLEARANCE : hit.bottom + CLEARANCE
}

const curve = (x1: number, y1: number, x2: number, y2: number) =>
  `C${(x1 + x2) / 2} ${y1} ${(x1 + x2) / 2} ${y2} ${x2} ${y2}`

/** From the right side of `from` to the left side of `to`; `all` are the boxes of the drawing. */
export function arrow(from: Frame, to: Frame, all: Frame[]): string {
  const between = all.filter(({ left, right }) => left > from.right && right < to.left)
  const columns = new Map(between.map(({ left, right }) => [left, right]))
  let [x, y] = [from.right, middle(from)]
  let path = `M${x} ${y}`
  for (const [left, right] of [...columns].sort(([a], [b]) => a - b)) {
    const column = between.filter((one) => one.left === left)
    const height = passage(column, (y + middle(to)) / 2)
    path += `${curve(x, y, left, height)}H${right}`
    x = right
    y = height
  }
  return `${path}${curve(x, y, to.left - 10, middle(to))}h8m-6 -5l6 5l-6 5`
}
