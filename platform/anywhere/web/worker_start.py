"""What a worker does when it starts."""

from __future__ import annotations

import gc
from importlib import import_module
from pathlib import Path
from typing import Any

from celery.signals import worker_init, worker_ready
from django.conf import settings

from anywhere.helm import private_dirs


@worker_init.connect
def load_code(**kwargs: Any) -> None:
    """Import the code of all features now, so that the first operations do not wait for it."""
    import_module(settings.ROOT_URLCONF)


@worker_ready.connect
def remove_abandoned_files(**kwargs: Any) -> None:
    """Remove the kubeconfigs and values that a killed worker left: its successor may not run Helm for days."""
    private_dirs.sweep(Path(settings.RUN_DIR))


@worker_ready.connect
def freeze_loaded_code(**kwargs: Any) -> None:
    """Keep full garbage collections from scanning all loaded code again, while every operation waits."""
    gc.freeze()
