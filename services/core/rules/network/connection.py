"""How to connect to a service: endpoints, snippets, credential keys. No secret passes through here."""

from __future__ import annotations

import json
import re
import shlex
from base64 import b64decode
from collections.abc import Callable, Mapping, Sequence
from pprint import pformat
from typing import Any

from anywhere.clusters.rules.facts import DEFAULT_DOMAIN
from anywhere.kubernetes.objects import is_condition_true
from anywhere.lib.addresses import host_in_url
from catalog.rules import config_files
from catalog.rules.values import find
from services.core.rules.network import gateways

Object = Mapping[str, Any]
NAMED = re.compile(r"\{(\w+)\}")
EXAMPLE = "{example}"
_HOST = re.compile(r"[a-z0-9]([a-z0-9.:-]*[a-z0-9])?", re.IGNORECASE)
_PATH = re.compile(r"/[\w.~/-]*", re.ASCII)
_WEB_PORTS = {"http": 80, "https": 443}


def expand(text: str, facts: Mapping[str, str]) -> str:
    """Return the text with each {name} replaced from `facts`; unknown names and other braces are left unchanged."""
    return NAMED.sub(lambda found: facts.get(found[1], found[0]), text)


def endpoints(
    definition: Mapping[str, Any],
    objects: Sequence[Object],
    release: str,
    namespace: str,
    node: str = "",
    domain: str = DEFAULT_DOMAIN,
) -> list[dict]:
    """Return a service's [{name, host, port, scope, protocol}], from its package and from its actual objects.

    Packages that declare nothing get every port of every Service. Load balancers, node ports (at `node`) and ingresses
    add addresses outside the cluster.
    """
    services = {o["metadata"]["name"]: o for o in objects if o.get("kind") == "Service"}
    suffix = f"{namespace}.svc.{domain}"
    found = _declared(definition, services, release, suffix) or _discovered(services, suffix)
    return found + _node_ports(services, node) + addresses(objects)


def addresses(objects: Sequence[Object]) -> list[dict]:
    """Return the endpoints that the cluster assigns and may change: those of load balancers, Ingresses and routes."""
    balanced = {o["metadata"]["name"]: o for o in objects if o.get("kind") == "Service"}
    return _balancers(balanced) + _ingresses(objects) + _routes(objects)


def current(points: Sequence[Mapping[str, Any]], seen: Sequence[Mapping[str, Any]] | None) -> list[dict]:
    """Return the endpoints an operation recorded, with cluster-assigned addresses replaced by the current ones.

    `seen` is None before the first inventory.
    """
    if seen is None:
        return [dict(point) for point in points]
    return [dict(point) for point in points if not point.get("given")] + [dict(point) for point in seen]


def _declared(definition: Mapping[str, Any], services: Mapping[str, Object], release: str, suffix: str) -> list[dict]:
    found = []
    for entry in definition.get("endpoints") or []:
        name = expand(str(entry.get("service", "")), {"fullname": release, "release": release})
        if name in services or not services:
            found.append(
                {
                    "name": entry["name"],
                    "host": f"{name}.{suffix}",
                    "port": int(entry["port"]),
                    "scope": entry.get("scope", "inside"),
                    "protocol": entry.get("protocol", "tcp"),
                    "service": name,
                }  # fmt: skip
            )
    return found


def _discovered(services: Mapping[str, Object], suffix: str) -> list[dict]:
    found = []
    for name, service in services.items():
        if (service.get("spec") or {}).get("clusterIP") == "None":
            continue
        for port in (service.get("spec") or {}).get("ports") or []:
            found.append(
                {
                    "name": port.get("name") or str(port["port"]),
                    "host": f"{name}.{suffix}",
                    "port": int(port["port"]),
                    "scope": "inside",
                    "protocol": str(port.get("appProtocol") or "tcp").lower(),
                    "service": name,
                }  # fmt: skip
            )
    return found


def main_first(points: Sequence[Mapping[str, Any]], service: str, port: int, protocol: str) -> list[dict]:
    """Return the discovered endpoints, the main one first and each with a unique name."""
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
    """Return the kind and name of the object that stores a login entry; None when the entry is a literal value."""
    if "secret" in place:
        return "Secret", place["secret"]
    return ("ConfigMap", place["config_map"]) if "config_map" in place else None


def value_at(place: Mapping[str, str], read: Callable[[str, str], Object | None]) -> str | None:
    """Return the value of a login entry, None when it is missing; `read` fetches an object by kind and name."""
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
            found += [_endpoint(port, node, int(port["nodePort"]), name) for port in ports]
    return found


def _balancers(services: Mapping[str, Object]) -> list[dict]:
    found = []
    for name, service in services.items():
        spec = service.get("spec") or {}
        if spec.get("type") == "LoadBalancer":
            for host in _hosts(service):
                points = [_endpoint(port, host, int(port["port"]), name) for port in spec.get("ports") or []]
                found += [{**point, "given": True} for point in points]
    return found


