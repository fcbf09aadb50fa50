"""GET /api/v1/status/: the state of the portal itself, for its administrators."""

from __future__ import annotations

from datetime import datetime

from django.conf import settings
from django.utils import timezone
from drf_spectacular.utils import extend_schema
from rest_framework import serializers
from rest_framework.response import Response

from anywhere import __version__
from anywhere.accounts.access import check_administrator, open_memberships
from anywhere.accounts.models import User
from anywhere.alerts.models import Channel, Notice, NoticeState
from anywhere.lib.api.serializers import Out
from anywhere.lib.api.views import ApiRequest, ApiView
from anywhere.operations import backlog, broker, process_heartbeats
from anywhere.operations.queue import queue
from anywhere.web.status import database, findings, watched
from anywhere.web.status.disk import disk_of

MOST_CLUSTERS = 200


class PortalFindingOut(Out):
    """Something that needs an administrator."""

    about = serializers.ChoiceField(["processes", "queue", "clusters", "database", "notices", "disk"])
    severity = serializers.ChoiceField(["critical", "warning"])
    title = serializers.CharField()
    detail = serializers.CharField()
    next = serializers.CharField(help_text="What to do.")


class PortalProcessOut(Out):
    """A process of the portal."""

    name = serializers.CharField()
    kind = serializers.CharField(help_text="web, events, gate, worker, watcher or beat")
    version = serializers.CharField(help_text="Empty when the process runs an older version.")
    seen_at = serializers.DateTimeField()
    is_alive = serializers.BooleanField(help_text="Seen within the last minute.")


class QueuedKindOut(Out):
    """The operations of one kind that wait or run."""

    kind = serializers.CharField()
    waiting = serializers.IntegerField()
    running = serializers.IntegerField()


class QueueOut(Out):
    """The queue of operations for the workers."""

    waiting = serializers.IntegerField()
    running = serializers.IntegerField()
    oldest_since = serializers.DateTimeField(
        allow_null=True, help_text="When the oldest operation that only needs a worker began to wait."
    )
    kinds = QueuedKindOut(many=True)


class PeriodicWorkOut(Out):
    """The periodic work, such as inventories, alert rules and policies, that is due and waits for a worker."""

    waiting = serializers.IntegerField()
    oldest_since = serializers.DateTimeField(allow_null=True, help_text="When the oldest came due.")


class WatchedOut(Out):
    """A cluster's status as last checked by the watcher."""

    id = serializers.UUIDField()
    name = serializers.CharField(help_text="Empty when it belongs to an organization you are not in.")
    organization = serializers.CharField()
    reachable = serializers.BooleanField(allow_null=True)
    reason = serializers.CharField(help_text="Why it does not answer.")
    checked_at = serializers.DateTimeField(allow_null=True)
    is_late = serializers.BooleanField(help_text="The watcher's next check is overdue.")


class TableOut(Out):
    """A table with its indexes."""

    name = serializers.CharField()
    size = serializers.IntegerField(help_text="Bytes.")
    rows = serializers.IntegerField(help_text="As PostgreSQL estimates it.")


class PortalDatabaseOut(Out):
    """The database of the portal."""

    size = serializers.IntegerField(help_text="Bytes.")
    connections = serializers.IntegerField()
    max_connections = serializers.IntegerField()
    tables = TableOut(many=True, help_text="The largest ones.")


class FailingChannelOut(Out):
    """A channel whose messages do not arrive."""

    name = serializers.CharField()
    organization = serializers.CharField(source="organization.name")
    failing_since = serializers.DateTimeField()
    error = serializers.CharField(source="last_error")


class NoticesOut(Out):
    """The messages about alerts."""

    waiting = serializers.IntegerField()
    failing = FailingChannelOut(many=True, help_text="The failing channels of your organizations.")
    failing_count = serializers.IntegerField()


class DiskOut(Out):
    """The disk of the data folder, as seen by the responding process."""

    path = serializers.CharField()
    size = serializers.IntegerField(help_text="Bytes.")
    free = serializers.IntegerField(help_text="Bytes.")


class PortalStatusOut(Out):
    """The state of the portal itself."""

    version = serializers.CharField()
    at = serializers.DateTimeField()
    findings = PortalFindingOut(many=True)
    processes = PortalProcessOut(many=True)
    queue = QueueOut()
    periodic = PeriodicWorkOut()
    clusters = WatchedOut(many=True, help_text=f"At most {MOST_CLUSTERS}, least recently checked first.")
    clusters_count = serializers.IntegerField()
    database = PortalDatabaseOut()
    notices = NoticesOut()
    disk = DiskOut()


class StatusView(ApiView):
    """The state of the portal itself."""

    has_etag = False  # the response includes the current time

    @extend_schema(operation_id="status_show", tags=["status"], responses=PortalStatusOut)
    def get(self, request: ApiRequest) -> Response:
        """Return the portal's processes, queue, clusters, database, failed deliveries and disk; administrators only."""
        check_administrator(request.user)
        return self.show(PortalStatusOut, state_of(timezone.now(), request.user))


def state_of(now: datetime, user: User) -> dict[str, object]:
    """Return the data for PortalStatusOut; names are included only for the user's own organizations."""
    own = set(open_memberships(user).values_list("organization_id", flat=True))
    processes, waiting = process_heartbeats.processes(), queue(now)
    clusters, sizes, disk = watched.clusters(now, own), database.database(), disk_of(settings.HOME)
    failing = list(
        Channel.objects.filter(enabled=True, failing_since__isnull=False)
        .select_related("organization").defer("secrets_blob").order_by("failing_since")
    )  # fmt: skip
    periodic = backlog.state()
    found = [
        *findings.of_processes(processes), *findings.of_queue(waiting, broker.stuck_queues(), now),
        *findings.of_backlog(periodic, now), *findings.of_clusters(clusters), *findings.of_database(sizes),
        *findings.of_channels(failing), *findings.of_disk(disk),
    ]  # fmt: skip
    kinds = [
        {"kind": kind, "waiting": waiting.waiting[kind], "running": waiting.running[kind]} for kind in waiting.waiting
    ]
    return {
        "version": __version__,
        "at": now,
        "findings": found,
        "processes": processes,
        "queue": {
            "waiting": sum(waiting.waiting.values()),
            "running": sum(waiting.running.values()),
            "oldest_since": waiting.oldest_since,
            "kinds": kinds,
        },
        "periodic": periodic,
        "clusters": clusters[:MOST_CLUSTERS],
        "clusters_count": len(clusters),
        "database": {**vars(sizes), "tables": database.largest_tables()},
        "notices": {
            "waiting": Notice.objects.filter(state=NoticeState.WAITING).count(),
            "failing": [one for one in failing if one.organization_id in own],
            "failing_count": len(failing),
        },
        "disk": disk,
    }
