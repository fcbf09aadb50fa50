"""Drift, and the playbooks that repair a service.

A revert writes the object once, then gives the fields back to Helm's field manager. It makes no revision and runs no
hook.
"""
