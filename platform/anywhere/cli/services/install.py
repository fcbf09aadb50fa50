"""The install command."""

from __future__ import annotations

import shlex
from contextlib import suppress
from functools import cache, partial
from typing import Annotated, Any

import typer
from rich.text import Text

from anywhere.cli.catalog import releases
from anywhere.cli.lib import completion, errors, output, prices
from anywhere.cli.lib.client import Client, reference_of
from anywhere.cli.lib.packages import package_to_install
from anywhere.cli.lib.session import connected
from anywhere.cli.lib.values import Files, Jsons, SetFiles, Sets, Strings, ValueOptions
from anywhere.cli.lib.waiting import HookTimeout, Timeout, Wait
from anywhere.cli.services import binds, labels, management
from anywhere.cli.services.binds import Binds

CHECKED = ("name", "plan", "version", "namespace", "without", "values")  # the choices that preflight takes
LEVELS = {"error": "red", "warning": "yellow"}


def install(
    package: Annotated[
        str,
        typer.Argument(help="The package or stack, as in anywhere catalog search.", autocompletion=completion.packages),
    ],
    name: Annotated[
        str, typer.Argument(help="The name of the new service; the services of a stack are named after it.")
    ],
    cluster: Annotated[
        str, typer.Option(help="Without a project: needed when there are several.", autocompletion=completion.clusters)
    ] = "",
    plan: Annotated[str, typer.Option(help="The plan; the recommended one by default.")] = "",
    version: Annotated[str, typer.Option(help="The version; the newest by default.")] = "",
    namespace: Annotated[str, typer.Option(help="Without a project: by default one named like the service.")] = "",
    files: Files = None,
    sets: Sets = None,
    strings: Strings = None,
    jsons: Jsons = None,
    set_files: SetFiles = None,
    bind: Binds = None,
    without: Annotated[list[str] | None, typer.Option(help="A member of a stack to omit.")] = None,
    hook_timeout: HookTimeout = 0,
    label: Annotated[list[str] | None, typer.Option(help="A label of the service, as name=value. Repeatable.")] = None,
    managed: Annotated[
        bool, typer.Option("--managed", help="Let its provider manage it. With --dry-run, read first what that grants.")
    ] = False,
    dry_run: Annotated[bool, typer.Option("--dry-run", help="Only check whether it fits the cluster.")] = False,
    wait: Wait = False,
    timeout: Timeout = 900,
) -> int:
    """Install a package or a stack. Prefix a stack's values with the member: --set kafka.replicas=3."""
    client = connected()
    found = package_to_install(client, package)
    _warn_if_deprecated(found, version)
    what = found["kind"]
    if without and what != "stack":
        raise errors.without_needs_stack(package)
    if hook_timeout and what == "stack":
        raise errors.stack_without_hooks()
    if label and what == "stack":
        raise errors.stack_without_labels()
    package = reference_of(found)
    cluster, namespace = client.destination(cluster, namespace)
    body: dict[str, Any] = {what: package, "name": name, "cluster": cluster}
    form = cache(partial(client.form, package, version or found["version"]))
    values = ValueOptions(files, sets, strings, jsons, set_files).read(form)
    if bind:
        place = {"cluster": body["cluster"], "namespace": namespace or name}
        values = binds.with_bindings(client, form(), place, bind, values or {})
        without = [*{*(without or ()), *binds.replaced_members(form(), values)}]
    chosen = {
        "plan": plan, "version": version, "namespace": namespace, "without": without, "values": values,
        "hook_seconds": hook_timeout, "labels": labels.read(label or ()),
    }  # fmt: skip
    body |= {key: value for key, value in chosen.items() if value}
    if managed:
        management.print_package_consent(client, package)
        body["managed"] = True
    checked = {key: body[key] for key in CHECKED if key in body} | {"package": package, "clusters": [cluster]}
    if dry_run:
        return _preflight(client, checked, timeout)
    prices.before_install(client, checked)
    address = {"package": "services/", "stack": "stacks/"}[what]
    operation = client.post(client.org + address, body)
    code = output.follow(client, operation, wait, timeout)
    if code == errors.DONE and not output.options.json:
        with suppress(errors.CliError):
            _offer_backup_storage(client, found, plan, operation["subject"])
    if wait and code == errors.DONE and not output.options.json:
        with suppress(errors.CliError):  # it is installed, also when the portal does not answer now
            _print_installed(client, address, operation["subject"]["id"])
    return code


