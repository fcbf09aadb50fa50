"""Imports: a database that runs elsewhere, or its dump file, is brought into an empty service.

The portal knows the engine only through the verbs of the package's `import` command. Each verb is a Job in the
service's namespace, so the data of a running source never passes through the portal. Each may be killed and run again,
and one that fails is followed by the verb that cleans up after it.
"""
