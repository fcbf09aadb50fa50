"""The REST API of the sample project."""
