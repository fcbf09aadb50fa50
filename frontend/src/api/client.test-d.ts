/** Never run: `tsc` fails if it accepts one of these calls. */
import { api } from './client'

const path = { id: 's1' }

// @ts-expect-error an unknown route
await api.get('/service/{id}/', { path })
// @ts-expect-error a method that the route lacks
await api.delete('/services/{id}/', { path })
// @ts-expect-error a missing path parameter
await api.get('/services/{id}/', {})
// @ts-expect-error an unknown query parameter
await api.get('/services/{id}/history/', { path, query: { page: 2 } })
// @ts-expect-error a missing body
await api.post('/services/{id}/scale/', { path })
// @ts-expect-error a field of the wrong type
await api.post('/services/{id}/scale/', { path, body: { replicas: '3' } })
// @ts-expect-error an edit without the version that it is based on
await api.patch('/services/{id}/', { path, body: { plan: 'small' } })
// @ts-expect-error a field that the response lacks
void (await api.get('/services/{id}/', { path })).title
