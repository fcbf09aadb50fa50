/** A service's consoles: authenticated clients such as psql, and a shell in any container. */
import './console.css'
import { useLocalStorage } from '@mantine/hooks'
import { useQuery } from '@tanstack/react-query'
import { useNavigate, useParams, useSearch } from '@tanstack/react-router'
import { type ReactElement, useId, useRef, useState } from 'react'
import type { Consoles } from '../../../api/types'
import { Button } from '../../../components/button'
import { QueryView, SkeletonCard } from '../../../components/states'
import { consolesQuery } from '../api/get-consoles'
import type { ConsoleConnection } from './connection'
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

/** The selection from the URL; defaults to the first console and the first running container. */
function useChoice(consoles: Consoles) {
  const search = useSearch({ from: '/app/o/$org/services/$id/console' })
  const navigate = useNavigate()
  const chosen = consoles.results.find((one) => one.name === search.console) ?? consoles.results[0]
  const places = chosen?.places ?? []
  const place =
    places.find((one) => one.pod === search.pod && one.container === (search.container ?? one.container)) ??
    places.find((one) => one.running) ??
    places[0]
  const choose = (change: ConsoleTarget) => void navigate({ to: '.', search: change, replace: true })
  return { chosen, places, place, choose }
}

type State =
  { is: 'closed' } | { is: 'connecting' } | { is: 'open'; where: string } | { is: 'ended'; ended: ConsoleEnd }

function Console({ service, consoles }: { service: string; consoles: Consoles }): ReactElement {
  const { chosen, places, place, choose } = useChoice(consoles)
  const [state, setState] = useState<State>({ is: 'closed' })
  const [closing, setClosing] = useState<{ seconds: number; why: string } | null>(null)
  const [number, setNumber] = useState(0)
  const [forReader, setForReader] = useLocalStorage({ key: 'awConsoleReader', defaultValue: false })
  const connection = useRef<ConsoleConnection | null>(null)
  const isOpen = state.is === 'connecting' || state.is === 'open'
  const open = () => {
    setClosing(null)
    setState({ is: 'connecting' })
    setNumber(number + 1)
  }
  const [title, detail] = state.is === 'ended' ? endTexts(state.ended) : ['', '']
  return (
    <section className={`card console${isOpen ? ' is-open' : ''}`} aria-label="Console">
      <div className="pad row console-choice">
        <Select
          label="Console"
          value={chosen?.name ?? ''}
          choices={consoles.results.map((one) => ({ id: one.name, label: one.title }))}
          disabled={isOpen}
          onChange={(name) => choose({ console: name })}
        />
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
        {isOpen ? (
          <Button onClick={() => connection.current?.close()}>Close</Button>
        ) : (
          <Button variant="main" disabled={!place?.running} onClick={open}>
            {state.is === 'ended' ? 'Connect again' : 'Open'}
          </Button>
        )}
      </div>
      <p className="pad small dim console-line" role="status">
        {state.is === 'connecting' && 'Connecting'}
        {state.is === 'open' && consoleTexts.connected(state.where)}
        {!isOpen && (place ? chosen?.summary : 'The service has no pod for this console.')}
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
      {number > 0 && chosen && place && (
        <Terminal
          key={number}
          service={service}
          place={{ console: chosen.name, pod: place.pod, container: place.container }}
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
  const { id } = useParams({ from: '/app/o/$org/services/$id/console' })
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
          <Console key={id} service={id} consoles={consoles} />
        )
      }
    </QueryView>
  )
}
