"""Commands for installed services."""

from __future__ import annotations

import shlex
from typing import Annotated, Any

import typer
from rich.text import Text

from anywhere.cli.catalog import releases
from anywhere.cli.lib import errors, output, prices
from anywhere.cli.lib.client import Client, reference_of
from anywhere.cli.lib.completion import Namespace, ServiceName, clusters
from anywhere.cli.lib.errors import DONE
from anywhere.cli.lib.management import availability_text
from anywhere.cli.lib.session import connected
from anywhere.cli.lib.values import Files, Jsons, SetFiles, Sets, Strings, ValueOptions
from anywhere.cli.lib.waiting import HookTimeout, Timeout, Wait, WaitForEnd
from anywhere.cli.services import (
    binds,
    edits,
    exports,
    labels,
    major_upgrade,
    management,
    removal,
    sharing,
    sizing,
    stacks,
    undo,
    updates,
)
from anywhere.cli.services.binds import Binds
from anywhere.lib import helm_yaml

app = typer.Typer(no_args_is_help=True)
Cluster = Annotated[
    str,
    typer.Option("--cluster", help="The cluster, when several have a service of this name.", autocompletion=clusters),
]


@app.command("list")
def list_services(
    cluster: Cluster = "",
    namespace: Namespace = "",
    package: Annotated[str, typer.Option(help="Filter by package.")] = "",
    verdict: Annotated[
        str, typer.Option("--health", "--verdict", metavar="STATUS", help="Filter by health status, such as failed.")
    ] = "",
    label: Annotated[
        list[str] | None, typer.Option(help="Filter by label: KEY=VALUE, or KEY for any value. Repeatable.")
    ] = None,
    state: Annotated[str, typer.Option(help="present, uninstalled or all.")] = "present",
    everywhere: Annotated[bool, typer.Option("--all", help="List all environments, even in a linked folder.")] = False,
) -> None:
    """List the services."""
    client = connected()
    cluster, namespace = client.place(cluster, namespace, only_named=everywhere)
    found = client.pages(
        f"{client.org}services/", cluster=cluster, package=package, verdict=verdict, label=label or "", state=state
    )
    found = [service for service in found if namespace in ("", service["namespace"])]
    if output.options.json:
        output.document(found)
        return
    rows = [
        (s["name"], _package(s), s["server_version"] or s["version"], s["cluster"]["name"], s["namespace"],
         output.verdict(s), output.age(s["health"]["since"]), s["health"]["reason"])
        for s in found
    ]  # fmt: skip
    output.table(("NAME", "PACKAGE", "VERSION", "CLUSTER", "NAMESPACE", "HEALTH", "SINCE", ""), rows,
                 "No services yet. Find one: anywhere catalog search")  # fmt: skip


def _package(service: dict[str, Any]) -> str:
    return f"{service['package']['title']}{' (standby)' if service.get('is_standby') else ''}"


@app.command("show")
def show(name: ServiceName, cluster: Cluster = "", namespace: Namespace = "") -> None:
    """Show a service: its desired state, latest operation and health."""
    client = connected()
    service = client.get(f"services/{client.service(name, cluster, namespace)['id']}/")
    if output.options.json:
        output.document(service)
        return
    server = f"{service['package']['title']} {service['server_version']}".strip()
    place = f"{service['cluster']['name']}, namespace {service['namespace']}"
    output.out.print(Text.assemble((service["name"], "bold"), f"  {server} on {place}"))
    if environment := client.environments_of([service])[0]:
        output.out.print(f"Environment    {environment}")
    desired, operation = service["desired"], service["operation"]
    output.out.print(f"Desired        package {desired['version']}, plan {desired['plan'] or 'none'}")
    doing = f"{output.operation_label(operation)}: {operation['state']}" if operation else "nothing"
    output.out.print(Text(f"Operation      {doing}"))
    output.out.print(Text.assemble("Health         ", output.verdict(service), f"  {service['health']['reason']}"))
    management.print_summary(client, service)
    if service.get("has_variables") and not service.get("is_job"):
        urls = (one["url"] for one in client.get(f"services/{service['id']}/connect/")["endpoints"] if one["url"])
        url = next(urls, f"none; anywhere open {service['name']}{output.here()} opens it through the portal")
        output.out.print(Text(f"URL            {url}"), soft_wrap=True)
    if service.get("is_standby"):
        output.out.print(
            f"Role           read-only standby: anywhere standbys list {service['name']}{output.here()}", soft_wrap=True
        )
    if service.get("availability"):
        output.out.print(f"Availability   {availability_text(service['availability'])}", soft_wrap=True)
    if service.get("version_state") in ("withdrawn", "deprecated"):
        details = {key: service[name] for key, name in (("reason", "version_reason"), ("successor", "successor"))}
        notice = releases.version_text({"version": service["version"], "state": service["version_state"], **details})
        output.out.print(Text(f"Package        {notice}", "yellow"), soft_wrap=True)
    if service.get("deletion_protection"):
        output.out.print("Deletion       protected")
    if service.get("labels"):
        output.out.print(Text(f"Labels         {labels.labels_text(service['labels'])}"), soft_wrap=True)
    if service["costs"]:
        output.out.print("Requests       " + _costs(service["costs"]))


