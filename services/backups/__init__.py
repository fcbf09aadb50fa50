"""Backups of volumes by restic: storage, schedules, drills and restores.

Each job ends by listing its repository, and the portal reads that from the job's log instead of the storage. Backups
and drills are operations with a subject of their own, so they block no change of the service. A package with an archive
writes and restores it by itself; its base backups are asked for by a copy of the server's pod.
"""
