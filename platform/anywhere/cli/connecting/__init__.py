"""Commands that connect a person to a service."""
