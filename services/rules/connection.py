"""Where a service answers and how to use it: endpoints, snippets, credential keys. No secret passes through here."""

from __future__ import annotations

import re
from base64 import b64decode
from collections.abc import Callable, Mapping, Sequence
from typing import Any

from anywhere.kubernetes.objects import is_condition_true
from anywhere.lib.addresses import host_in_url
from catalog.rules import config_files
from services.rules import gateways

Object = Mapping[str, Any]
NAMED = re.compile(r"\{(\w+)\}")
_HOST = re.compile(r"[a-z0-9]([a-z0-9.:-]*[a-z0-9])?", re.IGNORECASE)
_PATH = re.compile(r"/[\w.~/-]*", re.ASCII)
_WEB_PORTS = {"http": 80, "https": 443}


def expand(text: str, facts: Mapping[str, str]) -> str:
    """Return the text with {name} replaced by known facts; what is not known, and other braces, stay as they are."""
    return NAMED.sub(lambda found: facts.get(found[1], found[0]), text)


def endpoints(
    definition: Mapping[str, Any], objects: Sequence[Object], release: str, namespace: str, node: str = ""
) -> list[dict]:
    """Return [{name, host, port, scope, protocol}] of a service: as its package says, and from what is really there.

    Packages that declare nothing get every port of every Service. Load balancers, node ports (at `node`) and ingresses
    add addresses outside the cluster.
    """
    services = {o["metadata"]["name"]: o for o in objects if o.get("kind") == "Service"}
    found = _declared(definition, services, release, namespace) or _discovered(services, namespace)
    return found + _node_ports(services, node) + addresses(objects)


def addresses(objects: Sequence[Object]) -> list[dict]:
    """Return the endpoints that the cluster gives and may change: of load balancers, ingresses and routes."""
    balanced = {o["metadata"]["name"]: o for o in objects if o.get("kind") == "Service"}
    return _balancers(balanced) + _ingresses(objects) + _routes(objects)


def current(points: Sequence[Mapping[str, Any]], seen: Sequence[Mapping[str, Any]] | None) -> list[dict]:
    """Return the endpoints an operation has noted, with the addresses that are seen now in place of those it saw.

    `seen` is None before the first inventory.
    """
    if seen is None:
        return [dict(point) for point in points]
    return [dict(point) for point in points if not point.get("given")] + [dict(point) for point in seen]


def _host(service: str, namespace: str) -> str:
    return f"{service}.{namespace}.svc.cluster.local"


def _declared(
    definition: Mapping[str, Any], services: Mapping[str, Object], release: str, namespace: str
) -> list[dict]:
    found = []
    for entry in definition.get("endpoints") or []:
        name = expand(str(entry.get("service", "")), {"fullname": release, "release": release})
        if name in services or not services:
            found.append(
                {
                    "name": entry["name"],
                    "host": _host(name, namespace),
                    "port": int(entry["port"]),
                    "scope": entry.get("scope", "inside"),
                    "protocol": entry.get("protocol", "tcp"),
                    "service": name,
                }  # fmt: skip
            )
    return found


def _discovered(services: Mapping[str, Object], namespace: str) -> list[dict]:
    found = []
    for name, service in services.items():
        if (service.get("spec") or {}).get("clusterIP") == "None":
            continue
        for port in (service.get("spec") or {}).get("ports") or []:
            found.append(
                {
                    "name": port.get("name") or str(port["port"]),
                    "host": _host(name, namespace),
                    "port": int(port["port"]),
                    "scope": "inside",
                    "protocol": str(port.get("appProtocol") or "tcp").lower(),
                    "service": name,
                }  # fmt: skip
            )
    return found


