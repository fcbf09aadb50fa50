"""GET /healthz (this process answers) and GET /readyz (database, migrations, broker, a worker seen, no queue stuck)."""

from __future__ import annotations

import functools
import logging
import time
from collections.abc import Callable
from dataclasses import dataclass
from typing import Any

import redis
from django.conf import settings
from django.db import DatabaseError, connection
from django.db.migrations.loader import MigrationLoader
from django.db.migrations.recorder import MigrationRecorder
from django.db.models.functions import Now
from django.http import HttpRequest, JsonResponse
from django.views.decorators.http import require_safe

from anywhere.lib import redis_client
from anywhere.operations import broker

logger = logging.getLogger(__name__)
WORKER_SEEN_WITHIN = 30  # seconds
CACHE_SECONDS = 0.25  # results are cached this long, so that frequent probes are cheap


@dataclass(frozen=True)
class HealthCheck:
    """The result of one check; the detail is safe to show publicly."""

    ok: bool
    detail: str


@require_safe
def healthz(request: HttpRequest) -> JsonResponse:
    """Answer 200: this process runs."""
    return _answer({"status": "ok"}, 200)


@require_safe
def readyz(request: HttpRequest) -> JsonResponse:
    """Return 200 when every check passes, else 503; `?only=database,broker` considers only those checks."""
    checks = chosen(current_checks(time.monotonic()), request.GET.get("only", ""))
    ready = all(check.ok for check in checks.values())
    body = {
        "status": "ready" if ready else "not ready",
        "checks": {name: {"ok": check.ok, "detail": check.detail} for name, check in checks.items()},
    }
    return _answer(body, 200 if ready else 503)


def _answer(body: dict[str, Any], status: int) -> JsonResponse:
    response = JsonResponse(body, status=status)
    response["Cache-Control"] = "no-store"
    response._has_been_logged = True  # type: ignore[attr-defined]  # not being ready is no request error
    return response


def chosen(checks: dict[str, HealthCheck], only: str) -> dict[str, HealthCheck]:
    """Return the checks named in `only` (all of them when it is empty); one that was not run counts as missing."""
    names = [name for name in only.split(",") if name]
    return {name: checks.get(name, HealthCheck(False, "not checked")) for name in names} if names else checks


_last: tuple[float, dict[str, HealthCheck]] | None = None


def current_checks(now: float) -> dict[str, HealthCheck]:
    """Return the results of all checks, cached for CACHE_SECONDS."""
    global _last
    if _last is None or now - _last[0] > CACHE_SECONDS or now < _last[0]:
        _last = (now, run_checks())
    return _last[1]


def run_checks() -> dict[str, HealthCheck]:
    """Run the checks and return the results by name; skip those that need the database while it is down."""
    checks = {"database": _checked(_database), "broker": _checked(_broker)}
    if checks["broker"].ok:
        checks["queues"] = _queues()
    if checks["database"].ok:
        checks["migrations"] = _checked(_migrations)
        checks["worker"] = _checked(_worker)
    return checks


def _checked(check: Callable[[], HealthCheck]) -> HealthCheck:
    try:
        return check()
    except (DatabaseError, redis.RedisError, OSError) as error:
        logger.warning("readyz.failed", extra={"check": check.__name__.lstrip("_"), "error": type(error).__name__})
        return HealthCheck(False, "does not answer")


def _database() -> HealthCheck:
    with connection.cursor() as cursor:
        cursor.execute("SELECT 1")
    return HealthCheck(True, "answers")


def _broker() -> HealthCheck:
    if not settings.REDIS_URL:
        return HealthCheck(False, "REDIS_URL is not set")
    redis_client.client().ping()
    return HealthCheck(True, "answers")


def _queues() -> HealthCheck:
    stuck = ", ".join(queue.title for queue in broker.stuck_queues())
    return HealthCheck(not stuck, f"stuck: {stuck}" if stuck else "none is stuck")


def _migrations() -> HealthCheck:
    missing = _known_migrations() - set(MigrationRecorder(connection).applied_migrations())
    if missing:
        return HealthCheck(False, f"{len(missing)} to be applied: run `manage.py migrate`")
    return HealthCheck(True, "all applied")


def _worker() -> HealthCheck:
    from datetime import timedelta

    from anywhere.operations.models import ProcessHeartbeat

    seen = ProcessHeartbeat.objects.filter(
        kind="worker", seen_at__gt=Now() - timedelta(seconds=WORKER_SEEN_WITHIN)
    ).exists()
    return HealthCheck(seen, "seen" if seen else f"none seen in the last {WORKER_SEEN_WITHIN} seconds")


@functools.cache
def _known_migrations() -> frozenset[tuple[str, str]]:
    return frozenset(MigrationLoader(None, ignore_no_migrations=True).disk_migrations)