def _costs(costs: list[dict[str, Any]]) -> str:
    """Return "0.5 + 3 × 0.25 CPU, 1 GiB memory": resource requests grouped by unit."""
    parts: dict[str, list[str]] = {}
    for cost in costs:
        times = f"{cost['times']} × " if cost["times"] > 1 else ""
        parts.setdefault(cost["unit"], []).append(f"{times}{cost['each']}")
    names = {"cpu": "CPU", "gpu": "GPU"}
    return ", ".join(f"{' + '.join(each)} {names.get(unit, unit)}" for unit, each in parts.items())


@app.command("values")
def values(
    name: ServiceName,
    merged: Annotated[bool, typer.Option("--all", help="With the values of the chart and the plan.")] = False,
    cluster: Cluster = "",
    namespace: Namespace = "",
) -> None:
    """Print the values that were set for a service, as YAML; secrets are masked."""
    client = connected()
    found = client.get(f"services/{client.service(name, cluster, namespace)['id']}/values/")
    if output.options.json:
        output.document(found)
    else:
        output.file(found["merged_yaml"] if merged else helm_yaml.to_yaml(found["values"]))


@app.command("change")
def change(
    name: ServiceName,
    cluster: Cluster = "",
    namespace: Namespace = "",
    plan: Annotated[str, typer.Option(help="The new plan.")] = "",
    version: Annotated[str, typer.Option(help="The new version.")] = "",
    files: Files = None,
    sets: Sets = None,
    plan_size: Annotated[
        bool | None,
        typer.Option("--plan-size/--keep-size", help="With --plan: use its number of pods, or keep the scaled one."),
    ] = None,
    strings: Strings = None,
    jsons: Jsons = None,
    set_files: SetFiles = None,
    bind: Binds = None,
    hook_timeout: HookTimeout = 0,
    use_cluster_settings: Annotated[
        bool, typer.Option("--use-cluster-settings", help="Use the cluster's current mirrors and SELinux setting.")
    ] = False,
    dry_run: Annotated[bool, typer.Option("--dry-run", help="Only show what would change.")] = False,
    wait: Wait = False,
    timeout: Timeout = 900,
) -> int:
    """Change values, plan or version. Anything omitted stays unchanged; null resets a value to its default."""
    client = connected()
    service = client.service(name, cluster, namespace)
    body: dict[str, Any] = {key: value for key, value in (("plan", plan), ("version", version)) if value}

    def form() -> Any:
        return client.form(reference_of(service["package"]), version or service["version"])

    given = ValueOptions(files, sets, strings, jsons, set_files).read(form)
    if bind:
        where = {"cluster": service["cluster"]["id"], "namespace": service["namespace"]}
        given = binds.with_bindings(client, form(), where, bind, given or {})
    if given is not None:
        body["values"] = given
    if hook_timeout:
        body["hook_seconds"] = hook_timeout
    if use_cluster_settings:
        body["use_cluster_settings"] = True
    if not body:
        raise errors.nothing_to_change("--plan, --version, --bind, --hook-timeout, -f or --set")
    if plan:
        body["sizes"] = "plan" if edits.takes_plan_size(client, service, body, plan_size) else "keep"
    if dry_run:
        return edits.plan(client, f"services/{service['id']}/", {**body, "merge": True}, timeout)
    prices.before_change(client, f"services/{service['id']}/", {**body, "merge": True})
    return output.follow(client, edits.patch(client, service, body), wait, timeout)


@app.command("rollback", hidden=True)
def rollback(
    name: ServiceName,
    revision: Annotated[int, typer.Argument(help="The revision, as in the history; the previous one by default.")] = 0,
    cluster: Cluster = "",
    namespace: Namespace = "",
    wait: Wait = False,
    timeout: Timeout = 900,
) -> int:
    """Roll back to an earlier revision; by default, undo the last change."""
    client = connected()
    service = client.service(name, cluster, namespace)
    operation = client.act(service, "rollback", {"revision": revision or _before_last_change(client, service)})
    return output.follow(client, operation, wait, timeout)


