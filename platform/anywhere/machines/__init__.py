"""How programs sign in: service accounts, CI jobs and the command line."""
