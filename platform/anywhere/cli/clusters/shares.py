"""Commands for shared clusters."""

from __future__ import annotations

from typing import Annotated, Any

import typer

from anywhere.cli.lib import completion, errors, output
from anywhere.cli.lib.client import Client
from anywhere.cli.lib.session import connected
from anywhere.cli.lib.waiting import Timeout
from anywhere.lib import quantities

app = typer.Typer(no_args_is_help=True)
Share = Annotated[str, typer.Argument(help="The share: NAMESPACE, CLUSTER/NAMESPACE or its id.")]
Cpu = Annotated[str | None, typer.Option(help="The sum of CPU requests; initially 2.")]
Memory = Annotated[str | None, typer.Option(help="The sum of memory limits; initially 4Gi.")]
Storage = Annotated[str | None, typer.Option(help="The sum of volume sizes; initially 20Gi.")]
Scratch = Annotated[str | None, typer.Option(help="The ephemeral storage of each container; initially 5Gi.")]
Gpu = Annotated[int | None, typer.Option(help="The number of NVIDIA GPUs; initially 0.")]
Count = Annotated[int | None, typer.Option(help="The number of services; initially 5.")]
Packages = Annotated[str | None, typer.Option(help="The allowed packages, comma-separated; empty allows all.")]
Security = Annotated[str | None, typer.Option(help="restricted (initially) or baseline.")]
Domain = Annotated[str | None, typer.Option(help="The domain of its ingresses; empty allows none.")]
Networks = Annotated[str | None, typer.Option(help="The private networks that its pods may reach, comma-separated.")]
Wait = Annotated[bool, output.wait_option("Wait until it is done.")]


def _terms(options: dict[str, Any]) -> dict[str, Any]:
    given = {name: value for name, value in options.items() if value is not None}
    return {
        "quota": {
            name: given[name] for name in ("cpu", "memory", "storage", "scratch", "gpu", "services") if name in given
        },
        **{name: given[name] for name in ("namespace", "pod_security", "domain") if name in given},
        **{name: given[name].replace(",", " ").split() for name in ("packages", "networks") if name in given},
    }


def _name(share: dict[str, Any]) -> str:
    return f"{share['cluster']}/{share['namespace']}"


def _address(client: Client, name: str) -> str:
    shares = [row for row in client.pages(f"{client.org}shares/") if name in (row["id"], row["namespace"], _name(row))]
    if not shares:
        raise errors.not_found("share", name, "See: anywhere shares list")
    if len(shares) > 1:
        raise errors.ambiguous(
            "share", [f"{_name(row)} of {row['host']} ({row['id']})" for row in shares], "Specify one."
        )
    return f"{client.org}shares/{shares[0]['id']}/"


def _row(share: dict[str, Any]) -> tuple[str, ...]:
    amounts = [
        "/".join(quantities.size(n) if name in ("memory", "storage") else f"{n:g}" for n in (use["used"], use["limit"]))
        for name, use in share["usage"].items()
    ]
    return _name(share), share["host"], share["guest"] or "", share["state"], *amounts


COLUMNS = ("SHARE", "HOST", "GUEST", "STATE", "CPU", "MEMORY", "STORAGE", "GPU", "SERVICES")


@app.command("list")
def list_shares() -> None:
    """List what the organization offers and is offered, with the use of each quota."""
    client = connected()
    empty = "Nothing is shared. Offer a cluster: anywhere shares offer CLUSTER ORGANIZATION"
    output.listing(client.pages(f"{client.org}shares/"), COLUMNS, _row, empty)


@app.command("show")
def show(share: Share) -> None:
    """Show the terms of a share."""
    client = connected()
    row = client.get(_address(client, share))
    facts = dict(zip(COLUMNS, _row(row), strict=True)) | {
        "EPHEMERAL STORAGE": f"{row['quota']['scratch']} for each container",
        "PACKAGES": ", ".join(row["packages"]) or "all", "POD SECURITY": row["pod_security"],
        "DOMAIN": row["domain"] or "none", "NETWORKS": ", ".join(row["networks"]) or "only public ones",
    }  # fmt: skip
    output.result(row, "\n".join(f"{name:14}{text}" for name, text in facts.items()))


@app.command("offer")
def offer(
    context: typer.Context,
    cluster: Annotated[str, typer.Argument(help="Your cluster.", autocompletion=completion.clusters)],
    guest: Annotated[str, typer.Argument(help="The short name of the other organization.")],
    namespace: Annotated[str | None, typer.Option(help="A new namespace; by default the guest's name.")] = None,
    cpu: Cpu = None, memory: Memory = None, storage: Storage = None, gpu: Gpu = None, services: Count = None,
    packages: Packages = None, pod_security: Security = None, domain: Domain = None, networks: Networks = None,
    scratch: Scratch = None, wait: Wait = True, timeout: Timeout = 3600,
) -> int:  # fmt: skip
    """Offer a new namespace. The first offer of a cluster prints a manifest for its administrator, and waits."""
    client = connected()
    operation = client.post(f"{client.org}shares/", {"cluster": cluster, "guest": guest, **_terms(context.params)})
    done = f"An owner of {guest} can now run: anywhere shares accept {namespace or guest}"
    return output.follow(client, operation, wait, timeout, done)


@app.command("change")
def change(
    context: typer.Context, share: Share, packages: Packages = None, domain: Domain = None, networks: Networks = None,
    cpu: Cpu = None, memory: Memory = None, storage: Storage = None, gpu: Gpu = None, services: Count = None,
    pod_security: Security = None, scratch: Scratch = None, wait: Wait = True, timeout: Timeout = 3600,
) -> int:  # fmt: skip
    """Change the terms of a share that you host. What already runs is not stopped."""
    client = connected()
    return output.follow(client, client.call("PATCH", _address(client, share), _terms(context.params)), wait, timeout)


@app.command("accept")
def accept(
    share: Share,
    name: Annotated[str, typer.Option("--as", help="Your name for the cluster; by default the host's.")] = "",
    wait: Wait = True,
    timeout: Timeout = 300,
) -> int:
    """Connect an offered namespace as a cluster, or renew its credential."""
    client = connected()
    operation = client.post(f"{_address(client, share)}accept/", {"name": name} if name else {})
    return output.follow(client, operation, wait, timeout)


@app.command("end")
def end(
    share: Share,
    confirm: Annotated[str, typer.Option(help="The namespace, once the offer was accepted.")] = "",
    wait: Wait = True,
    timeout: Timeout = 300,
) -> int:
    """Withdraw, decline or end a share. This deletes its namespace with all services and data."""
    client = connected()
    return output.follow(client, client.post(f"{_address(client, share)}end/", {"confirm": confirm}), wait, timeout)
