"""`anywhere services public`: a database's address outside its cluster."""

from __future__ import annotations

from typing import Annotated, Any

import typer

from anywhere.cli.lib import output
from anywhere.cli.lib.completion import ClusterOfService, Namespace, ServiceName
from anywhere.cli.lib.session import connected
from anywhere.cli.lib.waiting import Timeout, Wait


def clear_text_warning(name: str, access: dict[str, Any]) -> str:
    """Return the warning for a service that admits clients from outside without TLS."""
    fix = f"anywhere services public {name} --allow ADDRESS" if access["is_offered"] else "turn TLS on in its values."
    return f"Warning: It is public and accepts clients without TLS. Fix that: {fix}"


def public(
    name: ServiceName,
    allow: Annotated[
        list[str] | None,
        typer.Option(metavar="ADDRESS", help="An IP address or range. These replace the current ones."),
    ] = None,
    off: Annotated[bool, typer.Option("--off", help="Make it private.")] = False,
    cluster: ClusterOfService = "",
    namespace: Namespace = "",
    wait: Wait = True,
    timeout: Timeout = 1800,
) -> int:
    """Make a database public for some addresses, with TLS required. Without options, show whether it is."""
    if allow and off:
        raise typer.BadParameter("It is either public or private.", param_hint="--off")
    client = connected()
    path = f"services/{client.service(name, cluster, namespace)['id']}/public/"
    if allow or off:
        operation = client.call("DELETE", path) if off else client.post(path, {"allowed": allow})
        if (code := output.follow(client, operation, wait, timeout)) or not wait or output.options.json:
            return code
    found = client.get(path)
    output.result(found, _sentences(name, found))
    return 0


def _sentences(name: str, found: dict[str, Any]) -> str:
    if not found["is_public"]:
        return f"{name} is private. {found['refusal']}".strip()
    lines = [f"{name} is public for {', '.join(found['allowed']) or 'everybody'}."]
    if found["uri"]:
        lines += [found["uri"], f"Its CA certificate: anywhere connect {name}{output.here()} --authority >ca.crt"]
    if found["is_clear_text"]:
        lines.append(clear_text_warning(name, found))
    elif found["allowed"] and not found["uri"]:
        lines.append("Its certificate lacks the public address. Run this command again with --allow.")
    return "\n".join(lines)
