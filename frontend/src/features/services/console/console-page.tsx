/** A service's consoles: authenticated clients such as psql, a shell in any container, and one-off commands. */
import './console.css'
import { useLocalStorage } from '@mantine/hooks'
import { useQuery } from '@tanstack/react-query'
import { useNavigate, useSearch } from '@tanstack/react-router'
import { type ReactElement, useId, useRef, useState } from 'react'
import type { Consoles } from '../../../api/types'
import { Button } from '../../../components/button'
import { NeedsRealCluster } from '../../../components/needs-real-cluster'
import { QueryView, SkeletonCard } from '../../../components/states'
import { consolesQuery } from '../api/get-consoles'
import { useService } from '../use-service'
import type { ConsoleConnection, ConsolePlace } from './connection'
import type { ConsoleTarget } from './rules/target'
import { type ConsoleEnd, consoleTexts, endTexts } from './rules/texts'
import { Terminal } from './terminal'

interface Choice {
  id: string
  label: string
}

function Select(props: {
  label: string
  value: string
  choices: Choice[]
  disabled: boolean
  onChange: (id: string) => void
}): ReactElement {
  const id = useId()
  return (
    <div className="field">
      <label htmlFor={id}>{props.label}</label>
      <select
        className="in"
        id={id}
        value={props.value}
        disabled={props.disabled}
        onChange={(event) => props.onChange(event.target.value)}
      >
        {props.choices.map((choice) => (
          <option key={choice.id} value={choice.id}>
            {choice.label}
          </option>
        ))}
      </select>
    </div>
  )
}

const oneOff: Consoles['results'][number] = {
  name: 'one-off',
  title: 'One-off command',
  summary:
    'It runs in a new pod with the image, variables and bindings of the app, also when the app cannot start. ' +
    'The pod has no volume, and ends with the command.',
  places: [],
}

/** The selection from the URL; defaults to the first console and the first running container, else to a new pod. */
function useChoice(consoles: Consoles) {
  const search = useSearch({ from: '/app/o/$org/services/$id/console' })
  const navigate = useNavigate()
  const offered = consoles.one_off ? [...consoles.results, oneOff] : consoles.results
  const [isDown] = useState(() => !consoles.results.some((one) => one.places.some(({ running }) => running)))
  const chosen =
    offered.find((one) => one.name === search.console) ?? (isDown && consoles.one_off ? oneOff : offered[0])
  const places = chosen?.places ?? []
  const place =
    places.find((one) => one.pod === search.pod && one.container === (search.container ?? one.container)) ??
    places.find((one) => one.running) ??
    places[0]
  const choose = (change: ConsoleTarget) => void navigate({ to: '.', search: change, replace: true })
  return { offered, chosen, places, place, choose }
}

type State =
  { is: 'closed' } | { is: 'connecting' } | { is: 'open'; where: string } | { is: 'ended'; ended: ConsoleEnd }

