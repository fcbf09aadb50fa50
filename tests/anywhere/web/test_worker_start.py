"""A worker starts while the database is away."""

import os
import subprocess
import sys

from tests.support.portal import free_ports

START = "from anywhere.web.celery import app; app.Worker(pool='solo')"


def test_a_worker_needs_no_database_to_start():
    environment = {**os.environ, "DATABASE_URL": f"postgresql://anywhere@127.0.0.1:{free_ports()}/anywhere"}
    environment.pop("CELERY_SKIP_CHECKS", None)
    done = subprocess.run(
        [sys.executable, "-c", START], env=environment, capture_output=True, text=True, timeout=120, check=False
    )
    assert done.returncode == 0 and "Traceback" not in done.stderr, done.stderr
