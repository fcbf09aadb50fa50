"""Commands for published versions: their state, release channels and release notes."""

from __future__ import annotations

from typing import Annotated, Any
from urllib.parse import quote

import typer
from rich.text import Text

from anywhere.cli.lib import output
from anywhere.cli.lib.client import package_address
from anywhere.cli.lib.completion import ClusterOfService, Namespace, PackageName, ServiceName
from anywhere.cli.lib.session import connected

Version = Annotated[str, typer.Argument(help="The version.")]
Successor = Annotated[
    str | None, typer.Option("--use", metavar="REPLACEMENT", help="The replacement: a version or a package.")
]


def _describe(package: str, version: str, **changes: str | None) -> None:
    address = f"{package_address(package)}versions/{quote(version, safe='')}/"
    found = connected().save("PATCH", address, {name: text for name, text in changes.items() if text is not None})
    if output.options.json:
        output.document(found)
    else:
        output.out.print(Text(f"{package} {version_text(found)}"), soft_wrap=True)


def version_text(version: dict[str, Any]) -> str:
    """Format a version with its channels, state, and the publisher's reason and successor."""
    state, channels = version.get("state", "listed"), version.get("channels") or []
    marks = ["security update"] if version.get("security_notice") else []
    beside = ", ".join([*channels, *([state] if state != "listed" else []), *marks])
    text = version["version"] + (f" ({beside})" if beside else "")
    reason = f": {version['reason']}" if version.get("reason") else ""
    if not version.get("successor"):
        return text + reason
    return f"{text}{reason.rstrip('.')}. Use {version['successor']}."


def offer(package: PackageName, version: Version) -> None:
    """List a version that was on hold, deprecated or withdrawn."""
    _describe(package, version, state="listed")


def deprecate(
    package: PackageName,
    version: Version,
    use: Successor = None,
    reason: Annotated[str | None, typer.Option(help="The reason; people see it before they install.")] = None,
) -> None:
    """Mark a version as deprecated; it can still be installed."""
    _describe(package, version, state="deprecated", successor=use, reason=reason)


def withdraw(
    package: PackageName,
    version: Version,
    reason: Annotated[str, typer.Option(help="The reason; those who have it installed see it.")],
    use: Successor = None,
) -> None:
    """Stop new installs of a version. Services that run it keep it, and their organizations get an alert."""
    _describe(package, version, state="withdrawn", successor=use, reason=reason)


def security_update(
    package: PackageName,
    version: Version,
    fixes: Annotated[str, typer.Option(help="What it fixes; everybody who is affected reads this.")] = "",
    since: Annotated[str | None, typer.Option(help="The oldest affected version; by default, all older ones.")] = None,
    clear: Annotated[
        bool, typer.Option("--clear", help="Remove the security flag, which resolves the alerts.")
    ] = False,
) -> None:
    """Mark a version as a security update. Everybody who runs an affected version gets an alert."""
    if bool(fixes.strip()) == clear:
        raise typer.BadParameter("Specify either --fixes or --clear.")
    _describe(package, version, security_notice=fixes, affected_since=since)


def promote(
    package: PackageName, version: Version, channel: Annotated[str, typer.Option(help="The channel, such as stable.")]
) -> None:
    """Point a channel to a version. Services that follow the channel are offered it."""
    found = connected().save(
        "POST", f"{package_address(package)}channels/", {"name": channel, "version": version}, {channel: version},
        lambda page: {one["name"]: one["version"] for one in page["results"]},
    )  # fmt: skip
    if output.options.json:
        output.document(found)
    else:
        output.out.print(f"{found['name']} of {package} is {found['version']}.")


def notes(
    package: PackageName,
    after: Annotated[str, typer.Option(help="The version that you have.")] = "",
    until: Annotated[str, typer.Option(help="The version to upgrade to; the newest by default.")] = "",
) -> None:
    """Show what changed in the versions of a package."""
    found = connected().get(f"{package_address(package)}release-notes/", after=after, until=until)["results"]
    if output.options.json:
        output.document(found)
        return
    for version in found:
        output.out.print(Text(f"{version['version']}  {version['published_at'][:10]}", "bold"))
        output.out.print(Text(f"{version['notes'] or 'Its provider wrote no release notes.'}\n"), soft_wrap=True)
    if not found:
        output.out.print("There is no newer version.")


def follow(
    name: ServiceName,
    channel: Annotated[str | None, typer.Argument(help="The channel, such as stable; without it, show.")] = None,
    stop: Annotated[bool, typer.Option("--stop", help="Unsubscribe: offer the newest version.")] = False,
    cluster: ClusterOfService = "",
    namespace: Namespace = "",
) -> None:
    """Subscribe a service to a channel, whose versions it is then offered. Nothing is upgraded automatically."""
    if channel and stop:
        raise typer.BadParameter("Specify a channel or --stop, not both.")
    client = connected()
    service = client.service(name, cluster, namespace)
    address = f"services/{service['id']}/channel/"
    if channel is None and not stop:
        found = client.get(address)
        output.result(found, f"{name} follows {found['channel'] or 'the newest version'}.")
        return
    found = client.save("POST", address, {"channel": channel or ""})
    if output.options.json:
        output.document(found)
        return
    offered = f"Offered now: {found['update']['version']}." if found["update"] else "It is up to date."
    output.out.print(f"{name} follows {found['channel'] or 'the newest version'}. {offered}")
