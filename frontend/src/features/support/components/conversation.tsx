/** The messages of a support request, and a field to write the next one. */
import type { UseMutationResult } from '@tanstack/react-query'
import { type FormEvent, type ReactElement, useId, useState } from 'react'
import { asProblem } from '../../../api/client'
import type { SupportRequest } from '../../../api/types'
import { Button } from '../../../components/button'
import { TimeAgo } from '../../../components/time'

export function Conversation({
  request,
  send,
}: {
  request: SupportRequest
  send: UseMutationResult<unknown, Error, string>
}): ReactElement {
  const id = useId()
  const [text, setText] = useState('')
  const submit = (event: FormEvent<HTMLFormElement>) => {
    event.preventDefault()
    if (text.trim()) send.mutate(text.trim(), { onSuccess: () => setText('') })
  }
  return (
    <div className="stack">
      <ul className="bound" aria-label="Messages">
        {request.messages.map((message) => (
          <li key={message.at}>
            <span className="small dim">
              {message.by} {message.is_from_provider && '(provider) '}· <TimeAgo at={message.at} />
            </span>
            <p className="break" style={{ whiteSpace: 'pre-wrap' }}>
              {message.text}
            </p>
          </li>
        ))}
      </ul>
      {request.is_open && (
        <form className="stack" onSubmit={submit}>
          <div className={`field${send.error ? ' err' : ''}`}>
            <label htmlFor={id}>Message</label>
            <textarea
              className="in"
              id={id}
              rows={2}
              maxLength={4000}
              value={text}
              aria-describedby={`${id}-help`}
              onChange={(event) => setText(event.target.value)}
            />
            <span className="help" id={`${id}-help`}>
              {send.error ? asProblem(send.error).detail : ''}
            </span>
          </div>
          <div className="row end">
            <Button small type="submit" busy={send.isPending}>
              Send
            </Button>
          </div>
        </form>
      )}
    </div>
  )
}
