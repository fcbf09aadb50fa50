"""Commands for clusters."""

from __future__ import annotations

from datetime import UTC, datetime
from enum import StrEnum
from shlex import quote
from typing import Annotated, Any

import typer
from rich.text import Text

from anywhere.cli.clusters import joining, monitoring, verification
from anywhere.cli.lib import errors, files, output
from anywhere.cli.lib.client import Client
from anywhere.cli.lib.completion import ClusterName
from anywhere.cli.lib.errors import DONE
from anywhere.cli.lib.session import connected
from anywhere.lib.times import parse_time

app = typer.Typer(no_args_is_help=True)
GIB = 2**30
MIRRORS = {"image_mirror": "Image mirror", "pypi_mirror": "PyPI mirror", "maven_mirror": "Maven mirror"}
app.command("join")(joining.join)
app.command("monitoring")(monitoring.monitoring)
app.command("verify")(verification.verify)


@app.command("add")
def add(
    name: Annotated[str, typer.Argument(help="Its name.")],
    kubeconfig: Annotated[
        str, typer.Option(help="A kubeconfig file, or - for standard input; it is used once and not kept.")
    ] = "",
    context: Annotated[str, typer.Option(help="The context, when the file has several.")] = "",
    namespace: Annotated[str, typer.Option(help="Restrict the access to one namespace.")] = "",
    practice: Annotated[
        bool, typer.Option("--practice", help="Create a practice cluster instead, if the portal offers them.")
    ] = False,
    allow_insecure_tls: Annotated[
        bool, typer.Option("--allow-insecure-tls", help="Do not verify its TLS certificate.")
    ] = False,
    wait: Annotated[bool, output.wait_option("Wait until it is connected.")] = True,
    timeout: Annotated[float, typer.Option(help="The maximum time to wait.")] = 120,
) -> int:
    """Connect a cluster using a kubeconfig."""
    client = connected()
    if practice:
        operation = client.post(f"{client.org}clusters/practice/", {"name": name})
    else:
        operation = client.post(f"{client.org}clusters/", _registration(
            client, name, kubeconfig, context=context, namespace=namespace, allow_insecure_tls=allow_insecure_tls
        ))  # fmt: skip
    if not wait:
        return output.follow(client, operation, False, timeout)
    operation = output.watch(client, operation, timeout)
    if operation["state"] != "succeeded":
        if output.options.json:
            output.document(operation)
        return output.ended(operation)
    cluster = client.get(f"clusters/{operation['subject']['id']}/")
    if output.options.json:
        output.document(cluster)
    else:
        _print(cluster)
    return DONE


def _registration(client: Client, name: str, kubeconfig: str, **given: Any) -> dict[str, Any]:
    if not kubeconfig:
        offered = client.get("auth/session/")["features"]["practice"]
        raise errors.kubeconfig_missing(offered)
    text = files.read(kubeconfig, "The kubeconfig cannot be read")
    return {"name": name, "kubeconfig": text, **{key: value for key, value in given.items() if value}}


@app.command("list")
def list_clusters() -> None:
    """List the clusters."""
    client = connected()
    found = client.pages(f"{client.org}clusters/")
    if output.options.json:
        output.document(found)
        return
    rows = [
        (c["name"], _reach(c), (c["inventory"] or {}).get("version", ""),
         len((c["inventory"] or {}).get("nodes") or []), c["services_count"], "practice" if c["is_practice"] else "")
        for c in found
    ]  # fmt: skip
    output.table(("NAME", "STATE", "VERSION", "NODES", "SERVICES", ""), rows,
                 "No clusters yet. Connect one: anywhere clusters join NAME --run")  # fmt: skip


def _reach(cluster: dict[str, Any]) -> str:
    seen = cluster["reachability"]
    if cluster["state"] != "registered" or seen["reachable"] is None:
        return str(cluster["state"])
    return "reachable" if seen["reachable"] else f"unreachable since {output.age(seen['since'])}"


@app.command("show")
def show(name: ClusterName) -> None:
    """Show a cluster."""
    client = connected()
    cluster = client.get(f"clusters/{client.cluster(name)['id']}/")
    if output.options.json:
        output.document(cluster)
    else:
        _print(cluster)


