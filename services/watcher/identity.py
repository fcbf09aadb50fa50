"""The name under which a watcher holds leases. It survives a crash, so a restart need not wait for them to expire."""

from __future__ import annotations

import fcntl
import itertools
import socket
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from uuid import uuid4


@contextmanager
def reserved_name(folder: Path) -> Iterator[str]:
    """Yield the name in the first file of the folder that no running watcher has locked."""
    folder.mkdir(parents=True, exist_ok=True)
    for number in itertools.count():
        path = folder / str(number)
        with path.open("a") as file:
            try:
                fcntl.flock(file, fcntl.LOCK_EX | fcntl.LOCK_NB)
            except BlockingIOError:
                continue
            if not path.read_text():
                path.write_text(uuid4().hex)
            yield f"{socket.gethostname()}:{path.read_text()}"
            return
