"""What workers do for an environment."""