def _before_last_change(client: Client, service: dict[str, Any]) -> int:
    """Return the revision from before the last change: the current one, if that change has left no revision."""
    older = [one for one in client.pages(f"services/{service['id']}/history/") if one["can_roll_back"]]
    if not older:
        raise errors.no_earlier_revision(service["name"])
    return int(older[0]["revision"])


@app.command("scale")
def scale(
    name: ServiceName,
    replicas: Annotated[int, typer.Argument(help="The new number of replicas.")],
    component: Annotated[str, typer.Option(help="The component, when the service has several.")] = "",
    cluster: Cluster = "",
    namespace: Namespace = "",
    wait: Wait = False,
    timeout: Timeout = 900,
) -> int:
    """Set the number of replicas of a service."""
    client = connected()
    service = client.service(name, cluster, namespace)
    body = {"replicas": replicas} | ({"component": component} if component else {})
    prices.before_change(client, f"services/{service['id']}/", body)
    return output.follow(client, client.act(service, "scale", body), wait, timeout)


@app.command("share")
def share(
    name: ServiceName,
    domain: Annotated[str, typer.Argument(help="The domain, such as notes.example.org.")] = "",
    issuer: Annotated[str, typer.Option(help="The issuer of cert-manager that issues the certificate.")] = "",
    tls_secret: Annotated[str, typer.Option(help="The Secret of the namespace that has the certificate.")] = "",
    gateway: Annotated[str, typer.Option(help="The Gateway that routes to it, as namespace/name, or: ingress.")] = "",
    stop: Annotated[bool, typer.Option("--stop", help="Remove the domain.")] = False,
    cluster: Cluster = "",
    namespace: Namespace = "",
    dry_run: Annotated[bool, typer.Option("--dry-run", help="Only show what would change.")] = False,
    wait: Wait = False,
    timeout: Timeout = 900,
) -> int:
    """Expose a service on a domain. Without one, show the domain it has and the DNS records to create."""
    client = connected()
    service = client.service(name, cluster, namespace)
    address = f"services/{service['id']}/"
    if not domain and not stop:
        return sharing.show(client.get(f"{address}connect/"))
    requested = None if stop else sharing.domain_request(client, address, domain, issuer, tls_secret, gateway)
    if dry_run:
        return edits.plan(client, address, {"domain": requested, "merge": True}, timeout)
    seen = service["desired"]["generation"]
    return output.follow(client, client.call("PATCH", address, {"domain": requested}, seen=seen), wait, timeout)


@app.command("retry")
def retry(
    name: ServiceName,
    adopt: Annotated[bool, typer.Option("--adopt", help="Adopt existing objects that belong to no release.")] = False,
    recreate_jobs: Annotated[
        bool, typer.Option("--recreate-jobs", help="Delete finished jobs that cannot be changed, and recreate them.")
    ] = False,
    skip_hooks: Annotated[bool, typer.Option("--skip-hooks", help="Skip the chart's hooks this time.")] = False,
    skip_backup: Annotated[bool, typer.Option("--skip-backup", help="Upgrade without taking a backup first.")] = False,
    hook_timeout: HookTimeout = 0,
    cluster: Cluster = "",
    namespace: Namespace = "",
    wait: Wait = False,
    timeout: Timeout = 900,
) -> int:
    """Apply the desired state again."""
    client = connected()
    service = client.service(name, cluster, namespace)
    permissions = {"adopt": adopt, "recreate_jobs": recreate_jobs, "skip_hooks": skip_hooks, "skip_backup": skip_backup}
    body: dict[str, Any] = {"hook_seconds": hook_timeout} if hook_timeout else {}
    if allowed := [permission for permission, is_allowed in permissions.items() if is_allowed]:
        body["ways"] = allowed
    return output.follow(client, client.act(service, "retry", body), wait, timeout)


@app.command("restart")
def restart(
    name: ServiceName, cluster: Cluster = "", namespace: Namespace = "", wait: Wait = False, timeout: Timeout = 1800
) -> int:
    """Replace the pods of a service in a rolling restart; its values and volumes stay."""
    client = connected()
    return output.follow(client, client.act(client.service(name, cluster, namespace), "restart"), wait, timeout)


