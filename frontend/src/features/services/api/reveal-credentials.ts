/** The credentials, read live from the cluster; every call is audited. Never cached. */
import { api } from '../../../api/client'

export async function revealCredentials(service: string): Promise<Record<string, string>> {
  const answer = await api.post('/services/{id}/connect/reveal/', { path: { id: service } })
  return answer.credentials
}
