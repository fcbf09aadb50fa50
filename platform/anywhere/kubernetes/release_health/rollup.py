"""One verdict for a whole service, with the one reason that matters."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import datetime
from typing import Any

from anywhere.kubernetes import kinds
from anywhere.kubernetes.health import jobs, storage, workloads
from anywhere.kubernetes.health.pods import just_restarted
from anywhere.kubernetes.health.sentences import join_names, plural, sentence, shorten
from anywhere.kubernetes.health.verdicts import (
    DEGRADED,
    FAILED,
    HEALTHY,
    PROGRESSING,
    SUSPENDED,
    Cause,
    Health,
    worst,
)
from anywhere.kubernetes.kinds import WORKLOADS, assess
from anywhere.kubernetes.objects import Raw, elapsed, kind_of, name_of, namespace_of, number_at, text_at, value_at
from anywhere.kubernetes.release_health import event_causes
from anywhere.kubernetes.release_health.causes import main_cause
from anywhere.kubernetes.release_health.workload_pods import (
    RUNNERS,
    group_by_workload,
    is_made_by_deployment,
    mounted_claims,
)

NOTES = ("network.", "cronjob.", workloads.ASLEEP)  # codes of healthy objects whose reason the service shows
BUDGET_SECONDS = 600.0  # how long a service may stay "progressing"
GRACE_SECONDS = 20.0  # how long a starting service stays "progressing" despite a possibly transient cause


def service_health(
    objects: Sequence[Raw],
    pods: Sequence[Raw],
    claims: Sequence[Raw] = (),
    events: Sequence[Raw] = (),
    now: datetime | None = None,
    *,
    missing: Sequence[Mapping[str, Any]] = (),
    progressing_since: datetime | None = None,
) -> Health:
    """Return the verdict of a release with its one reason.

    `objects` are the live managed objects, `missing` what the release names and the cluster does not have
    ({kind, name}), `progressing_since` when the service began progressing.
    """
    objects, healths = _judge(objects, pods, claims, events, now)
    runners = [obj for obj in objects if kind_of(obj) in RUNNERS]
    gone = [f"{entry['kind']} {entry['name']}" for entry in missing]
    if not objects and gone:
        return Health(FAILED, "objects.missing", f"Nothing of the release is left in the cluster: {join_names(gone)}.")
    found = main_cause(objects, pods, events, claims, now)
    rolled = _combine(objects, runners, healths, found)
    if gone and rolled.verdict != FAILED:
        verdict = DEGRADED if _is_serving(objects, pods) else FAILED
        return Health(verdict, "objects.missing", f"{join_names(gone)} {'is' if len(gone) == 1 else 'are'} gone.")
    if found is not None and rolled.verdict in (PROGRESSING, DEGRADED, FAILED):
        return _with_cause(
            rolled, found, _is_serving(objects, pods), elapsed(now, progressing_since), progressing_since
        )
    if rolled.verdict == HEALTHY and (name := next(filter(None, (just_restarted(pod, now) for pod in pods)), "")):
        reason = f"Container {name} was restarted after a crash; waiting until it stays up."
        return Health(PROGRESSING, "container.restarted", reason)
    late = now is not None and progressing_since is not None and elapsed(now, progressing_since) > BUDGET_SECONDS
    if rolled.verdict == PROGRESSING and late and not _only_jobs_work(objects, healths):
        minutes = int(elapsed(now, progressing_since) // 60)
        verdict = DEGRADED if _is_serving(objects, pods) else FAILED
        return Health(verdict, "workload.no_progress", f"No progress for {minutes} minutes. {rolled.reason}")
    return rolled


def waits_for_work(
    objects: Sequence[Raw], pods: Sequence[Raw], claims: Sequence[Raw], events: Sequence[Raw], now: datetime | None
) -> bool:
    """Return whether only Jobs with running pods remain unfinished; their duration cannot be predicted."""
    return _only_jobs_work(*_judge(objects, pods, claims, events, now))


def _judge(
    objects: Sequence[Raw], pods: Sequence[Raw], claims: Sequence[Raw], events: Sequence[Raw], now: datetime | None
) -> tuple[list[Raw], dict[int, Health]]:
    """Return the objects that count for the service, and the health of each by its id()."""
    counted = jobs.without_past_runs([obj for obj in objects if not is_made_by_deployment(obj)])
    listed = {name_of(obj) for obj in counted if kind_of(obj) == "PersistentVolumeClaim"}
    counted += [obj for obj in claims if name_of(obj) not in listed and _changes_size(obj)]
    healths = {id(obj): _for_service(obj, assess(obj, now)) for obj in counted}
    _suspend_unused_claims(counted, pods, events, now, healths)
    return counted, healths


def _only_jobs_work(objects: Sequence[Raw], healths: Mapping[int, Health]) -> bool:
    verdicts = [(obj, healths[id(obj)].verdict) for obj in objects]
    awaited = [(obj, verdict) for obj, verdict in verdicts if verdict not in (HEALTHY, SUSPENDED)]
    return bool(awaited) and all(
        kind_of(obj) == "Job" and verdict == PROGRESSING and number_at(obj, "status", "ready") > 0
        for obj, verdict in awaited
    )


def _changes_size(claim: Raw) -> bool:
    return storage.is_growing(claim) or bool(storage.cannot_grow(claim))


def _for_service(obj: Raw, health: Health) -> Health:
    """Return the health as it counts for the service: auxiliary objects may take their time to start."""
    if health.verdict == PROGRESSING and _is_auxiliary(obj) and not value_at(obj, "metadata", "deletionTimestamp"):
        return Health(HEALTHY, health.code, health.reason)
    return health


def _is_auxiliary(obj: Raw) -> bool:
    row = kinds.find(text_at(obj, "apiVersion"), kind_of(obj))
    return row is not None and row.auxiliary


def _suspend_unused_claims(
    objects: Sequence[Raw],
    pods: Sequence[Raw],
    events: Sequence[Raw],
    now: datetime | None,
    healths: dict[int, Health],
) -> None:
    """Suspend Pending claims that no pod uses yet and whose class waits for the first pod: they do not progress."""
    used = {(namespace_of(pod), name) for pod in pods for name in mounted_claims(pod)}
    for claim in (obj for obj in objects if healths[id(obj)].code == "storage.claim_pending"):
        is_used = (namespace_of(claim), name_of(claim)) in used
        if not is_used and event_causes.waits_for_its_first_pod(events, claim, now):
            healths[id(claim)] = storage.unused(claim)


def _is_serving(objects: Sequence[Raw], pods: Sequence[Raw]) -> bool:
    groups, other_pods = group_by_workload(objects, pods)
    if any(workloads.counts(one.workload).ready > 0 for one in groups if kind_of(one.workload) in WORKLOADS):
        return True
    single_pods = [*other_pods, *(obj for obj in objects if kind_of(obj) == "Pod")]
    return any(assess(pod).verdict == HEALTHY and text_at(pod, "status", "phase") == "Running" for pod in single_pods)


def _combine(
    objects: Sequence[Raw], runners: Sequence[Raw], healths: Mapping[int, Health], found: Cause | None
) -> Health:
    """Combine the objects' healths; suspended parts do not suspend a service while others run."""
    active = [obj for obj in objects if healths[id(obj)].verdict != SUSPENDED]
    suspended = [obj for obj in runners if healths[id(obj)].verdict == SUSPENDED]
    controllers = [obj for obj in runners if kind_of(obj) in WORKLOADS]
    if controllers and all(healths[id(obj)].verdict == SUSPENDED for obj in controllers):
        first = healths[id(suspended[0])]
        if all(healths[id(obj)].verdict in (HEALTHY, SUSPENDED) for obj in objects):
            return Health(SUSPENDED, first.code, first.reason)
    worst_health = worst(healths[id(obj)] for obj in active)
    if worst_health.verdict == HEALTHY:
        notes = [healths[id(obj)] for obj in active if healths[id(obj)].code.startswith(NOTES)]
        return Health(HEALTHY, notes[0].code, notes[0].reason) if notes else _count_ready(controllers)
    source = next(obj for obj in active if healths[id(obj)] is worst_health)
    is_any_ready = any(workloads.counts(obj).ready > 0 for obj in controllers)
    verdict = DEGRADED if worst_health.verdict == FAILED and is_any_ready else worst_health.verdict
    reason = shorten(f"{kind_of(source)} {name_of(source)}: {_lower_first(worst_health.reason)}")
    return Health(verdict, worst_health.code, reason, worst_health.since, cause=worst_health.cause)


def _count_ready(controllers: Sequence[Raw]) -> Health:
    ready = sum(workloads.counts(obj).ready for obj in controllers)
    return Health(HEALTHY, "", f"{plural(ready, 'pod')} ready." if ready else "")


def _lower_first(text: str) -> str:
    return text[:1].lower() + text[1:] if text[1:2].islower() else text


def _with_cause(rolled: Health, found: Cause, serving: bool, going: float, since: datetime | None) -> Health:
    """Combine the verdict with its cause: a possibly transient cause keeps a newly started service progressing."""
    if rolled.verdict == PROGRESSING and not found.certain and since is not None and going < GRACE_SECONDS:
        return Health(PROGRESSING, found.code, sentence(found.title), cause=found)
    if rolled.verdict == PROGRESSING and found.code in ("container.not_ready", "workload.blocked_by_old_pod"):
        return Health(PROGRESSING, found.code, sentence(found.title), fix=_fix(found), cause=found)
    verdict = DEGRADED if serving else FAILED
    return Health(verdict, found.code, sentence(found.title), rolled.since, _fix(found), found)


def _fix(found: Cause) -> Mapping[str, str] | None:
    return found.next[0] if found.next else None
