"""Backups of volumes by restic: storage, schedules, drills and restores."""
