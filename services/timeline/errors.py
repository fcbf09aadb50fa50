"""Errors of the timeline."""

from __future__ import annotations

from anywhere.kubernetes.errors import TimedOut


def pods_not_listed() -> TimedOut:
    """Return the error of a cluster that did not list the pods in time."""
    return TimedOut("The cluster did not list the pods in time.")
