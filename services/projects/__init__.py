"""Projects and their environments.

An environment is a place, a cluster and a namespace, with a name. No service points at it: its services are those in
that place, and those that they are bound to in other namespaces. So every way to install a service also adds it to an
environment, and deleting a project changes no service.
"""