function Console({ service, consoles }: { service: string; consoles: Consoles }): ReactElement {
  const { offered, chosen, places, place, choose } = useChoice(consoles)
  const isOneOff = chosen === oneOff
  const [command, setCommand] = useState('')
  const commandId = useId()
  const [state, setState] = useState<State>({ is: 'closed' })
  const [closing, setClosing] = useState<{ seconds: number; why: string } | null>(null)
  const [started, setStarted] = useState<{ number: number; place: ConsolePlace }>()
  const [forReader, setForReader] = useLocalStorage({ key: 'awConsoleReader', defaultValue: false })
  const connection = useRef<ConsoleConnection | null>(null)
  const isOpen = state.is === 'connecting' || state.is === 'open'
  const open = () => {
    setClosing(null)
    setState({ is: 'connecting' })
    setStarted({
      number: (started?.number ?? 0) + 1,
      place: isOneOff
        ? { command: command.trim() ? ['sh', '-c', command] : [] }
        : { console: chosen?.name, pod: place?.pod, container: place?.container },
    })
  }
  const [title, detail] = state.is === 'ended' ? endTexts(state.ended) : ['', '']
  return (
    <section className={`card console${isOpen ? ' is-open' : ''}`} aria-label="Console">
      <div className="pad row console-choice">
        <Select
          label="Console"
          value={chosen?.name ?? ''}
          choices={offered.map((one) => ({ id: one.name, label: one.title }))}
          disabled={isOpen}
          onChange={(name) => choose({ console: name })}
        />
        {isOneOff ? (
          <div className="field console-command">
            <label htmlFor={commandId}>Command</label>
            <input
              className="in mono"
              id={commandId}
              placeholder="Empty: a shell"
              autoComplete="off"
              autoCapitalize="off"
              spellCheck={false}
              disabled={isOpen}
              value={command}
              onChange={(event) => setCommand(event.target.value)}
              onKeyDown={(event) => event.key === 'Enter' && open()}
            />
          </div>
        ) : (
          <Select
            label="Container"
            value={place ? `${place.pod}/${place.container}` : ''}
            choices={places.map((one) => ({
              id: `${one.pod}/${one.container}`,
              label: `${one.pod} / ${one.container}${one.running ? '' : ' (not running)'}`,
            }))}
            disabled={isOpen || places.length === 0}
            onChange={(id) => {
              const [pod, container] = id.split('/')
              choose({ console: chosen?.name, pod, container })
            }}
          />
        )}
        {isOpen ? (
          <Button onClick={() => connection.current?.close()}>Close</Button>
        ) : (
          <Button variant="main" disabled={!isOneOff && !place?.running} onClick={open}>
            {isOneOff ? 'Run' : state.is === 'ended' ? 'Connect again' : 'Open'}
          </Button>
        )}
      </div>
      <p className="pad small dim console-line" role="status">
        {state.is === 'connecting' && (isOneOff ? 'Starting its pod' : 'Connecting')}
        {state.is === 'open' && consoleTexts.connected(state.where)}
        {!isOpen && (place || isOneOff ? chosen?.summary : 'The service has no pod for this console.')}
        {!isOpen && place && !place.running && ` ${consoleTexts.notRunning}`}
      </p>
      <label className="pad small console-line row">
        <input type="checkbox" checked={forReader} onChange={(event) => setForReader(event.target.checked)} />
        Read output to a screen reader
      </label>
      {closing && isOpen && (
        <div className="note v-degraded" role="alert">
          <p className="grow">This console closes in {closing.seconds} seconds.</p>
          {closing.why === 'idle' && (
            <Button small onClick={() => connection.current?.stay()}>
              Keep it open
            </Button>
          )}
        </div>
      )}
      {state.is === 'ended' && (
        <div className={`note v-${state.ended.problem ? 'failed' : 'suspended'}`} role="alert">
          <div className="grow">
            <p>
              <b>{title}</b>
            </p>
            {detail && <p className="dim break">{detail}</p>}
          </div>
        </div>
      )}
      {started && (
        <Terminal
          key={started.number}
          service={service}
          place={started.place}
          listener={{
            onOpen: (pod, container) => setState({ is: 'open', where: `${pod} / ${container}` }),
            onClosing: (seconds, why) => setClosing(seconds > 0 ? { seconds, why } : null),
            onEnd: (ended) => setState({ is: 'ended', ended }),
          }}
          forReader={forReader}
          onConnection={(made) => {
            connection.current = made
          }}
        />
      )}
    </section>
  )
}

export function ConsolePage(): ReactElement {
  const { service } = useService()
  const { id } = service
  const query = useQuery(consolesQuery(id))
  return (
    <QueryView query={query} what="consoles" skeleton={<SkeletonCard lines={8} />}>
      {(consoles) =>
        consoles.refusal ? (
          <section className="note v-suspended">
            <div>
              <p>
                <b>You may not open consoles of this service</b>
              </p>
              <p className="dim">{consoles.refusal}</p>
            </div>
          </section>
        ) : (
          <>
            {service.cluster.is_practice && (
              <NeedsRealCluster className="note">
                On a practice cluster the console is simulated, and runs no commands.
              </NeedsRealCluster>
            )}
            <Console key={id} service={id} consoles={consoles} />
          </>
        )
      }
    </QueryView>
  )
}
