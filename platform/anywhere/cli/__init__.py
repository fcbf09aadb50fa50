"""The `anywhere` command: the browser app's features from a shell. Needs only the REST API."""
