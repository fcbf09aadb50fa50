"""What is checked before anything changes: preflight, plan and permissions."""
