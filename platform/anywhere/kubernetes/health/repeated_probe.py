"""A chart repeats its probe as a liveness probe that restarts nothing, so only an Event tells of a failure."""

from __future__ import annotations

from anywhere.kubernetes.objects import Raw, text_at

WORDS = "The probe as a client fails"  # as `common.repeatedProbe` prints them


def is_repeated_probe_failure(event: Raw) -> bool:
    """Return whether an event reports a failure of the repeated probe. It says nothing about the pod itself."""
    return text_at(event, "reason") == "Unhealthy" and WORDS in (text_at(event, "message") or text_at(event, "note"))
