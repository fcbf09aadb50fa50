/** The credentials, read live from the cluster; every call is audited. Never cached. */
import { api } from '../../../api/client'

/** Without a user, those of the main one. */
export async function revealCredentials(service: string, user = ''): Promise<Record<string, string>> {
  const answer = await api.post('/services/{id}/connect/reveal/', {
    path: { id: service },
    body: { user, database: '' },
  })
  return answer.credentials
}
