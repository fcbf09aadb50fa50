"""Makes a service public. Its certificate needs the address, which is known only once the load balancer exists."""

from __future__ import annotations

from datetime import UTC, datetime
from typing import Any

from anywhere.clusters.operations import inventory
from anywhere.kubernetes.objects import name_of, text_at
from anywhere.operations.errors import CheckAgain
from anywhere.operations.models import Operation
from anywhere.operations.registry import handler
from anywhere.operations.run import Run
from catalog.rules.values import find, put
from services.core.actions.service_requests import request_patch
from services.core.models import Service
from services.core.operations import children
from services.core.operations.probing.probe_step import refresh_mounts
from services.core.operations.release.live_objects import read_live_objects
from services.core.operations.release.opened_release import opened_release
from services.core.rules.network import connection
from services.core.selectors.effective_values import merged_values
from services.exposure import errors, selectors

STEPS = (
    ("open", "Require TLS and apply the IP allowlist"),
    ("address", "Wait for its public address"),
    ("certificate", "Add the address to its certificate"),
    ("reload", "Reload the certificate on the servers"),
)
ADDRESS_MINUTES, RECHECK_SECONDS = 5, 5
RELOAD_SECONDS = 18  # a pod signs within 10 seconds, and its server looks every 5


@handler("make_public", steps=STEPS, deadline_seconds=3600, stops_itself=True)
def make_public(run: Run) -> None:
    """Open a load balancer to the addresses of the input."""
    children.stop_if_requested(run)
    service = Service.objects.select_related("version").get(pk=str(run.operation.subject_id))
    opened = {
        "service": {"type": "LoadBalancer", "allowedAddresses": run.input["allowed"]},
        "tls": {"enabled": True, "required": True}, "networkPolicy": {"clients": "anywhere"},
    }  # fmt: skip
    summary = "Create a load balancer, with TLS required"
    children.delegate_in_turn(
        run, "open", lambda: request_patch(service, None, summary, lambda _: opened), summary=summary
    )
    if not run.is_done("address"):
        with run.step("address"):
            addresses = _addresses(run)
            run.save_checkpoint(hosts=list(dict.fromkeys(entry["host"] for entry in addresses)), addresses=addresses)
    hosts, named = run.checkpoint["hosts"], "Add the public address to the certificate"
    path = selectors.declared(service).get("addresses")

    def with_hosts(row: Service) -> dict[str, Any]:
        patch = {"tls": {"hosts": list(dict.fromkeys([*find(merged_values(row), "tls.hosts"), *hosts]))}}
        return put(patch, path, run.checkpoint["addresses"]) if path else patch

    def request() -> Operation | None:
        values = merged_values(service)
        is_advertised = not path or find(values, path) == run.checkpoint["addresses"]
        is_known = is_advertised and set(hosts) <= set(find(values, "tls.hosts"))
        return None if is_known else request_patch(service, None, named, with_hosts)

    if children.delegate_in_turn(run, "certificate", request, summary=named):
        with run.step("reload"), opened_release(run) as (service, gateways, manifest):
            for pod in read_live_objects(gateways.kubernetes, manifest, service.namespace, events=False).pods:
                refresh_mounts(gateways, service, name_of(pod))
            run.sleep(RELOAD_SECONDS)
    run.skip("reload", "It already has the address.")
    run.result = {"hosts": hosts}


def _addresses(run: Run) -> list[dict[str, str]]:
    """Return the Service and host of each load balancer, once all have one."""
    with opened_release(run) as (service, gateways, manifest):
        services = [one for one in manifest if one.get("kind") == "Service"]
        live = read_live_objects(gateways.kubernetes, services, service.namespace, events=False).objects
    pairs = dict.fromkeys((point["service"], point["host"]) for point in connection.addresses(live))
    balanced = {name_of(entry) for entry in services if text_at(entry, "spec", "type") == "LoadBalancer"}
    if pairs and balanced <= {name for name, _ in pairs}:
        inventory.read_soon(service.cluster_id)
        return [{"service": f"{service.namespace}/{name}", "host": host} for name, host in pairs]
    opened = children.find(run)
    if (
        opened
        and opened.finished_at
        and (datetime.now(UTC) - opened.finished_at).total_seconds() > 60 * ADDRESS_MINUTES
    ):
        raise errors.no_address(ADDRESS_MINUTES)
    raise CheckAgain(RECHECK_SECONDS)