@app.command("probe")
def probe(name: ServiceName, cluster: Cluster = "", namespace: Namespace = "", timeout: Timeout = 600) -> int:
    """Probe a service as a client: log in, write and read, or request its web UI."""
    client = connected()
    service = client.service(name, cluster, namespace)
    return output.follow(client, client.post(f"services/{service['id']}/probe/"), True, timeout)


@app.command("test")
def run_tests(name: ServiceName, cluster: Cluster = "", namespace: Namespace = "", timeout: Timeout = 1800) -> int:
    """Run the tests of a service's chart, as `helm test` does."""
    client = connected()
    service = client.service(name, cluster, namespace)
    return output.follow(client, client.post(f"services/{service['id']}/test/"), True, timeout)


@app.command("suspend")
def suspend(
    name: ServiceName,
    force: Annotated[bool, typer.Option("--force", help="Even if other services are bound to it.")] = False,
    cluster: Cluster = "",
    namespace: Namespace = "",
    wait: WaitForEnd = False,
    timeout: Timeout = 900,
) -> int:
    """Stop the pods and schedules of a service; its data, values and address stay."""
    client = connected()
    service = client.service(name, cluster, namespace)
    operation = client.act(service, "suspend", {"force": force})
    return output.follow(client, operation, wait, timeout, f"{service['name']} is suspended.")


@app.command("resume")
def resume(
    name: ServiceName, cluster: Cluster = "", namespace: Namespace = "", wait: Wait = False, timeout: Timeout = 900
) -> int:
    """Start a suspended service again, at the size that it had."""
    client = connected()
    return output.follow(client, client.act(client.service(name, cluster, namespace), "resume"), wait, timeout)


@app.command("run")
def run(
    name: ServiceName,
    procedure: Annotated[str, typer.Argument(help="Which procedure; without it, they are listed.")] = "",
    yes: Annotated[bool, typer.Option("--yes", help="Do not ask for confirmation.")] = False,
    cluster: Cluster = "",
    namespace: Namespace = "",
    wait: WaitForEnd = False,
    timeout: Timeout = 3600,
) -> int:
    """Run a procedure of the package, such as a repair or a test of failover."""
    client = connected()
    service = client.service(name, cluster, namespace)
    listed = client.get(f"services/{service['id']}/procedures/")
    offered, off = listed["results"], {row["name"]: row for row in listed.get("switched_off", [])}
    if not procedure:
        advised = {row["name"]: row["settings"] for row in off.values() if not row.get("is_for_bound_store")}
        return _procedures(name, offered, advised)
    chosen = next((one for one in offered if one["name"] == procedure), None)
    if chosen is None and procedure not in off:  # for one that is switched off, the portal says how to switch it on
        raise errors.procedure_not_found(name, procedure, [one["name"] for one in offered])
    if chosen and chosen["danger"] and not yes:
        output.confirm(chosen["title"], chosen["danger"])
    operation = client.act(service, f"procedures/{procedure}")
    return output.follow(client, operation, wait, timeout)


def _procedures(name: str, offered: list[dict[str, Any]], off: dict[str, list[str]]) -> int:
    if output.options.json:
        output.document(offered)
    else:
        rows = [(one["name"], one["title"], one["summary"], one["danger"]) for one in offered]
        output.table(
            ("NAME", "TITLE", "", "WARNING"),
            rows,
            f"{name} has no procedure that can be run now.",
        )
        for procedure, settings in off.items():
            sets = shlex.join(word for one in settings for word in ("--set", one))
            hint = f"{procedure} is disabled. To enable it: anywhere services change {name}{output.here()} {sets}"
            output.out.print(Text(hint), soft_wrap=True)
    return DONE


@app.command("nodes", hidden=True)
@app.command("pods")
def pods(name: ServiceName, cluster: Cluster = "", namespace: Namespace = "") -> None:
    """Show the pods of a service, with the state that they report."""
    client = connected()
    found = client.get(f"services/{client.service(name, cluster, namespace)['id']}/nodes/")["results"]
    if output.options.json:
        output.document(found)
        return
    rows = [
        (n["name"], n["title"], "ready" if n["ready"] else "not ready", n["role"] or "", _lag_text(n["lag"]), n["node"],
         n["zone"], n["problem"])
        for n in found
    ]  # fmt: skip
    columns = ("POD", "KIND", "STATE", "ROLE", "LAG", "NODE", "ZONE", "")
    output.table(columns, rows, "Its package does not describe its pods.")


