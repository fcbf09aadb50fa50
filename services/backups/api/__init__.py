"""The REST API of backups."""
