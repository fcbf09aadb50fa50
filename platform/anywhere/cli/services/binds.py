"""Service bindings: the --bind option and the list of bindable services."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from typing import Annotated, Any

import typer

from anywhere.cli.lib import completion, errors, output
from anywhere.cli.lib.client import Client
from anywhere.cli.lib.errors import CliError
from anywhere.cli.lib.session import connected
from anywhere.cli.lib.values import resolved
from anywhere.lib import helm_yaml

Binds = Annotated[
    list[str] | None,
    typer.Option(
        "--bind",
        help="A service to use, such as an object store for backups: NAME, NAMESPACE/NAME, or VALUE=NAME. "
        "NAME:USER logs in as one of its users.",
    ),
]
HOW = "See: anywhere services bindable --cluster CLUSTER"


def with_bindings(
    client: Client, form: Mapping[str, Any], where: Mapping[str, str], binds: Sequence[str], values: dict[str, Any]
) -> dict[str, Any]:
    """Return the values with the --bind services added; `where` is the new service's cluster and namespace.

    Each service goes into the value that accepts its binding type; raise CliError unless exactly one value does.
    """
    offered = _offered(client, **where)
    fields = {path: str(field.get("accepts") or "") for path, field in _fields(form["schema"], form["schema"])}
    for text in binds:
        path, _, name = text.rpartition("=")
        name, _, user = name.partition(":")
        service = _service(name, offered, where["namespace"])
        taking = [field for field, accepts in fields.items() if accepts in ("", service["type"])]
        taking = [field for field in taking if not path or field == path or field.endswith(f".{path}")]
        if len(taking) != 1:
            raise _no_value(name, path, taking, fields)
        node: dict[str, Any] = {}
        inner = node
        *above, last = taking[0].split(".")
        for key in above:
            inner = inner.setdefault(key, {})
        inner[last] = secret_of_user(service["secret"], user) if user else service["secret"]
        helm_yaml.merge_values(values, node)
    return values


def secret_of_user(secret: str, user: str) -> str:
    """Return the name of a user's binding. That of a service in another namespace ends with a dot and the namespace."""
    name, dot, namespace = secret.partition(".")
    return f"{name}-{user.replace('_', '-')}{dot}{namespace}"


def replaced_members(form: Mapping[str, Any], values: Mapping[str, Any]) -> list[str]:
    """Return the members of a stack in whose place the values bind an existing service."""

    def is_set(path: str) -> bool:
        node: Any = values
        for key in path.split("."):
            node = isinstance(node, Mapping) and node.get(key)
        return bool(node)

    return [
        one["replaces"] for path, one in _fields(form["schema"], form["schema"]) if "replaces" in one and is_set(path)
    ]


def bindable(
    cluster: Annotated[str, typer.Option(help="The cluster.", autocompletion=completion.clusters)] = "",
    namespace: Annotated[str, typer.Option(help="The namespace of the service that will use the binding.")] = "",
) -> None:
    """List the services of a cluster that others can be bound to, whatever their namespace."""
    client = connected()
    found = _offered(client, *client.destination(cluster, namespace))
    if output.options.json:
        output.document(found)
        return
    rows = [(s["service"], s["title"], s["namespace"], s["type"]) for s in found]
    output.table(("NAME", "PACKAGE", "NAMESPACE", "TYPE"), rows, "No service on this cluster publishes a binding.")


def _offered(client: Client, cluster: str, namespace: str) -> list[dict[str, Any]]:
    found: list[dict[str, Any]] = client.get(
        f"{client.org}services/bindable/", cluster=cluster, namespace=namespace, scope="cluster"
    )
    return found


def _fields(root: Mapping[str, Any], node: Mapping[str, Any], above: str = "") -> Iterator[tuple[str, Any]]:
    """Yield the path and `x-form` of each value that refers to a binding."""
    for key, below in (node.get("properties") or {}).items():
        field = resolved(root, below) if isinstance(below, Mapping) else {}
        form = field.get("x-form") or {}
        if form.get("widget") == "bindingRef":
            yield f"{above}{key}", form
        else:
            yield from _fields(root, field, f"{above}{key}.")


def _service(name: str, offered: Sequence[dict[str, Any]], namespace: str) -> dict[str, Any]:
    """Return the service of this name; of several, the one in the namespace of the service that will use it."""
    found = [one for one in offered if name in (one["service"], f"{one['namespace']}/{one['service']}")]
    if not found:
        raise errors.not_found("service with a binding", name, HOW)
    found = [one for one in found if one["namespace"] == namespace] or found
    if len(found) > 1:
        names = [f"{one['namespace']}/{one['service']}" for one in found]
        raise errors.ambiguous("service", names, "Choose one of these.")
    return found[0]


def _no_value(name: str, path: str, taking: Sequence[str], fields: Mapping[str, str]) -> CliError:
    if taking:
        return errors.binding_needs_value(name, taking)
    known = ", ".join(f"{field} ({accepts or 'any type'})" for field, accepts in fields.items())
    return errors.binding_without_value(name, path, known)
