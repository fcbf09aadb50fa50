"""The distributions of a version's inputs and predictions, beside those of its training."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import datetime
from typing import Any

from anywhere.clusters.connection import access_of
from anywhere.clusters.gateways import open_cluster
from services.core.models import Service
from services.promotions import errors, selectors
from services.promotions.operations.measurements import VersionMeter

NO_REFERENCE = "This version reports no distributions. They need an MLflow model with an input example of 500 rows."


def distributions(service: Service, version: str, now: datetime) -> dict[str, Any]:
    """Return {version, features, problem} of a running version; by default of the one with the most traffic."""
    entries = selectors.entries_of(service) if selectors.is_offered(service) else []
    names = [entry["version"] for entry in sorted(entries, key=lambda entry: -entry["weight"])]
    if version and version not in names:
        raise errors.ModelVersionNotFound(f"{service.name} runs these versions: {', '.join(names) or 'none'}.")
    if not names or service.cluster.is_practice:
        problem = "A practice cluster runs no real model." if names else "No version is running."
        return {"version": version, "features": [], "problem": problem}
    version = version or names[0]
    try:
        with open_cluster(access_of(service.cluster)) as gateways:
            features = _features(VersionMeter(gateways.kubernetes, service, [version], now))
    except errors.NotMeasured as error:
        return {"version": version, "features": [], "problem": error.detail}
    return {"version": version, "features": features, "problem": "" if features else NO_REFERENCE}


def _features(meter: VersionMeter) -> list[dict[str, Any]]:
    """Return the features, those that have drifted first."""
    current = {(_feature(labels), labels.get("bin")): share for labels, share in meter.read("current")}
    scores = {_feature(labels): score for labels, score in meter.read("score")}
    drifting = {_feature(labels) for labels, _ in meter.read("drifting")}
    bins: dict[tuple[str, str], list[dict[str, Any]]] = {}
    for labels, share in sorted(meter.read("training"), key=lambda sample: sample[0].get("bin", "")):
        feature = _feature(labels)
        row = {
            "range": labels.get("range", ""),
            "training": share,
            "current": current.get((feature, labels.get("bin"))),
        }
        bins.setdefault(feature, []).append(row)
    return [
        {"kind": key[0], "name": key[1], "psi": scores.get(key), "has_drifted": key in drifting, "bins": bins[key]}
        for key in sorted(bins, key=lambda key: (key not in drifting, key))
    ]


def _feature(labels: Mapping[str, str]) -> tuple[str, str]:
    return labels.get("kind", ""), labels.get("feature", "")
