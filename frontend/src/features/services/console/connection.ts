/** One open console: a WebSocket that carries terminal data as binary frames and control events as JSON. */
import { socketUrl } from '../../../api/client'
import type { ProblemDetails } from '../../../api/types'
import type { ConsoleTarget } from './rules/target'
import type { ConsoleEnd } from './rules/texts'

/** A container, or a pod of its own for a command, which stays out of the URL since it may hold a secret. */
export type ConsolePlace = ConsoleTarget | { command: string[] }

export interface TerminalSize {
  cols: number
  rows: number
}
interface ControlEvent {
  event: 'starting' | 'open' | 'here' | 'closing' | 'staying' | 'end'
  pod: string
  container: string
  seconds: number
  why: string
  exit_code: number | null
  problem: ProblemDetails | null
}
export interface Listener {
  onOpen: (pod: string, container: string) => void
  onOutput: (data: Uint8Array) => void
  /** Called with the seconds left; 0 once the user types again. */
  onClosing: (seconds: number, why: string) => void
  onEnd: (ended: ConsoleEnd) => void
}

/** The connection counts as lost after this long without a heartbeat; one is sent every ten seconds. */
const silence = 35_000

export class ConsoleConnection {
  private readonly socket: WebSocket
  private readonly text = new TextEncoder()
  private timer = 0
  private isOver = false

  constructor(
    service: string,
    place: ConsolePlace,
    size: TerminalSize,
    private readonly listener: Listener,
  ) {
    const query = 'command' in place ? { one_off: true } : place
    this.socket = new WebSocket(socketUrl(`/services/${service}/console/`, { ...query, ...size }))
    if ('command' in place) this.socket.onopen = () => this.send(JSON.stringify(place))
    this.socket.binaryType = 'arraybuffer'
    this.socket.onmessage = ({ data }) => this.take(data)
    this.socket.onclose = () => this.end({ why: 'cut' })
    this.listen()
  }

  type(text: string): void {
    this.send(this.text.encode(text))
  }
  resize(size: TerminalSize): void {
    this.send(JSON.stringify(size))
  }
  stay(): void {
    this.send(JSON.stringify({ stay: true }))
  }
  close(): void {
    this.end({ why: 'closed' })
  }

  private send(data: string | Uint8Array<ArrayBuffer>): void {
    if (this.socket.readyState === WebSocket.OPEN) this.socket.send(data)
  }
  private listen(): void {
    window.clearTimeout(this.timer)
    this.timer = window.setTimeout(() => this.end({ why: 'cut' }), silence)
  }
  private take(data: ArrayBuffer | string): void {
    if (this.isOver) return
    this.listen()
    if (typeof data !== 'string') {
      this.listener.onOutput(new Uint8Array(data, 1)) // the first byte identifies the stream
      return
    }
    const control = JSON.parse(data) as ControlEvent
    if (control.event === 'open') this.listener.onOpen(control.pod, control.container)
    else if (control.event === 'here') this.send(JSON.stringify({ here: true }))
    else if (control.event === 'closing') this.listener.onClosing(control.seconds, control.why)
    else if (control.event === 'staying') this.listener.onClosing(0, '')
    else if (control.event === 'end')
      this.end({ why: control.why, exitCode: control.exit_code, problem: control.problem })
  }
  private end(ended: ConsoleEnd): void {
    if (this.isOver) return
    this.isOver = true
    window.clearTimeout(this.timer)
    this.socket.close()
    this.listener.onEnd(ended)
  }
}