def _hosts(obj: Object) -> list[str]:
    """Return the addresses a load balancer or an ingress controller has given to an object."""
    given = ((obj.get("status") or {}).get("loadBalancer") or {}).get("ingress") or []
    return [str(host) for one in given if (host := one.get("hostname") or one.get("ip"))]


def _endpoint(port: Mapping[str, Any], host: str, number: int, service: str) -> dict[str, Any]:
    name = port.get("name") or str(port["port"])
    return {"name": name, "host": host, "port": number, "scope": "outside", "protocol": "tcp", "service": service}


def uses_node_ports(objects: Sequence[Object]) -> bool:
    """Return whether any of the objects is a NodePort Service."""
    return any(o.get("kind") == "Service" and (o.get("spec") or {}).get("type") == "NodePort" for o in objects)


def node_address(nodes: Sequence[Object]) -> str:
    """Return the address of the first ready node: external if there is one, else internal; "" without any."""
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
    """Return the endpoints of HTTPRoutes; scheme, port and addresses are filled in later from each route's Gateway."""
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
    """Return the paths that an Ingress rule routes; a path that may be a pattern counts as "/"."""
    entries = (rule.get("http") or {}).get("paths") or []
    return [entry.get("path") or "/" if entry.get("pathType") in ("Prefix", "Exact") else "/" for entry in entries]


def url(point: Mapping[str, Any]) -> str:
    """Return the URL that a browser opens from outside the cluster, "" for an endpoint that has none."""
    scheme, host, port = str(point.get("protocol")), str(point.get("host")), int(point.get("port") or 0)
    if point.get("scope") != "outside" or scheme not in _WEB_PORTS or not _HOST.fullmatch(host):
        return ""
    path = str(point.get("path") or "/")
    number = "" if port == _WEB_PORTS[scheme] else f":{port}"
    return f"{scheme}://{host_in_url(host)}{number}{path if _PATH.fullmatch(path) else '/'}"


def fact_name(key: str) -> str:
    """Return the snippet placeholder for a binding key: "read_host" for "read-host"."""
    return key.replace("-", "_")


def binding_secret(definition: Mapping[str, Any], release: str) -> str | None:
    """Return the name of the Secret with the credentials, or None when the package publishes none."""
    name = ((definition.get("binding") or {}).get("secret")) or ""
    return expand(name, {"fullname": release, "release": release}) or None


def snippets(
    entries: Sequence[Mapping[str, Any]],
    points: Sequence[Mapping[str, Any]],
    facts: Mapping[str, str],
    example: Any = None,
) -> list[dict]:
    """Return [{id, title, language, text}] with hosts and ports filled in; snippets read passwords from a file.

    `example` is a JSON request. Without one, the snippets that need it are left out.
    """
    first = points[0] if points else {}
    known = {
        "host": str(first.get("host", "")), "port": str(first.get("port", "")), "password_file": "./password", **facts,
    }  # fmt: skip
    return [
        {
            "id": entry["id"],
            "title": entry.get("title", entry["id"]),
            "language": entry.get("language", "text"),
            "text": expand(str(entry.get("text", "")), {**known, "example": _literal(example, entry.get("language"))}),
        }  # fmt: skip
        for entry in entries
        if example or EXAMPLE not in entry.get("text", "")
    ]


def _literal(value: Any, language: str | None) -> str:
    """Return a JSON value as source text. It is a stranger's data in a command that somebody pastes."""
    if language == "python":
        return pformat(value, width=100, sort_dicts=False)
    return shlex.quote(json.dumps(value)) if language == "shell" else json.dumps(value)


def port_forward(
    points: Sequence[Mapping[str, Any]], namespace: str, definition: Mapping[str, Any], values: Mapping[str, Any]
) -> str:
    """Return the kubectl command that forwards the first internal endpoint to localhost; "" when there is none."""
    inside = next((p for p in points if p.get("scope") == "inside" and p.get("service")), None)
    if inside is None:
        return ""
    forwards = {entry["name"]: entry.get("forward") for entry in definition.get("endpoints") or []}
    if forward := forwards.get(inside.get("name")):  # the Service's port would send a client to addresses inside
        port, nodes = int(forward["port"]), int(find(values, forward["nodes"], 1) or 0)
        return " &\n".join(
            f"kubectl --namespace {namespace} port-forward pod/{inside['service']}-{node} {port + node}:{port}"
            for node in range(nodes)
        )
    local = inside["port"] + 8000 if inside["port"] < 1024 else inside["port"]  # only root may listen on those
    return f"kubectl --namespace {namespace} port-forward service/{inside['service']} {local}:{inside['port']}"