def _preflight(client: Client, body: dict[str, Any], timeout: float) -> int:
    """Print what the checks before an install find on a cluster; return REFUSED if it would be refused."""
    (found,) = output.answer(client, client.post(f"{client.org}preflight/", body), timeout)["clusters"]
    fits = found["verdict"] != "no"
    output.result(found, f"{body['name']} {'fits' if fits else 'does not fit'} on {found['cluster']['name']}.")
    for finding in [] if output.options.json else found["findings"]:
        text = " ".join(filter(None, (f"{finding['title']}.", finding.get("detail"), finding.get("fix"))))
        output.out.print(Text(text, LEVELS.get(finding["level"], "dim")), soft_wrap=True)
    prices.show(found.get("price"), is_result=True)
    return errors.DONE if fits else errors.REFUSED


def _warn_if_deprecated(package: dict[str, Any], version: str) -> None:
    """Print the publisher's notice on standard error if the version is deprecated."""
    for each in package.get("versions") or ():
        if each["version"] == (version or package["version"]) and each.get("state") == "deprecated":
            notice = f"Warning: {package['name']} {releases.version_text(each)}"
            output.err.print(Text(notice, "yellow"), soft_wrap=True)


def _offer_backup_storage(client: Client, package: dict[str, Any], plan: str, subject: dict[str, Any]) -> None:
    """Say how to get backups for a service with volumes, while the organization has no backup storage."""
    plans = [one for one in package.get("plans") or () if plan in ("", one["name"])]
    is_stack = subject["type"] != "service"
    service = client.get(f"stacks/{subject['id']}/")["members"][0] if is_stack else subject
    address = f"services/{service['id']}/volume-backups/"
    if plans and all((one.get("requests") or {}).get("storage") for one in plans):
        is_needed = not client.get(f"{client.org}backup-storage/")["bucket"]
        is_needed = is_needed and not client.get(address).get("is_simulated")
    else:  # its volumes are known only once they exist
        is_needed = not is_stack and client.get(address)["status"]["state"] == "no_storage"
    if is_needed:
        name = "SERVICE" if is_stack else subject["name"]
        advice = (
            f"`anywhere backups storage set` (an owner, once), then `anywhere backups schedule {name}{output.here()}`"
        )
        output.err.print(Text(f"There is no backup storage. To get backups: {advice}.", "yellow"), soft_wrap=True)


def _print_installed(client: Client, address: str, subject_id: str) -> None:
    """Print the closing line; on standard error, since standard output may be piped to kubectl."""
    made = client.get(f"{address}{subject_id}/")
    way, verb, target = "Connect", ["connect"], made["name"]
    if address == "stacks/":
        way, verb = "See which services to connect to", ["stacks", "show"]
        if app := next((one["name"] for one in made["members"] if one.get("is_application")), ""):
            way, verb, target = f"`anywhere connect {app} --show` has its login. Open it", ["open"], app
    elif made.get("is_job", made.get("has_runs")):
        way, verb = "See its runs", ["runs", "list"]
    org = ["--org", output.options.org] if output.options.org else []
    place = output.here().split() or ["--cluster", made["cluster"]["name"], "--namespace", made["namespace"]]
    command = shlex.join(["anywhere", *org, *verb, target, *place])
    output.err.print(Text(f"{made['name']} is installed. {way}: {command}"), soft_wrap=True)
