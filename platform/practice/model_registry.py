"""A simulated model registry: each model has one version, whose metrics and files are made up."""

from __future__ import annotations

import hashlib
import json
from collections.abc import Sequence
from typing import Any

SCRIPT = "/etc/anywhere/registry.py"
METRICS = {"rmse": 0.87, "mae": 0.67, "accuracy": 0.93}


def answer(command: Sequence[str]) -> str | None:
    """Return what the registry's script would print; None for any other command."""
    words = list(command[command.index(SCRIPT) + 1 :]) if SCRIPT in command else []
    if len(words) < 3:
        return None
    verb, model, number = words[:3]
    found: dict[str, Any] = {}
    if verb == "next" and number == "0":  # none has been seen yet
        found = {"number": 1, "registered": 1, "metrics": METRICS}
    elif verb == "freeze":
        digest = hashlib.sha256(f"{model} {number}".encode()).hexdigest()
        found = {"digest": digest, "uri": f"s3://simulated/{digest}/", "python": "3.13", "requirements": "scikit-learn"}
    return json.dumps(found) + "\n"
