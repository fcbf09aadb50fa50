"""A bound app has a login of its own, and answers every request while its password is rotated."""

from __future__ import annotations

import json

import pytest

from tests.cluster.charts.webapp_client import APP, ask, traffic
from tests.cluster.path.commands import SMALL, done, node_port

pytestmark = [pytest.mark.cluster, pytest.mark.release("access")]
ROTATIONS = 3  # each of the two logins is closed, and opened again
# Each request writes through a connection that stays open, and logs in anew. Nothing is retried.
PROGRAM = """
import glob, os, signal, sys, zipfile
from contextlib import closing
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

zipfile.ZipFile(glob.glob("/wheels/psycopg2*")[0]).extractall("/tmp/driver")
sys.path.append("/tmp/driver")
import psycopg2

kept = psycopg2.connect(os.environ["DATABASE_URL"])
kept.autocommit = True
kept.cursor().execute("CREATE TABLE IF NOT EXISTS requests (id serial)")

class Handler(BaseHTTPRequestHandler):
    def do_GET(self):
        kept.cursor().execute("INSERT INTO requests DEFAULT VALUES")
        with closing(psycopg2.connect(os.environ["DATABASE_URL"])) as new, new.cursor() as cursor:
            cursor.execute("SELECT session_user || ' ' || current_database() FROM pg_sleep(0.1)")
            body = cursor.fetchone()[0].encode()
        self.send_response(200)
        self.end_headers()
        self.wfile.write(body)

    do_POST = do_GET

    def log_message(self, *_):
        pass

signal.signal(signal.SIGTERM, lambda *_: os._exit(0))
ThreadingHTTPServer(("", int(os.environ["PORT"])), Handler).serve_forever()
"""
VALUES = {**APP, "env": {"PROGRAM": PROGRAM}, "image": {"repository": "library/python", "tag": "3.13-slim-patroni"}}


def test_no_request_fails_in_rotations_and_the_login_goes_with_its_binding(aw, kubectl, name, files, tmp_path):
    def users():
        return {user["name"]: [app["name"] for app in user["used_by"]] for user in aw.json("users", "list", files)}

    (values := tmp_path / "values.json").write_text(json.dumps(VALUES))
    done(aw, "install", "postgresql", files, *SMALL, "--set", f"databases[0].name={name},databases[0].app={name}")
    server = kubectl("-n", files, "get", "pod", f"{files}-0", "-o", "jsonpath={.metadata.uid}")
    done(aw, "install", "webapp", name, *SMALL, "--values", str(values), "--bind", files)
    user, where = f"app-{name}", node_port(kubectl, name)
    assert (ask(where), users()) == (f"{user} {name}", {"app": [], user: [name]})

    with traffic(where, keep_alive=False) as answers:
        for _ in range(ROTATIONS):
            done(aw, "users", "rotate", files, user)
    print(dict(answers))
    assert set(answers) == {f"{user} {name}", f"{user}_b {name}"}
    assert kubectl("-n", files, "get", "pod", f"{files}-0", "-o", "jsonpath={.metadata.uid}") == server

    done(aw, "services", "uninstall", name)
    aw.wait_for(lambda: users() == {"app": []}, 90, "its user is removed")
    left = "SELECT count(*) FROM pg_roles, requests WHERE id = 1 AND rolname LIKE 'app-%'"
    psql = ("-n", files, "exec", f"{files}-0", "--", "psql", "-XAtqU", "postgres", "-d", name, "-c", left)
    aw.wait_for(lambda: kubectl(*psql).strip() == "0", 60, "its roles are dropped, and its table stays")
    assert kubectl("-n", name, "get", "secrets", "-l", "anywhere/copy-of", "-o", "name") == ""
