"""Applies a publisher's corrections to a service's binding, also for services installed before the correction."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from anywhere.clusters.rules.facts import DEFAULT_DOMAIN
from catalog.rules.reach import names


def corrected(
    binding: Mapping[str, Any], connect: Mapping[str, Any], release: str, namespace: str, chart: str
) -> dict[str, Any]:
    """Return the binding with the publisher's address first and the publisher's login in place of the stored one."""
    found = dict(binding)
    access = dict(binding.get("access") or {})
    if address := connect.get("address"):
        points = binding.get("endpoints") or []
        main = _main(points, address, names(address["service"], release, chart), namespace)
        others = [point for point in points if not _is_same(point, main)]
        found["endpoints"] = [main, *others]
        access |= {"service": main["service"], "port": main["port"], "type": main["protocol"]}
    if "login" in connect:
        login = connect["login"]
        found["keys"] = list(login)
        known = binding.get("facts") or {} if binding.get("login") == login else {}  # read with a different login
        found["facts"] = {**known, **{name: place["value"] for name, place in login.items() if "value" in place}}
        access |= {"login": login}
    if binding.get("access") or "login" in connect:
        found["access"] = {"service": "", "port": 0, "type": "", "login": {}, **access}
    found["is_corrected"] = bool(connect)
    return found


def _main(
    points: Sequence[Mapping[str, Any]], address: Mapping[str, Any], services: Sequence[str], namespace: str
) -> dict[str, Any]:
    """Return the in-cluster endpoint that the publisher names, based on the stored endpoint if there is one."""
    there = {point["service"]: point for point in points if point["scope"] == "inside"}
    service = next((name for name in services if name in there), services[0])
    port, protocol = address["port"], address.get("protocol") or "tcp"
    same = next((p for p in points if _is_same(p, {"scope": "inside", "service": service, "port": port})), None)
    domain = next((point["host"].partition(f".{namespace}.svc.")[2] for point in there.values()), "")
    host = f"{service}.{namespace}.svc.{domain or DEFAULT_DOMAIN}"
    new = {"name": str(port), "host": host, "port": port, "scope": "inside", "service": service}
    return {**(same or new), "protocol": protocol}


def _is_same(point: Mapping[str, Any], other: Mapping[str, Any]) -> bool:
    return all(point[key] == other[key] for key in ("scope", "service", "port"))