def _print(cluster: dict[str, Any]) -> None:
    inventory = cluster["inventory"] or {}
    kind = " (practice)" if cluster["is_practice"] else ""
    facts = f"{kind}  {_reach(cluster)}  {inventory.get('version', '')}"
    output.out.print(Text.assemble((cluster["name"], "bold"), facts))
    access = cluster["access"]
    output.out.print(f"Access: {access['mode']}" + (f" {access['namespace']}" if access["mode"] == "namespace" else ""))
    if lifetime := _lifetime(cluster.get("credential") or {}):
        output.out.print(f"Credential: {lifetime}")
    for limit in access["limits"]:
        output.out.print(f"  ! {limit}")
    if access.get("outdated"):
        output.out.print("  ! The account was created by an earlier portal, with other permissions. To update them:")
        output.out.print(f"    anywhere clusters join {quote(cluster['name'])} --replace")
    rows = [
        (n["name"], n.get("zone") or "", "ready" if n["ready"] else "not ready",
         _of(n, "cpu", 1, "cores"), _of(n, "memory", GIB, "GiB"))
        for n in inventory.get("nodes") or []
    ]  # fmt: skip
    output.table(("NODE", "ZONE", "STATE", "CPU REQUESTS", "MEMORY REQUESTS"), rows, "Its nodes are not known yet.")
    classes = ", ".join(
        c["name"] + (" (default)" if c["is_default"] else "") for c in inventory.get("storage_classes") or []
    )
    output.out.print(f"Storage classes: {classes or 'none'}")
    output.out.print(_dns_domain(cluster))
    traits = [inventory.get("ip_family"), *(name for name in ("OpenShift", "SELinux") if inventory.get(name.lower()))]
    if detected := ", ".join(filter(None, traits)):
        output.out.print(f"Detected: {detected}")
    for key, title in MIRRORS.items():
        if cluster.get(key):
            output.out.print(Text(f"{title}: {cluster[key]}"), soft_wrap=True)
    if cluster.get("app_domain"):
        output.out.print(Text(f"App domain: {cluster['app_domain']}"))
    if cluster.get("log_link"):
        output.out.print(Text(f"Log link: {cluster['log_link']}"), soft_wrap=True)


def _dns_domain(cluster: dict[str, Any]) -> str:
    known = cluster.get("dns_domain") or (cluster["inventory"] or {}).get("dns_domain")
    return f"DNS domain: {known or 'cluster.local (assumed)'}"


def _lifetime(credential: dict[str, Any]) -> str:
    """Return a credential's remaining lifetime; if it is renewed automatically, the portal may be down that long."""
    expires_at, now = parse_time(credential.get("expires_at")), datetime.now(UTC)
    if expires_at is None:
        return ""
    if expires_at <= now:
        return "expired"
    left = output.duration(expires_at - now)
    return (
        f"renewed automatically, valid for {left}" if credential["kind"] == "service-account" else f"valid for {left}"
    )


def _of(node: dict[str, Any], key: str, unit: int, name: str) -> str:
    requested, have = (float((node.get(k) or {}).get(key) or 0) / unit for k in ("requested", "allocatable"))
    return f"{requested:.1f} of {have:.1f} {name}"