def main_first(points: Sequence[Mapping[str, Any]], service: str, port: int, protocol: str) -> list[dict]:
    """Return endpoints that were found, the main one first and each with a name of its own."""
    rows = [dict(point) for point in points]
    for row in rows:
        is_main = row["service"] == service and row["port"] == port and row["scope"] == "inside"
        if is_main and row["protocol"] == "tcp" and protocol in _WEB_PORTS:
            row["protocol"] = protocol
        row["is_main"] = is_main
    rows.sort(key=lambda row: not row.pop("is_main"))
    seen: set[tuple[str, str]] = set()
    for row in rows:
        if (row["scope"], row["name"]) in seen:
            row["name"] = f"{row['service']}-{row['port']}"
        seen.add((row["scope"], row["name"]))
    return rows


def holder_of(place: Mapping[str, str]) -> tuple[str, str] | None:
    """Return kind and name of the object that has an entry of a login; None when the place is the text itself."""
    if "secret" in place:
        return "Secret", place["secret"]
    return ("ConfigMap", place["config_map"]) if "config_map" in place else None


def value_at(place: Mapping[str, str], read: Callable[[str, str], Object | None]) -> str | None:
    """Return what is at a place of a login; `read` gives the object of a kind and name. None when it is not there."""
    holder = holder_of(place)
    if holder is None:
        return place["value"]
    data = ((read(*holder) or {}).get("data") or {}).get(place["key"])
    if data is None:
        return None
    text = str(data) if holder[0] == "ConfigMap" else b64decode(data).decode(errors="replace")
    if "entry" in place:
        return config_files.entries(text).get(place["entry"])
    return text.split(",")[0] if place.get("part") == "first" else text


def _node_ports(services: Mapping[str, Object], node: str) -> list[dict]:
    found = []
    for name, service in services.items():
        spec = service.get("spec") or {}
        if spec.get("type") == "NodePort" and node:
            ports = [port for port in spec.get("ports") or [] if port.get("nodePort")]
            found += [_point(port, node, int(port["nodePort"]), name) for port in ports]
    return found


def _balancers(services: Mapping[str, Object]) -> list[dict]:
    found = []
    for name, service in services.items():
        spec = service.get("spec") or {}
        if spec.get("type") == "LoadBalancer":
            for host in _hosts(service):
                points = [_point(port, host, int(port["port"]), name) for port in spec.get("ports") or []]
                found += [{**point, "given": True} for point in points]
    return found


def _hosts(obj: Object) -> list[str]:
    """Return the addresses a load balancer or an ingress controller has given to an object."""
    given = ((obj.get("status") or {}).get("loadBalancer") or {}).get("ingress") or []
    return [str(host) for one in given if (host := one.get("hostname") or one.get("ip"))]


def _point(port: Mapping[str, Any], host: str, number: int, service: str) -> dict[str, Any]:
    name = port.get("name") or str(port["port"])
    return {"name": name, "host": host, "port": number, "scope": "outside", "protocol": "tcp", "service": service}


def uses_node_ports(objects: Sequence[Object]) -> bool:
    """Return whether an object answers on a port of every node."""
    return any(o.get("kind") == "Service" and (o.get("spec") or {}).get("type") == "NodePort" for o in objects)


def node_address(nodes: Sequence[Object]) -> str:
    """Return the address of the first ready node: the one it shows to the outside, else its own; empty without any."""
    for kind in ("ExternalIP", "ExternalDNS", "InternalIP"):
        for node in nodes:
            status = node.get("status") or {}
            for address in status.get("addresses") or []:
                if is_condition_true(node, "Ready") and address.get("type") == kind:
                    return str(address["address"])
    return ""


