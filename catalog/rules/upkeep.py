"""Reads and checks `upkeep` of a procedure: when the portal runs it unasked."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from datetime import datetime, timedelta
from typing import Any

from cronsim import CronSim, CronSimError

from catalog.rules.values import find, holds

DURATION = re.compile(r"([0-9]{1,9})(ms|s|m|h|d)")
UNITS = {"ms": "milliseconds", "s": "seconds", "m": "minutes", "h": "hours", "d": "days"}
Procedure = Mapping[str, Any]  # an entry of the package's `procedures`


def declared(definition: Mapping[str, Any]) -> dict[str, Procedure]:
    """Return the procedures that have `upkeep`, by name."""
    return {procedure["name"]: procedure for procedure in definition.get("procedures") or [] if "upkeep" in procedure}


def is_needed(procedure: Procedure, values: Mapping[str, Any]) -> bool:
    """Return whether a service with these values has the procedure, and needs it regularly."""
    return holds({"when": procedure.get("showIf")}, values) and holds(procedure["upkeep"], values)


def tolerated_absence(procedure: Procedure, values: Mapping[str, Any]) -> timedelta | None:
    """Return how long a pod may be away before the procedure has to run; None for any time."""
    for entry in procedure["upkeep"].get("afterAbsence", ()):
        chosen = find(values, entry["path"]) if "path" in entry else None
        duration = DURATION.fullmatch(str(chosen)) or DURATION.fullmatch(entry["longerThan"])
        if duration and holds(entry, values):
            return timedelta(**{UNITS[duration[2]]: int(duration[1])})
    return None


def problems(definition: Mapping[str, Any]) -> Iterator[str]:
    """Yield why a procedure cannot run as its `upkeep` says."""
    for name, procedure in declared(definition).items():
        if "danger" in procedure:
            yield f"The procedure {name} has `danger`, which needs confirmation, so it cannot have `upkeep`."
        if sum(other["name"] == name for other in definition["procedures"]) > 1:
            yield f"The procedure {name} has `upkeep`, so no other can have its name."
        if not _is_schedule(procedure["upkeep"]["schedule"]):
            yield f"The `upkeep` of {name} needs a cron expression of five fields that runs at most hourly."


def _is_schedule(expression: str) -> bool:
    fields = expression.split()
    try:
        return len(fields) == 5 and fields[0].isdecimal() and any(CronSim(expression, datetime.min))
    except CronSimError, ValueError:
        return False
