"""What workers do for builds."""
