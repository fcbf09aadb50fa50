"""What is read from a model server on request: a version's distributions, and a request to try."""

from __future__ import annotations

import json
from collections.abc import Mapping
from datetime import datetime
from typing import Any

from anywhere.accounts import access
from anywhere.accounts.models import User
from anywhere.clusters.connection import access_of
from anywhere.clusters.gateways import open_cluster
from anywhere.lib.errors import AppError
from services.approvals import credentials
from services.core.models import Service
from services.core.operations.procedures.pods import CommandTarget
from services.core.operations.release import ownership
from services.core.selectors.effective_values import last_working_values, merged_values
from services.model_releases import errors, selectors
from services.model_releases.operations.measurements import VersionMeter
from services.model_releases.rules import traffic

NO_REFERENCE = "This version reports no distributions. They need an MLflow model with an input example of 500 rows."
NO_HISTORY = "The monitoring has no distributions of this version from the time when it was stopped."
EXAMPLE_BYTES, EXAMPLE_SECONDS = 30_000, 5


def example_request(service: Service, user: User) -> Any:
    """Return the value `example`, else a request that the version with the most traffic has made from its own example.

    That may be a row of training data. So it is for those who may see the credentials, and the portal never stores it.
    """
    if not selectors.is_offered(service):
        return None
    if given := merged_values(service).get("example"):
        return given
    declared = service.version.definition["promotion"].get("example")
    weights = traffic.weights_of(last_working_values(service).get("models") or [])
    if not (declared and weights and service.cluster.reachable) or service.cluster.is_practice:
        return None
    if not access.may(user, service.organization_id, "reveal") or not credentials.is_allowed(service, user):
        return None
    live = max(weights, key=weights.__getitem__)
    workload = declared["workload"].replace("$release", service.name).replace("$version", live)
    try:
        with open_cluster(access_of(service.cluster)) as gateways:
            ownership.check_owner(gateways.helm, service)
            target = CommandTarget(gateways.kubernetes, service.namespace, workload)
            text = b""
            for pod in target.ready()[:1]:  # as a stream, since masking would change the row
                for part in target.stream(pod, declared["command"], EXAMPLE_SECONDS):
                    if len(text := text + part) > EXAMPLE_BYTES:
                        return None
        return json.loads(text)
    except AppError, ValueError, RecursionError:
        return None


def distributions(service: Service, version: str, now: datetime) -> dict[str, Any]:
    """Return {version, features, problem} of a version; by default of the one with the most traffic.

    Of a version that the gate has stopped, they are those of that moment.
    """
    entries = selectors.entries_of(service) if selectors.is_offered(service) else []
    names = [entry["version"] for entry in sorted(entries, key=lambda entry: -entry["weight"])]
    if stopped := selectors.stopped_version(service, version):
        names, version, now = [stopped.name], stopped.name, stopped.since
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
    problem = "" if features else NO_HISTORY if stopped else NO_REFERENCE
    return {"version": version, "features": features, "problem": problem}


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
