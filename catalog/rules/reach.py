"""How to connect to a chart's service, derived from the rendered chart; shown to publishers before any install.

Names use {release} as a placeholder for the release name. Only names and keys of Secrets are included, never values.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import asdict
from typing import Any

from catalog.rules.found_access import NOT_LOGINS, find_access, type_of

RELEASE = "zq7x"  # the release name used for rendering; no chart name contains it
NOTES_FILE = "templates/NOTES.txt"
NOTES_OBJECT = "rendered-notes"
# Helm renders a chart's notes only on install. Added to a copy of the chart, this template renders them earlier.
NOTES_TEMPLATE = f"""\
apiVersion: v1
kind: ConfigMap
metadata: {{name: {NOTES_OBJECT}}}
data: {{notes: {{{{ include (print $.Template.BasePath "/NOTES.txt") . | toJson }}}}}}
"""
MAX_OBJECTS = 50
PUBLISHER, PACKAGE, RULES = "publisher", "package", "rules"  # sources of the connection details
Object = Mapping[str, Any]


def notes_of(own: Iterable[dict[str, Any]]) -> tuple[list[dict[str, Any]], str]:
    """Return (the objects without the ConfigMap that carries the notes, the notes)."""
    objects, notes = list[dict[str, Any]](), ""
    for obj in own:
        if (obj.get("metadata") or {}).get("name") == NOTES_OBJECT:
            notes = str(obj["data"]["notes"])
        else:
            objects.append(obj)
    return objects, notes


def of_objects(own: Sequence[Object], of_subcharts: Sequence[Object] = (), notes: str = "") -> dict[str, Any]:
    """Return {services, secrets, access}: the available Services and Secrets, and the access inferred from them."""
    services = [obj for obj in own if obj.get("kind") == "Service"] or of_subcharts
    secrets = [obj for obj in (*own, *of_subcharts) if obj.get("kind") == "Secret"]
    found = {
        "services": [_service(obj) for obj in services if obj.get("kind") == "Service"][:MAX_OBJECTS],
        "secrets": [
            {
                "name": obj["metadata"]["name"],
                "keys": sorted({**(obj.get("data") or {}), **(obj.get("stringData") or {})}),
            }
            for obj in secrets
            if not str(obj.get("type") or "").startswith(NOT_LOGINS)
        ][:MAX_OBJECTS],
        "access": asdict(find_access(own, of_subcharts, notes)),
    }
    return dict(_without_release(found))


def _service(obj: Object) -> dict[str, Any]:
    ports = (obj.get("spec") or {}).get("ports") or []
    return {
        "name": obj["metadata"]["name"],
        "ports": [{"port": int(port["port"]), "protocol": type_of(port, obj)} for port in ports],
    }


def _without_release(found: Any) -> Any:
    if isinstance(found, str):
        return found.replace(RELEASE, "{release}")
    if isinstance(found, Mapping):
        return {key: _without_release(value) for key, value in found.items()}
    return [_without_release(value) for value in found] if isinstance(found, list) else found


def names(name: str, release: str, chart: str) -> list[str]:
    """Return the possible expansions of a name with {release}, the more likely one first.

    Helm charts omit their own name if the release name contains it: the web-server of the release `web` is not
    called web-web-server.
    """
    shorter = name.replace(f"{{release}}-{chart}", "{release}") if chart in release else name
    return list(dict.fromkeys(form.replace("{release}", release) for form in (shorter, name)))


def shown(definition: Mapping[str, Any], reach: Mapping[str, Any] | None) -> dict[str, Any]:
    """Return {address, login} for the Connect page, each with its source in `by`.

    The source is the publisher, the chart's package.yaml, or the heuristics; a part without a source is None.
    """
    connect, found = definition.get("connect") or {}, (reach or {}).get("access") or {}
    return {"address": _address(definition, connect, found), "login": _login(definition, connect, found, reach or {})}


def _address(definition: Mapping[str, Any], connect: Object, found: Object) -> dict[str, Any] | None:
    if "address" in connect:
        return {"protocol": "tcp", **connect["address"], "by": PUBLISHER}
    for endpoint in definition.get("endpoints") or []:
        service = endpoint["service"].replace("{fullname}", "{release}")
        protocol = endpoint.get("protocol", "tcp")
        return {"service": service, "port": int(endpoint["port"]), "protocol": protocol, "by": PACKAGE}
    if not found.get("service"):
        return None
    return {"service": found["service"], "port": found["port"], "protocol": found["type"] or "tcp", "by": RULES}


def _login(definition: Mapping[str, Any], connect: Object, found: Object, reach: Object) -> dict[str, Any] | None:
    if "login" in connect:
        return {"entries": _entries(connect["login"]), "by": PUBLISHER}
    if secret := str((definition.get("binding") or {}).get("secret") or "").replace("{fullname}", "{release}"):
        keys: list[str] = next((each["keys"] for each in reach.get("secrets") or [] if each["name"] == secret), [])
        return {"entries": _entries({key: {"secret": secret, "key": key} for key in keys}), "by": PACKAGE}
    return {"entries": _entries(found["login"]), "by": RULES} if found.get("login") else None


def _entries(login: Mapping[str, Mapping[str, str]]) -> list[dict[str, str]]:
    empty = {"value": "", "secret": "", "config_map": "", "key": "", "entry": ""}
    return [{"name": name, **empty, **place} for name, place in login.items()]
