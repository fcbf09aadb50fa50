"""Moves of services to another cluster. A move is a parent operation and has no table.

A service that can have a standby moves by its promotion. Any other is suspended, and installed on the target with
copies of its volumes and Secrets, as when an uninstall is undone. So a package needs to declare nothing.
"""
