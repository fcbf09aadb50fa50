"""Versions that are offered in stages, and automatic updates.

`Version.is_staged` keeps a version from being offered to everybody, and `Service.staged` offers it to one service. An
update policy only allows the upgrade to a staged version; the rollout begins it.
"""
