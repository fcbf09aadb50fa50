"""Proves that packages work on a cluster, with scratch services that take the same operations as any other.

The scratch namespace is always the same and stays, because the portal's account may not delete namespaces.
"""
