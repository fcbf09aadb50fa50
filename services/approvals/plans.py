"""The plan of an API call, derived from the audit entries, operations and services that it writes.

Every action is audited, so a new one needs approval unless it is listed in ROUTINE.
"""

from __future__ import annotations

import hashlib
import json
from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager
from contextvars import ContextVar
from dataclasses import dataclass, field
from typing import Any

from django.db.models import Model, Q

from anywhere.accounts.models import AuditEntry
from anywhere.clusters.models import Cluster
from anywhere.lib import helm_yaml, redact
from anywhere.operations.models import Operation
from services.approvals.selectors import guard_of_changes
from services.core.models import Service
from services.core.selectors.effective_values import disruptions, masked_values, merged_values

# These change no desired state and delete no data, or have a check of their own.
ROUTINE = {
    "service": {
        "restart", "resume", "back_up", "drill", "start_run", "stop_run", "label", "continue_policy",
        "support_message", "end_support", "approve_model", "reveal_credentials", "reveal_webhook_secret",
        "probe", "test", "cancel_import", "cancel_statement", "end_management", "provider_action",
    },
    "cluster": {"refresh", "configure_practice", "join_ask", "join_cancel", "replace_credential", "require_approval"},
    "automation": {"pause", "continue"},
    "operation": {"cancel"},
}  # fmt: skip


@dataclass
class PlannedStep:
    """One thing that a request does. `values` are a service's own values afterwards, as YAML with masked secrets."""

    cluster: str
    name: str
    summary: str
    details: list[str] = field(default_factory=list)
    changes: Sequence[Mapping[str, Any]] = ()
    values: str = ""


@dataclass
class CallRecord:
    """What a call has written."""

    entries: list[AuditEntry] = field(default_factory=list)
    operations: dict[str, Operation] = field(default_factory=dict)
    edited: dict[Any, Service] = field(default_factory=dict)
    noted: list[tuple[Cluster, PlannedStep]] = field(default_factory=list)
    topic: str = ""  # see `replace_earlier`


_current: ContextVar[CallRecord | None] = ContextVar("call_record", default=None)


@contextmanager
def recording() -> Iterator[CallRecord]:
    """Yield the record of what is written inside the block."""
    record = CallRecord()
    token = _current.set(record)
    try:
        yield record
    finally:
        _current.reset(token)


def on_save(instance: Model, created: bool, update_fields: frozenset[str] | None, **_: Any) -> None:
    """Add a saved row to the current record."""
    if (record := _current.get()) is None:
        return
    if isinstance(instance, AuditEntry):
        record.entries.append(instance)
    elif isinstance(instance, Operation) and created:
        record.operations[str(instance.pk)] = instance
    elif isinstance(instance, Service) and (created or "values" in (update_fields or ())):
        record.edited[instance.pk] = instance


def note(
    cluster: Cluster, name: str, summary: str, changes: Sequence[Mapping[str, Any]] = (),
    values: Mapping[str, Any] | None = None, *, guard: Cluster | None = None, details: Sequence[str] = (),
) -> None:  # fmt: skip
    """Add a step that the call's audit entries do not show, such as one that a worker takes later. Pass no secret.

    `guard` is the cluster whose rule applies, if that is another.
    """
    if record := _current.get():
        step = PlannedStep(cluster.name, name, summary, list(details), changes, _yaml(values))
        record.noted.append((guard or cluster, step))


def note_service(guard: Cluster, service: Service, summary: str, details: Sequence[str]) -> None:
    """Add a step that shows a service as it is now, under the rule of the cluster `guard`."""
    if record := _current.get():
        step = PlannedStep(service.cluster.name, service.name, summary, redact.data(details, service.secret_texts))
        record.noted.append((guard, _with_desired_state(step, service)))


def replace_earlier(topic: str) -> None:
    """Make this call outdate the caller's waiting requests of the same topic, also if it has nothing to do."""
    if record := _current.get():
        record.topic = topic_of(topic)


def topic_of(text: str) -> str:
    """Return a topic as held requests store it."""
    return hashlib.sha256(text.encode()).hexdigest()


def is_recording() -> bool:
    """Return whether the current call may need approval."""
    return _current.get() is not None


def steps_of(record: CallRecord, options: Mapping[str, Any]) -> list[tuple[Cluster, PlannedStep]]:
    """Return each step with the cluster whose rule applies; `options` are fields of a call about a single service."""
    edited = dict(record.edited)
    steps: list[tuple[Cluster, PlannedStep]] = []
    for entry in record.entries:
        if not _is_routine(entry):
            steps += _of_entry(record, entry, options, edited.pop(entry.subject_id, None))
    for service in edited.values():  # the members of a stack
        step = PlannedStep(service.cluster.name, service.name, f"Apply {service.package.title}")
        steps.append((guard_of_changes(service) or service.cluster, _with_desired_state(step, service)))
    return [*steps, *record.noted]


def _is_routine(entry: AuditEntry) -> bool:
    noun, _, verb = entry.action.partition(".")
    if verb == "end_share" and entry.actor_id is None:  # it only tells the other organization
        return True
    return verb in ROUTINE.get(noun, ()) or (verb == "move_model" and entry.detail["stage"] == "rejected")


def _of_entry(
    record: CallRecord, entry: AuditEntry, options: Mapping[str, Any], edited: Service | None
) -> Iterator[tuple[Cluster, PlannedStep]]:
    """Yield a step for the cluster of the entry's subject, and for the one that it names, such as a move's target."""
    detail = {**options, **entry.detail}
    operation = record.operations.get(detail.pop("operation", ""))
    verb = entry.action.partition(".")[2].replace("_", " ").capitalize()
    summary = operation.summary if operation and operation.summary else verb
    clusters = Cluster.objects.filter(organization=entry.organization_id).exclude(state="removed").defer("inventory")
    service = Service.objects.filter(pk=str(entry.subject_id)).first() if entry.subject_type == "service" else None
    own = service.cluster_id if service else entry.subject_id
    facts = {key: value for key, value in detail.items() if value not in (summary, "", None) and key != "cluster"}
    details = [
        f"{key.replace('_', ' ')}: {value if isinstance(value, str) else json.dumps(value, ensure_ascii=False)}"
        for key, value in sorted(redact.data(facts, service.secret_texts if service else ()).items())
    ]
    for cluster in clusters.filter(Q(pk=own) | Q(name=detail.get("cluster", ""))).order_by("name"):
        step = PlannedStep(cluster.name, entry.subject_name, summary, details, operation and operation.changes or ())
        guard = guard_of_changes(service) if service and cluster.pk == own else None
        yield guard or cluster, _with_desired_state(step, edited) if edited else step


def _with_desired_state(step: PlannedStep, service: Service) -> PlannedStep:
    package = f"package: {service.package.reference} {service.version.version}"
    plan = [f"plan: {service.plan}"] if service.plan else []
    step.details = list(dict.fromkeys([package, *plan, f"namespace: {service.namespace}", *step.details]))
    step.details += [one["text"] for one in disruptions(service, service.version, merged_values(service))]
    hidden = sorted(path for path, text in (service.secrets or {}).items() if "{{" in str(text))
    step.details += [f"{path}: this masked value has a template, which the chart may run" for path in hidden]
    step.values = _yaml(redact.data(masked_values(service), service.secret_texts))
    return step


def _yaml(values: Mapping[str, Any] | None) -> str:
    return helm_yaml.to_yaml(json.loads(json.dumps(values, sort_keys=True))) if values else ""
