"""Runs the watcher: `python -m services.watcher`."""

from __future__ import annotations

import asyncio
import contextlib
import os
import resource
import signal

import uvloop
from django.conf import settings

from services.watcher.identity import reserved_name
from services.watcher.tables import set_up


async def _watch(name: str) -> None:
    from services.watcher.alerts import evaluate_as_fallback
    from services.watcher.main import Watcher

    task = asyncio.current_task()
    assert task is not None
    for number in (signal.SIGTERM, signal.SIGINT):
        asyncio.get_running_loop().add_signal_handler(number, task.cancel)
    with contextlib.suppress(asyncio.CancelledError):
        async with asyncio.TaskGroup() as tasks:
            tasks.create_task(Watcher(name=name).run())
            tasks.create_task(evaluate_as_fallback())


def _allow_many_connections() -> None:
    """Prepare the process for eleven connections to each cluster."""
    _, limit = resource.getrlimit(resource.RLIMIT_NOFILE)
    with contextlib.suppress(ValueError):  # macOS refuses "unlimited"
        resource.setrlimit(resource.RLIMIT_NOFILE, (limit, limit))


def main() -> None:
    """Watch a share of the clusters until the process is stopped."""
    os.environ.setdefault("DJANGO_SETTINGS_MODULE", "anywhere.web.settings")
    set_up()
    _allow_many_connections()
    with reserved_name(settings.HOME / "watchers") as name:
        uvloop.run(_watch(name))  # asyncio's own loop fills 256 KiB for each TLS connection, 2.8 MB for a cluster


if __name__ == "__main__":
    main()
