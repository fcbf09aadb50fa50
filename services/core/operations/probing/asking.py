"""One probe of a service: its package's command or HTTP request, or whether its main Service has a ready endpoint.

HTTP requests go by port forwarding to a ready pod behind the Service, which no network policy or firewall blocks.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from contextlib import suppress
from dataclasses import replace
from typing import Any

from anywhere.clusters.gateways import Gateways
from anywhere.kubernetes import kinds, service_ports
from anywhere.kubernetes.errors import CommandTimedOut, Forbidden, GatewayError, Stopped
from anywhere.kubernetes.gateway import KubernetesGateway, Object, Ref
from anywhere.kubernetes.health.workloads import counts
from anywhere.kubernetes.objects import kind_of, mapping_at, name_of
from anywhere.lib import redact
from catalog.rules.definition import is_job
from services.core import extensions
from services.core.models import Service
from services.core.operations.procedures.pods import CommandTarget
from services.core.operations.release import binding
from services.core.operations.release.live_objects import read_live_objects
from services.core.rules.network import connection
from services.core.rules.observing import probes
from services.core.rules.observing.probes import ProbeResult, ProbeState

LOG_LINES, SHOWN_LINES, LOGGED_PODS = 200, 20, 3
SCALED_TO_ZERO = ProbeResult(ProbeState.IDLE, "It is asleep, or scaled to zero.")
Entry = Mapping[str, Any]


def ask(gateways: Gateways, service: Service, values: Mapping[str, Any], found: Entry | None = None) -> ProbeResult:
    """Return the result of one probe; raise GatewayError when the cluster's objects cannot be read.

    `found` is the service's binding, if the caller has just read it.
    """
    entry = probes.declared(service.version.definition, values)
    try:
        if entry is None:
            result = _ask_main_service(gateways, service, found)
        else:
            result = (_run_command if "command" in entry else _request)(gateways.kubernetes, service, entry, values)
    except Forbidden as error:
        message = f"The portal's account in the cluster lacks a permission. {error.detail}"
        result = ProbeResult(ProbeState.UNKNOWN, message, is_final=True)
    if entry and result.state == ProbeState.FAILED and not entry.get("required", True):
        result = replace(result, state=ProbeState.WARNING)
    for find_problem in extensions.KNOWN_PROBLEMS:
        if not result.verdict and (problem := find_problem(service)):
            result = ProbeResult(ProbeState.WARNING, problem, is_final=True)
    return replace(result, message=redact.text(result.message, service.secret_texts, 480))


def _target(kubernetes: KubernetesGateway, service: Service, entry: Entry) -> CommandTarget:
    target = CommandTarget.of(kubernetes, service, entry.get("component", ""))
    return replace(target, container=entry.get("container", target.container))


def _run_command(kubernetes: KubernetesGateway, service: Service, entry: Entry, values: Entry) -> ProbeResult:
    target = _target(kubernetes, service, entry)
    if not (pods := target.ready()):
        if (owner := target.owner()) is None:
            return ProbeResult(ProbeState.UNKNOWN, f"It has no workload {target.workload}.", is_final=True)
        failed = ProbeResult(ProbeState.FAILED, f"No pod of {target.workload} is ready.")
        return failed if counts(owner).desired else SCALED_TO_ZERO
    pod, command = pods[0], probes.command_of(entry, service.name, service.namespace, values)
    try:
        ran = target.run(pod, command, entry.get("timeoutSeconds", probes.SECONDS))
    except CommandTimedOut as error:
        return _command_failed(kubernetes, service, pod, [error.detail])
    except Stopped, Forbidden:
        raise
    except GatewayError as error:  # the way to the pod is broken, which says nothing about the service
        return ProbeResult(ProbeState.UNKNOWN, error.detail)
    if ran.exit_code in probes.NOT_PROBED_EXIT_CODES:
        return ProbeResult(ProbeState.UNKNOWN, ran.error_lines[-1], is_final=True)
    if ran.exit_code == probes.WARNING_EXIT_CODE:
        return ProbeResult(ProbeState.WARNING, ran.error_lines[-1], name_of(pod))
    return (
        _command_failed(kubernetes, service, pod, ran.error_lines) if ran.exit_code else ProbeResult(ProbeState.PASSED)
    )


def _command_failed(kubernetes: KubernetesGateway, service: Service, pod: Object, lines: Sequence[str]) -> ProbeResult:
    """Return the failure, unless a network policy may keep the pod from its own Service: clients may still reach it."""
    failed = ProbeResult(ProbeState.FAILED, lines[-1], name_of(pod), [line[:400] for line in lines[-SHOWN_LINES:]])
    if probes.is_network_problem(failed.message) and (policy := _egress_policy(kubernetes, service.namespace, pod)):
        blocked = f"{policy} may keep {name_of(pod)} from its own Service."
        return ProbeResult(ProbeState.UNKNOWN, f"{blocked} {failed.message}", may_be_blocked=True)
    return failed


def _egress_policy(kubernetes: KubernetesGateway, namespace: str, pod: Object) -> str:
    """Name what may limit a pod's egress, or return "". The portal may not read a network plugin's own policies."""
    with suppress(Forbidden):
        for policy in kubernetes.list(kinds.collection("NetworkPolicy"), namespace):
            if probes.restricts_egress(policy, pod):
                return f"The NetworkPolicy {name_of(policy)}"
    served = {version.rpartition("/")[2] for version in kubernetes.api_versions()}
    return next((f"A {kind}" for kind in probes.PLUGIN_POLICIES if kind in served), "")


def _request(kubernetes: KubernetesGateway, service: Service, entry: Entry, values: Entry) -> ProbeResult:
    target = _target(kubernetes, service, entry)
    if target.replicas() == 0:
        return SCALED_TO_ZERO
    points = connection.endpoints(service.version.definition, [], service.name, service.namespace)
    point = next(one for one in points if one["name"] == entry["endpoint"])
    if (live := kubernetes.find(Ref.named("Service", point["service"], service.namespace))) is None:
        return ProbeResult(ProbeState.UNKNOWN, f"It has no Service {point['service']}.", is_final=True)
    if not (behind := _ready_pods(kubernetes, live, service.namespace, point["port"])):
        return _no_endpoint(point)
    (pod, port), path, seconds = behind[0], probes.path_of(entry, values), entry.get("timeoutSeconds", probes.SECONDS)
    try:
        answer = kubernetes.ask_pod(
            service.namespace, pod, port, path, host=probes.host_of(entry, values), seconds=seconds
        )
    except Stopped, Forbidden:
        raise
    except GatewayError as error:
        if error.code == "pod.no_response":
            return ProbeResult(ProbeState.FAILED, f"GET {path} fails. {error.detail}", pod)
        is_closed = error.code == "pod.port_closed"  # the pod is ready, so it listens on its own address only
        return ProbeResult(
            ProbeState.UNKNOWN, f"{pod} does not listen on 127.0.0.1:{port}." if is_closed else error.detail
        )
    if probes.is_answer(entry, answer.status):
        return ProbeResult(ProbeState.PASSED, f"GET {path} answers {answer.status}.")
    pod, lines = _log_with_exception(target, pod)
    body = redact.text(answer.body.decode(errors="replace"), target.secrets)
    message = probes.http_problem(path, answer.status, body, probes.last_exception(lines))
    return ProbeResult(ProbeState.FAILED, message, pod, lines[-SHOWN_LINES:])


def _log_with_exception(target: CommandTarget, asked: str) -> tuple[str, list[str]]:
    """Return a pod and its log, which names an exception if any does. A router may have passed the request on."""
    found: list[tuple[str, list[str]]] = []
    with suppress(GatewayError):
        for pod in sorted(target.ready(), key=lambda one: name_of(one) != asked)[:LOGGED_PODS]:
            lines = target.kubernetes.logs(target.namespace, name_of(pod), target.container or None, tail=LOG_LINES)
            text = redact.text("\n".join(lines), target.secrets, sum(map(len, lines)) + 10 * LOG_LINES)
            found.append((name_of(pod), [line[:400] for line in text.splitlines()]))
            if probes.last_exception(found[-1][1]):
                return found[-1]
    return found[0] if found else (asked, [])


def _ask_main_service(gateways: Gateways, service: Service, found: Entry | None) -> ProbeResult:
    if found is None and (newest := gateways.helm.status(service.name, service.namespace)):
        # The stored binding is that of the last operation that succeeded.
        found = binding.read(
            service, gateways, gateways.helm.manifest(service.name, service.namespace), newest.revision
        )
    point = next((one for one in (found or {}).get("endpoints", []) if one["scope"] == "inside"), None)
    if point is None or is_job(service.version.definition):
        return ProbeResult(ProbeState.IDLE, "It has no address for clients.")
    live = gateways.kubernetes.find(Ref.named("Service", point["service"], service.namespace))
    if live is None:
        return ProbeResult(ProbeState.UNKNOWN, f"Its namespace has no Service {point['service']}.", is_final=True)
    selector = mapping_at(live, "spec", "selector")
    if not selector or live["spec"].get("type") == "ExternalName":
        return ProbeResult(ProbeState.IDLE, f"The Service {point['service']} selects no pods.")
    if _ready_pods(gateways.kubernetes, live, service.namespace, point["port"]):
        return ProbeResult(ProbeState.PASSED, f"The Service {point['service']} has a ready endpoint.")
    manifest = gateways.helm.manifest(service.name, service.namespace)
    seen = read_live_objects(gateways.kubernetes, manifest, service.namespace, events=False).objects
    workloads = [obj for obj in seen if kind_of(obj) in kinds.ROLLED_OUT]
    selected = [obj for obj in workloads if probes.selects(selector, obj)]
    if selected and not any(counts(obj).desired for obj in selected):
        return SCALED_TO_ZERO
    jobs = [obj for obj in manifest if kind_of(obj) in ("Job", "CronJob")]
    if not selected and any(probes.selects(selector, job) for job in jobs):
        return ProbeResult(ProbeState.IDLE, f"The Service {point['service']} has pods only while a job runs.")
    has_operator = any(kinds.find(str(obj.get("apiVersion")), kind_of(obj)) is None for obj in manifest)
    is_expected = selected or (workloads and not has_operator)  # else something outside the release makes its pods
    return _no_endpoint(point) if is_expected else replace(_no_endpoint(point), state=ProbeState.WARNING)


def _ready_pods(kubernetes: KubernetesGateway, live: Object, namespace: str, port: int) -> list[tuple[str, int]]:
    selector = f"{service_ports.LABEL}={name_of(live)}"
    slices = kubernetes.list(kinds.collection("EndpointSlice"), namespace, label_selector=selector)
    return service_ports.ready_pods(slices, service_ports.port_name(live, port))


def _no_endpoint(point: Entry) -> ProbeResult:
    message = f"The Service {point['service']} has no ready endpoint for port {point['port']}."
    return ProbeResult(ProbeState.FAILED, f"{message} No ready pod matches its selector and its target port.")
