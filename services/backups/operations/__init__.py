"""What workers do for backups."""
