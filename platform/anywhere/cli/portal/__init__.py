"""Commands that run and administer the portal itself."""
