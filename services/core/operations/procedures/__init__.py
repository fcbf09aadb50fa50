"""The commands that a package declares, alone or as steps of scaling.

The rounds of scaling are planned once, from the running workloads, and stored in the operation. Cancelling stops the
waiting for a command, not the command.
"""
