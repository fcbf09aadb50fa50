"""The watcher: one asyncio process that watches every cluster and writes only changes to the database.

It always watches the kinds marked `watched` in `anywhere.kubernetes.kinds`, and Helm's records. It adds another kind
with a health rule, or a custom resource, once a release has such an object. ConfigMaps and other Secrets are not
watched.

For a package with a `role` it also follows who leads and whether enough members serve (`members`), and the heartbeats
of the nodes. What no object shows it asks the pods, but only after a change (`questions`).
"""
