/** A terminal that is connected to a container while mounted. */
import '@xterm/xterm/css/xterm.css'
import { FitAddon } from '@xterm/addon-fit'
import { type ITheme, Terminal as Xterm } from '@xterm/xterm'
import { type ReactElement, useEffect, useRef } from 'react'
import { copyText } from '../../../components/copy-button'
import { ConsoleConnection, type ConsolePlace, type Listener } from './connection'

/** The colours of the current scheme: canvas and terminal cannot use CSS variables. */
function readTheme(area: HTMLElement): ITheme {
  const probe = document.createElement('i')
  area.append(probe)
  const read = (name: string) => {
    probe.style.color = `var(${name})`
    return getComputedStyle(probe).color
  }
  const theme = {
    background: read('--aw-sunken'),
    foreground: read('--aw-ink'),
    cursor: read('--aw-brand-ink'),
    cursorAccent: read('--aw-sunken'),
    selectionBackground: read('--aw-line-2'),
  }
  probe.remove()
  return theme
}

/** Keys that the page handles: Escape then Tab leaves the terminal, Ctrl Shift C copies. */
function pageKeys(terminal: Xterm): (event: KeyboardEvent) => boolean {
  let last = ''
  return (event) => {
    if (event.type !== 'keydown') return true
    const before = last
    last = event.key
    if (event.key === 'Tab' && before === 'Escape') return false
    if (event.ctrlKey && event.shiftKey && event.code === 'KeyC') {
      event.preventDefault()
      if (terminal.hasSelection()) void copyText(terminal.getSelection())
      return false
    }
    return !(event.ctrlKey && event.shiftKey && event.code === 'KeyV') // the browser handles pasting
  }
}

export interface TerminalProps {
  service: string
  place: ConsolePlace
  /** Screen reader mode; characters without a key of their own cannot be typed in it. */
  forReader: boolean
  listener: Omit<Listener, 'onOutput'>
  onConnection: (connection: ConsoleConnection | null) => void
}

export function Terminal({ service, place, forReader, listener, onConnection }: TerminalProps): ReactElement {
  const area = useRef<HTMLDivElement>(null)
  const shown = useRef<Xterm | null>(null)
  useEffect(() => {
    if (shown.current) shown.current.options.screenReaderMode = forReader
  }, [forReader])
  // biome-ignore lint/correctness/useExhaustiveDependencies: one connection for the life of the terminal
  useEffect(() => {
    const element = area.current
    if (!element) return
    const terminal = new Xterm({
      cursorBlink: !window.matchMedia('(prefers-reduced-motion: reduce)').matches,
      fontFamily: getComputedStyle(element).fontFamily,
      fontSize: 13,
      minimumContrastRatio: 4.5,
      screenReaderMode: forReader,
      scrollback: 5000,
      theme: readTheme(element),
    })
    shown.current = terminal
    const fit = new FitAddon()
    terminal.loadAddon(fit)
    terminal.open(element)
    fit.fit()
    terminal.attachCustomKeyEventHandler(pageKeys(terminal))
    const { cols, rows } = terminal
    const connection = new ConsoleConnection(
      service,
      place,
      { cols, rows },
      {
        ...listener,
        onOpen: (pod, container) => {
          terminal.focus()
          element.scrollIntoView({ block: 'nearest' })
          listener.onOpen(pod, container)
        },
        onOutput: (data) => terminal.write(data),
        onEnd: (ended) => {
          terminal.options.disableStdin = true
          terminal.options.cursorBlink = false
          listener.onEnd(ended)
        },
      },
    )
    onConnection(connection)
    terminal.onData((text) => connection.type(text))
    terminal.onResize((size) => connection.resize({ cols: size.cols, rows: size.rows }))
    const sizes = new ResizeObserver(() => fit.fit())
    sizes.observe(element)
    const scheme = new MutationObserver(() => {
      terminal.options.theme = readTheme(element)
    })
    scheme.observe(document.documentElement, { attributeFilter: ['data-mantine-color-scheme'] })
    return () => {
      sizes.disconnect()
      scheme.disconnect()
      onConnection(null)
      connection.close()
      terminal.dispose()
      shown.current = null
    }
  }, [])
  return <div className="console-screen" ref={area} />
}
