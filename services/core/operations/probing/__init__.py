"""Asks a service what a client would ask: at the end of an operation, on request, and again while it fails.

A service whose last probe found no problem is never asked at rest.
"""