def _lag_text(lag: dict[str, Any] | None) -> str:
    return f"{lag['value']:g} {lag['unit']}" if lag else ""


@app.command("events")
def events(name: ServiceName, cluster: Cluster = "", namespace: Namespace = "") -> None:
    """Show the events of a service, newest first."""
    client = connected()
    found = client.get(f"services/{client.service(name, cluster, namespace)['id']}/events/")["results"]
    if output.options.json:
        output.document(found)
        return
    rows = [(output.age(e["at"]), e["kind"], e["reason"], e["object"], e["message"]) for e in found]
    output.table(("AGE", "KIND", "REASON", "OBJECT", "MESSAGE"), rows, "There are no events.")


@app.command("history")
def history(name: ServiceName, cluster: Cluster = "", namespace: Namespace = "") -> None:
    """Show the revisions of a service, newest first."""
    client = connected()
    found = client.pages(f"services/{client.service(name, cluster, namespace)['id']}/history/")
    if output.options.json:
        output.document(found)
        return
    rows = [
        (r["revision"], r["status"], r["server_version"], r["version"], r["plan"], output.age(r["at"]), r["summary"])
        for r in found
    ]
    output.table(
        ("REVISION", "STATUS", "VERSION", "PACKAGE", "PLAN", "AGE", "CHANGE"), rows, "It has no revisions yet."
    )


@app.command("uninstall", hidden=True)
def uninstall(
    context: typer.Context,
    name: ServiceName,
    cluster: Cluster = "",
    namespace: Namespace = "",
    delete_data: Annotated[bool, typer.Option("--delete-data", help="Delete its volumes too, permanently.")] = False,
    delete_data_later: undo.DeleteDataLater = False,
    confirm: Annotated[str, typer.Option(help="The service's name, to confirm that its data is deleted.")] = "",
    force: Annotated[bool, typer.Option("--force", help="Even if other services are bound to it.")] = False,
    forget: Annotated[
        bool, typer.Option("--forget", help="Only remove it from the portal; leave everything in the cluster.")
    ] = False,
    skip_hooks: Annotated[
        bool, typer.Option("--skip-hooks", help="Skip the chart's hooks, and whatever they would save or clean up.")
    ] = False,
    skip_backup: Annotated[
        bool, typer.Option("--skip-backup", help="Delete the data without taking a backup first.")
    ] = False,
    dry_run: Annotated[bool, typer.Option("--dry-run", help="Only show what would be deleted and retained.")] = False,
    wait: WaitForEnd = False,
    timeout: Timeout = 900,
) -> int:
    """Uninstall a service or a stack; by default its volumes are retained. It first lists what is deleted."""
    client = connected()
    found = client.namesakes("service", name, cluster, namespace)
    takes_stacks = context.parent is context.find_root()  # as `install` does, unlike `services uninstall`
    if not found and takes_stacks and client.namesakes("stack", name, cluster, namespace):
        if force or forget or skip_hooks or skip_backup:
            raise errors.only_for_services(name)
        return stacks.uninstall(
            name, cluster, namespace, delete_data=delete_data, delete_data_later=delete_data_later, confirm=confirm,
            dry_run=dry_run, wait=wait, timeout=timeout,
        )  # fmt: skip
    service = client.only("service", name, found)
    if dry_run or not (forget or output.options.json or service.get("deletion_protection")):
        removal.show(client.get(f"services/{service['id']}/uninstall/"), delete_data)
    if dry_run:
        return DONE
    body = {"delete_data": delete_data, "confirm": confirm} if delete_data else {}
    body |= {"delete_data_later": True, "confirm": confirm} if delete_data_later else {}
    body |= {"force": True} if force else {}
    body |= {"forget": True} if forget else {}
    body |= {"skip_hooks": True} if skip_hooks else {}
    body |= {"skip_backup": True} if skip_backup else {}
    done = f"{service['name']} is {'removed from the portal' if forget else 'uninstalled'}."
    operation = client.uninstall(f"services/{service['id']}/", body, service["desired"]["generation"])
    return output.follow(client, operation, wait, timeout, done)


app.command("bindable")(binds.bindable)
app.command("follow")(releases.follow)
app.command("label")(labels.label)
app.command("updates")(updates.updates)
app.command("upgrade")(major_upgrade.upgrade)
app.command("export")(exports.export)
app.command("deleted")(undo.deleted)
app.command("restore")(undo.restore)
app.command("delete-data")(undo.delete_data)
app.command("protect")(undo.protect)
app.command("right-size")(sizing.right_size)
