"""The backups of a lost portal: from the bucket and the recovery key, its services return as uninstalled ones."""
