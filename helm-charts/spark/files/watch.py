"""Restart Spark Connect when it is waiting for executors that the master will not start.

A master that recovers from the loss of its node starts none until it is told how many are wanted. Spark Connect sends
that number only when it changes, so a running query would wait forever while workers are idle. Its client sees an
ordinary server shutdown and retries.
"""

import http.client
import json
import os
import signal
import sys
import time
import urllib.request
from pathlib import Path

TIMEOUT = 60  # seconds; a healthy master starts an executor within a few
LONG_TIMEOUT = 600  # after a restart within the last hour, which may not have helped
BEGUN = Path("/run/spark/began-anew")
EVERY = 10
PAGES = "http://localhost:4040/api/v1/applications"
MASTER = f"http://{os.environ.get('MASTER_HOST', 'localhost')}:8080/json/"


def waits(state, app, stages, cores=1):
    """Return whether an application has no cores although a worker has capacity, and stages with no running task."""
    own = next((each for each in state.get("activeapps", []) if each["id"] == app), None)
    if state.get("status") != "ALIVE" or own is None or own["cores"]:
        return False
    free = [each for each in state["workers"] if each["state"] == "ALIVE" and each["coresfree"] >= cores]
    room = [each for each in free if each["memoryfree"] >= own.get("memoryperexecutor", own.get("memoryperslave", 0))]
    begun = [each for each in stages if each["numCompleteTasks"] < each["numTasks"]]
    return bool(room and begun) and not any(each["numActiveTasks"] for each in begun)


def get_json(address):
    """Return the JSON of a page."""
    with urllib.request.urlopen(address, timeout=5) as answer:
        return json.load(answer)


def cores(app):
    """Return the cores that an executor of an application has."""
    return int(dict(get_json(f"{PAGES}/{app}/environment")["sparkProperties"]).get("spark.executor.cores", 1))


def current_timeout():
    """Return the seconds to wait."""
    lately = BEGUN.exists() and time.time() - BEGUN.stat().st_mtime < 3600
    return LONG_TIMEOUT if lately else TIMEOUT


def main():
    """Poll forever."""
    since = None
    while True:
        time.sleep(EVERY)
        try:
            app = get_json(PAGES)[0]["id"]
            stages = get_json(f"{PAGES}/{app}/stages?status=active")
            stuck = bool(stages) and waits(get_json(MASTER), app, stages, cores(app))
        except (OSError, http.client.HTTPException, ValueError, TypeError, LookupError):
            stuck = False
        now = time.monotonic()
        since = (since or now) if stuck else None
        if since is not None and now - since >= current_timeout():
            print("watch: the master is not starting any executor: restarting", file=sys.stderr, flush=True)
            BEGUN.touch()
            os.kill(1, signal.SIGTERM)
            since = None


if __name__ == "__main__":
    main()
