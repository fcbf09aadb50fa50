"""One organization's slow work delays no other's, in a whole portal."""

from __future__ import annotations

import threading
import time
from http.server import BaseHTTPRequestHandler

import pytest

from anywhere.operations.task_queues import REPOSITORIES
from tests.support.http_server import listening
from tests.support.waiting import wait_for

pytestmark = pytest.mark.release("commands")


def test_a_restart_runs_while_other_organizations_wait_for_slow_repositories(portal, aw):
    asked, answer = [], threading.Event()

    class Slow(BaseHTTPRequestHandler):
        def do_GET(self):  # noqa: N802
            asked.append(self.path)
            self.send_response(200)
            self.end_headers()
            while not answer.wait(1):  # a byte now and then, so that no timeout frees the thread
                self.wfile.write(b"\n")
            self.wfile.write(b"apiVersion: v1\nentries: {}\n")

        def log_message(self, *args):
            pass

    def add_repositories(organization, count):
        slug = aw.json("organizations", "create", organization)["slug"]
        for number in range(count):
            body = {"name": f"{slug}-{number}", "url": f"{url}/{slug}/{number}"}
            client.post(f"/api/v1/organizations/{slug}/repositories/", json=body).raise_for_status()

    def unfinished_refreshes():
        kinds = client.get("/api/v1/status/").json()["queue"]["kinds"]
        return sum(one["running"] + one["waiting"] for one in kinds if one["kind"] == "refresh_repository")

    aw.run("install", "valkey", "cache", "--cluster", "try", "--wait")
    service = aw.json("services", "show", "cache")["id"]
    with listening(Slow) as url, portal.client() as client:
        try:
            add_repositories("first", 100)
            wait_for(lambda: len(asked) >= REPOSITORIES.per_organization, "the first refreshes start", 60)
            add_repositories("second", 2)  # starts although 98 older refreshes wait, and fills the queue's threads
            add_repositories("third", 20)
            wait_for(lambda: len(asked) >= REPOSITORIES.threads, "the second organization is served", 60)
            begun = time.monotonic()
            restart = client.post(f"/api/v1/services/{service}/restart/", json={}).raise_for_status()

            def state():
                return client.get(restart.headers["Location"]).json()["state"]

            wait_for(lambda: state() != "queued", "the restart starts", 60)
            print(f"The restart started after {time.monotonic() - begun:.2f} s.")
            wait_for(lambda: state() == "succeeded", "the restart ends", 120)
            assert sorted(path.split("/")[1] for path in asked) == ["first", "first", "second", "second"]
            assert unfinished_refreshes() == 122
        finally:
            answer.set()
        wait_for(lambda: not unfinished_refreshes(), "all refreshes end", 300)
    assert len(set(asked)) == 122
