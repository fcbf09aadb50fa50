"""Requests that make services match their documents."""
