"""The icons that charts name by URL. A worker fetches each once, so that browsers contact no third party."""

from __future__ import annotations

import base64
import logging
import time
from contextlib import suppress
from datetime import timedelta
from urllib.parse import unquote_to_bytes

from django.db.models import F, Window
from django.db.models.functions import RowNumber
from django.utils import timezone

from anywhere.lib import outgoing
from anywhere.lib.http_client import REDIRECTS, HttpClient, RequestError, resolve
from anywhere.operations import shares
from anywhere.operations.task_queues import REPOSITORIES
from catalog.models import Package, PackageIcon, Repository, Version
from catalog.rules import icon

logger = logging.getLogger(__name__)
AT_ONCE = 200
BUDGET_SECONDS = 10.0
DEADLINE_SECONDS = 5.0
MAX_REDIRECTS = 5
RETRY = timedelta(days=1)


def drawing_of(package: Package) -> str:
    """Return the package's own SVG, else the icon that was fetched for it, else the placeholder."""
    if package.latest and package.latest.icon:
        return package.latest.icon
    return PackageIcon.objects.filter(package=package).values_list("drawing", flat=True).first() or icon.PLACEHOLDER


def request(package: Package, version: Version) -> None:
    """Make the icon that a version names due, unless it has one of its own. A repository's index takes precedence."""
    url = version.metadata.get("icon")
    if version.icon or not isinstance(url, str) or not url:
        return
    due = {"url": url, "due_at": timezone.now()}
    row, _ = PackageIcon.objects.get_or_create(package=package, defaults=due)
    if row.url != url and not package.provider.is_repository:
        PackageIcon.objects.filter(pk=row.pk).update(**due)


def fetch_due() -> None:
    """Fetch icons that are due, for a limited time; one that fails is tried again a day later."""
    now, ends = timezone.now(), time.monotonic() + BUDGET_SECONDS
    owner = F("package__provider__organization")
    turn = Window(RowNumber(), partition_by=owner, order_by="due_at")  # organizations take turns
    due = PackageIcon.objects.filter(due_at__lte=now).annotate(turn=turn, owner=owner).order_by("turn")
    for package, url, organization in due.values_list("package", "url", "owner")[:AT_ONCE]:
        if time.monotonic() > ends:
            break
        row = PackageIcon.objects.filter(package=package, url=url)
        with shares.thread_of(REPOSITORIES, organization) as is_allowed:
            if not is_allowed or not row.filter(due_at__lte=now).update(due_at=now + RETRY):
                continue
            if drawing := icon.framed(_download(url, Repository.objects.filter(provider__packages=package).first())):
                row.update(drawing=drawing, due_at=None)
            else:
                logger.info("icon.not_fetched", extra={"package": str(package)})


def _download(url: str, repository: Repository | None) -> bytes:
    """Return the image, or b"". A chart is a stranger's text: of private addresses it may name only its repository."""
    with suppress(RequestError, ValueError):
        if url.startswith("data:"):
            kind, _, data = url.partition(",")
            return base64.b64decode(data) if kind.endswith(";base64") else unquote_to_bytes(data)
        home, ca = (outgoing.host_of(repository.source), repository.ca) if repository else (None, "")
        url, ends = resolve("", url), time.monotonic() + DEADLINE_SECONDS
        for _ in range(MAX_REDIRECTS + 1):  # each is judged on its own, or one from the repository could lead anywhere
            client = HttpClient(ends - time.monotonic(), allow_private=outgoing.host_of(url) == home, ca=ca)
            with client.request("GET", url, limit=icon.MAX_IMAGE) as response:
                if response.status not in REDIRECTS:
                    return response.read_all() if response.status == 200 else b""
                url = resolve(url, response.headers.get("Location", ""))
    return b""
