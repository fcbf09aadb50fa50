"""Third-party chart repositories: reading, verifying and importing them into the catalogue."""
