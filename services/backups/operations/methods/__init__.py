"""The ways to back a service up. Each module is a `protocol.BackupMethod`, with the steps of its restore."""