@app.command("set", hidden=True)
@app.command("change")
def set_(
    name: ClusterName,
    log_link: Annotated[
        str | None,
        typer.Option(
            help="The address of its log store, with {namespace}, {service}, {pod}, {container}, {from}, {to}, "
            "{from_ms} and {to_ms} in it. Empty: none."
        ),
    ] = None,
    app_domain: Annotated[
        str | None, typer.Option(help="The domain under which new apps get their URLs. Empty: none.")
    ] = None,
    app_issuer: Annotated[
        str | None, typer.Option(help="The ClusterIssuer of cert-manager for those URLs. Empty: plain HTTP.")
    ] = None,
    image_mirror: Annotated[
        str | None, typer.Option(help="The registry from which new services pull their images. Empty: none.")
    ] = None,
    pypi_mirror: Annotated[str | None, typer.Option(help="The PyPI mirror for new services.")] = None,
    maven_mirror: Annotated[str | None, typer.Option(help="The Maven Central mirror for new services.")] = None,
    dns_domain: Annotated[
        str | None, typer.Option(help="The cluster's DNS domain, such as cluster.local. Empty: detect it.")
    ] = None,
) -> None:
    """Change the settings of a cluster."""
    given = {
        "log_link": log_link, "app_domain": app_domain, "app_issuer": app_issuer, "image_mirror": image_mirror,
        "pypi_mirror": pypi_mirror, "maven_mirror": maven_mirror, "dns_domain": dns_domain,
    }  # fmt: skip
    if not (changes := {key: text for key, text in given.items() if text is not None}):
        raise typer.BadParameter("Specify a setting, such as --app-domain, --image-mirror or --log-link.")
    client = connected()
    cluster, lines = client.save("PATCH", f"clusters/{client.cluster(name)['id']}/", changes), []
    if log_link is not None:
        lines.append(
            f"The logs of {name} link to {log_link}" if log_link else f"The logs of {name} have no link to a log store."
        )
    if changes.keys() & {"app_domain", "app_issuer"}:
        url = f"http{'s' if cluster['app_issuer'] else ''}://NAME.{cluster['app_domain']}"
        lines.append(f"New apps on {name} get {url if cluster['app_domain'] else 'no URL automatically'}")
    if dns_domain is not None:
        lines.append(_dns_domain(cluster))
    if mirrors := [f"{title}: {cluster[key] or 'none'}" for key, title in MIRRORS.items() if key in changes]:
        lines += [*mirrors, "To update an existing service: anywhere services change NAME --use-cluster-settings"]
    output.result(cluster, "\n".join(lines))


class SimulatedFailure(StrEnum):
    """The failures that a practice cluster can simulate."""

    NONE = "none"
    IMAGE_PULL = "image_pull"
    QUOTA = "quota"
    CRASH_LOOP = "crash_loop"
    LOST_DISK = "lost_disk"
    SLOW = "slow"
    COMMAND = "command"
    UNREACHABLE = "unreachable"


@app.command("simulate")
def simulate(
    name: ClusterName,
    failure: Annotated[SimulatedFailure, typer.Argument(help="The failure; none stops it.")] = SimulatedFailure.NONE,
    storage: Annotated[bool, typer.Option("--backup-storage", help="Add simulated backup storage.")] = False,
) -> None:
    """Simulate a failure or backup storage on a practice cluster."""
    client = connected()
    fail = None if failure is SimulatedFailure.NONE else failure.value
    body = {"fail": fail, **({"simulated_storage": True} if storage else {})}
    settings = client.save("PATCH", f"clusters/{client.cluster(name)['id']}/practice/", body)
    output.result(settings, f"{name} simulates {'backup storage and ' * storage}{fail or 'no failure'}.")


@app.command("refresh")
def refresh(
    name: ClusterName,
    wait: Annotated[bool, output.wait_option("Wait until it is refreshed.")] = True,
    timeout: Annotated[float, typer.Option(help="The maximum time to wait.")] = 120,
) -> int:
    """Refresh a cluster's inventory: nodes, storage classes, free capacity. It is read every five minutes, too."""
    client = connected()
    operation = client.call("POST", f"clusters/{client.cluster(name)['id']}/refresh/", {})
    return output.follow(client, operation, wait, timeout)


@app.command("remove")
def remove(
    name: ClusterName,
    forget: Annotated[
        bool, typer.Option("--forget", help="Even if services run there; they keep running, unmanaged.")
    ] = False,
    wait: Annotated[bool, output.wait_option("Wait until it is removed.")] = True,
    timeout: Annotated[float, typer.Option(help="The maximum time to wait.")] = 120,
) -> int:
    """Remove a cluster from the portal; nothing on it is uninstalled."""
    client = connected()
    operation = client.call("DELETE", f"clusters/{client.cluster(name)['id']}/", {"forget": forget} if forget else None)
    return output.follow(client, operation, wait, timeout, f"{name} is removed.")
