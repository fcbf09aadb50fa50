"""Requests about all services of an environment."""
