"""Standbys: services that follow another through its archive or a mirror, and their promotion.

A standby is a restore with the value that the package names in `standby.enabled`; one with a mirror restores nothing.
The portal knows the server only through the verbs of the package's command. The fence of a promotion is on the source's
volumes, so the source's suspension and the standby's change can run side by side. A sweep finishes what an unreachable
cluster has left undone.
"""
