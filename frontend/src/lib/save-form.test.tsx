import { HttpResponse, http } from 'msw'
import { answer, problem, server } from '../test/server'
import { editTexts, saveForm, withSecrets } from './save-form'

const opened = { name: 'Chat', quiet_hours: null, last_error: '' }
const route = '/channels/{id}/'
const form = { path: { id: 'k1' }, opened, body: { name: 'Pager', quiet_hours: null } }

function portalHas(document: object) {
  server.use(http.get('*/api/v1/channels/k1/', () => HttpResponse.json(document, { headers: { ETag: 'W/"now"' } })))
  return answer('patch', 'channels/k1/', document)
}

test('a form is saved with the current ETag when only something outside of it has changed', async () => {
  const calls = portalHas({ ...opened, last_error: 'No route.' })
  await saveForm('patch', route, form)
  expect(calls.map((call) => [call.headers.get('If-Match'), call.body])).toEqual([['W/"now"', form.body]])
})

test('it is not sent when somebody has changed one of its fields', async () => {
  const calls = portalHas({ ...opened, quiet_hours: { from: '22:00', to: '07:00' } })
  await expect(saveForm('patch', route, form)).rejects.toMatchObject({
    code: 'request.changed_meanwhile',
    detail: editTexts.changed(['quiet_hours']),
  })
  expect(calls).toEqual([])
})

test('it is sent again when the answer to its own change was lost', async () => {
  const calls = portalHas({ ...opened, name: 'Pager' })
  await saveForm('patch', route, form)
  expect(calls).toHaveLength(1)
})

test('a conflict between comparing and saving also names the changed field', async () => {
  const calls = answer('patch', 'channels/k1/', problem('request.changed_meanwhile', editTexts.title, ''), 412)
  answer('get', 'channels/k1/', () => (calls.length > 0 ? { ...opened, name: 'Mail' } : opened))
  await expect(saveForm('patch', route, form)).rejects.toMatchObject({ detail: editTexts.changed(['name']) })
  expect(calls).toHaveLength(1)
})

test('a form with secrets is not sent when somebody has replaced them', async () => {
  const calls = portalHas({ ...opened, secrets_version: 'b' })
  const saved = saveForm('patch', route, withSecrets({ ...form, opened: { ...opened, secrets_version: 'a' } }))
  await expect(saved).rejects.toMatchObject({ detail: editTexts.changed(['secrets_version']) })
  expect(calls).toEqual([])
})
