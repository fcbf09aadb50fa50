"""Runs the watcher: `python -m services.watcher`."""

from __future__ import annotations

import asyncio
import contextlib
import os
import signal

from services.watcher.tables import set_up


async def _watch() -> None:
    from services.watcher.alerts import evaluate_as_fallback
    from services.watcher.main import Watcher

    task = asyncio.current_task()
    assert task is not None
    for number in (signal.SIGTERM, signal.SIGINT):
        asyncio.get_running_loop().add_signal_handler(number, task.cancel)
    with contextlib.suppress(asyncio.CancelledError):
        async with asyncio.TaskGroup() as tasks:
            tasks.create_task(Watcher().run())
            tasks.create_task(evaluate_as_fallback())


def main() -> None:
    """Watch all clusters until the process is stopped."""
    os.environ.setdefault("DJANGO_SETTINGS_MODULE", "anywhere.web.settings")
    set_up()
    asyncio.run(_watch())


if __name__ == "__main__":
    main()
