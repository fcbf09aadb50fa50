"""Health of Service, Ingress and HTTPRoute: a missing address is reported, but is not unhealthy."""

from __future__ import annotations

from datetime import datetime

from anywhere.kubernetes.health.sentences import sentence
from anywhere.kubernetes.health.verdicts import DEGRADED, HEALTHY, PROGRESSING, Health
from anywhere.kubernetes.objects import Raw, elapsed, mappings_at, text_at
from anywhere.lib.times import parse_time

ADDRESS_GRACE_SECONDS = 180.0
REASONS = {  # Gateway API reasons, for controllers that give no message
    "NotAllowedByListeners": "The Gateway accepts no routes from this namespace.",
    "NoMatchingListenerHostname": "The Gateway does not serve this domain.",
    "NoMatchingParent": "The Gateway has no such listener.",
    "BackendNotFound": "The Service that the route points to does not exist.",
}


def service(obj: Raw, now: datetime | None = None) -> Health:
    """Return the health of a Service."""
    if text_at(obj, "spec", "type") != "LoadBalancer":
        return Health(HEALTHY)
    return _addressed(obj, now, "The cluster assigns no external address to this Service.")


def ingress(obj: Raw, now: datetime | None = None) -> Health:
    """Return the health of an Ingress."""
    return _addressed(obj, now, "The ingress class publishes no address in this cluster.")


def http_route(obj: Raw, now: datetime | None = None) -> Health:
    """Return the health of an HTTPRoute, from the conditions that its parent Gateways report."""
    conditions = [
        entry for parent in mappings_at(obj, "status", "parents") for entry in mappings_at(parent, "conditions")
    ]
    refused = next((one for one in conditions if one.get("status") == "False"), None)
    if refused is not None:
        code = "network.route_refused" if refused.get("type") == "Accepted" else "network.route_leads_nowhere"
        reason = text_at(refused, "reason")
        return Health(DEGRADED, code, sentence(text_at(refused, "message") or REASONS.get(reason, reason)))
    if any(one.get("type") == "Accepted" for one in conditions):
        return Health(HEALTHY)
    if elapsed(now, parse_time(text_at(obj, "metadata", "creationTimestamp"))) < ADDRESS_GRACE_SECONDS:
        return Health(PROGRESSING, "network.route_not_taken_yet", "Waiting for the Gateway to accept the route.")
    return Health(DEGRADED, "network.route_not_taken", "No Gateway has accepted the route.")


def _addressed(obj: Raw, now: datetime | None, none: str) -> Health:
    if mappings_at(obj, "status", "loadBalancer", "ingress"):
        return Health(HEALTHY)
    if elapsed(now, parse_time(text_at(obj, "metadata", "creationTimestamp"))) < ADDRESS_GRACE_SECONDS:
        return Health(PROGRESSING, "network.no_address_yet", "Waiting for an external address.")
    return Health(HEALTHY, "network.no_address", none)
