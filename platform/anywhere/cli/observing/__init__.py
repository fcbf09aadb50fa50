"""Commands that show what services do: logs, metrics, alerts and operations."""