def _ingresses(objects: Sequence[Object]) -> list[dict]:
    found = []
    for obj in objects:
        if obj.get("kind") != "Ingress":
            continue
        spec = obj.get("spec") or {}
        secure = {host for entry in spec.get("tls") or [] for host in entry.get("hosts") or []}
        paths: dict[str, list[str]] = {}
        for rule in spec.get("rules") or []:
            for host in [rule["host"]] if rule.get("host") else _hosts(obj):
                paths.setdefault(host, []).extend(_ruled_paths(rule))
        for host, ruled in paths.items():
            scheme = "https" if host in secure else "http"
            found.append(
                {
                    "name": scheme,
                    "host": host,
                    "port": 443 if scheme == "https" else 80,
                    "scope": "outside",
                    "protocol": scheme,
                    "service": obj["metadata"]["name"],
                    "given": True,
                    "path": ruled[0] if len(ruled) == 1 else "/",
                    "leads_to": _hosts(obj),
                }  # fmt: skip
            )
    return found


def _routes(objects: Sequence[Object]) -> list[dict]:
    """Return the endpoints of HTTPRoutes; the Gateway that each names knows their scheme, port and addresses."""
    found = []
    for obj in objects:
        if obj.get("kind") != "HTTPRoute":
            continue
        led = gateways.parents(obj, str(obj["metadata"].get("namespace") or ""))
        ruled = gateways.paths(obj)
        for host in (obj.get("spec") or {}).get("hostnames") or []:
            found.append(
                {
                    "name": "http",
                    "host": str(host),
                    "port": 80,
                    "scope": "outside",
                    "protocol": "http",
                    "service": obj["metadata"]["name"],
                    "given": True,
                    "path": ruled[0] if len(ruled) == 1 else "/",
                    "gateway": led[0] if led else "",
                }  # fmt: skip
            )
    return found


def _ruled_paths(rule: Mapping[str, Any]) -> list[str]:
    """Return the paths that a rule of an Ingress leads on; one that may be a pattern counts as the root."""
    entries = (rule.get("http") or {}).get("paths") or []
    return [entry.get("path") or "/" if entry.get("pathType") in ("Prefix", "Exact") else "/" for entry in entries]


def url(point: Mapping[str, Any]) -> str:
    """Return the address that a browser opens from outside the cluster, "" for an endpoint that has none."""
    scheme, host, port = str(point.get("protocol")), str(point.get("host")), int(point.get("port") or 0)
    if point.get("scope") != "outside" or scheme not in _WEB_PORTS or not _HOST.fullmatch(host):
        return ""
    path = str(point.get("path") or "/")
    number = "" if port == _WEB_PORTS[scheme] else f":{port}"
    return f"{scheme}://{host_in_url(host)}{number}{path if _PATH.fullmatch(path) else '/'}"


def fact_name(key: str) -> str:
    """Return the word that stands for an entry of the binding in snippets: "read_host" for "read-host"."""
    return key.replace("-", "_")


def binding_secret(definition: Mapping[str, Any], release: str) -> str | None:
    """Return the name of the Secret with the credentials, or None when the package publishes none."""
    name = ((definition.get("binding") or {}).get("secret")) or ""
    return expand(name, {"fullname": release, "release": release}) or None


def snippets(
    entries: Sequence[Mapping[str, Any]], points: Sequence[Mapping[str, Any]], facts: Mapping[str, str]
) -> list[dict]:
    """Return [{id, title, language, text}] with hosts and ports filled in; passwords are read from a file by them."""
    first = points[0] if points else {}
    known = {
        "host": str(first.get("host", "")), "port": str(first.get("port", "")), "password_file": "./password", **facts,
    }  # fmt: skip
    return [
        {
            "id": entry["id"],
            "title": entry.get("title", entry["id"]),
            "language": entry.get("language", "text"),
            "text": expand(str(entry.get("text", "")), known),
        }  # fmt: skip
        for entry in entries
    ]


def port_forward(points: Sequence[Mapping[str, Any]], namespace: str) -> str:
    """Return the kubectl command that brings the first endpoint to one's own machine; empty when there is none."""
    inside = next((p for p in points if p.get("scope") == "inside" and p.get("service")), None)
    if inside is None:
        return ""
    return f"kubectl --namespace {namespace} port-forward service/{inside['service']} {inside['port']}:{inside['port']}"
