"""How a person uses each bundled application: its sign-in page, and something to enter and to find again."""

from __future__ import annotations

import base64
import re
from collections.abc import Callable
from dataclasses import dataclass, field
from typing import Any

import httpx2 as httpx

from tests.support.waiting import wait_for

WORD = "Grüße-42"
DAG = f"""\
from airflow.sdk import dag, task

@dag(is_paused_upon_creation=False)
def greet():
    @task
    def say():
        return {WORD!r}
    say()

greet()
"""


@dataclass(frozen=True)
class Application:
    """`sign_in` makes a client that of the administrator, `enter` stores WORD, and `read` returns text that has it."""

    signed_in: str  # a text of the page after the sign-in
    sign_in: Callable[[httpx.Client, str, str], Any]
    enter: Callable[[httpx.Client], Any]
    read: Callable[[httpx.Client], str]
    counted: str
    binding: str = "database"
    values: dict[str, Any] = field(default_factory=dict)


def ok(response: httpx.Response) -> httpx.Response:
    assert response.status_code < 400, (response.url, response.status_code, response.text[:500])
    return response


def bearer(path: str, form: str = "json", **more: str) -> Callable[[httpx.Client, str, str], None]:
    def sign_in(client, username, password):
        answer = ok(client.post(path, **{form: {"username": username, "password": password, **more}}))
        client.headers["Authorization"] = f"Bearer {answer.json()['access_token']}"

    return sign_in


def gitea_enter(client):
    ok(client.post("/api/v1/user/repos", json={"name": "notes", "auto_init": True, "private": True}))
    content = base64.b64encode(WORD.encode()).decode()
    ok(client.post("/api/v1/repos/administrator/notes/contents/word.txt", json={"content": content}))


def wordpress_sign_in(client, username, password):
    ok(client.post("/wp-login.php", data={"log": username, "pwd": password}))
    client.headers["X-WP-Nonce"] = ok(client.get("/wp-admin/admin-ajax.php?action=rest-nonce")).text


def wordpress_enter(client):
    ok(client.post("/?rest_route=/wp/v2/posts", json={"title": "Notes", "status": "publish"}))
    ok(client.post("/?rest_route=/wp/v2/media", files={"file": ("word.txt", WORD.encode() + b" and more\n" * 400_000)}))


def wordpress_read(client):
    (upload,) = ok(client.get("/?rest_route=/wp/v2/media")).json()
    return ok(client.get(upload["source_url"])).content[:20].decode()


def superset_sign_in(client, username, password):
    bearer("/api/v1/security/login", provider="db")(client, username, password)
    client.headers["X-CSRFToken"] = ok(client.get("/api/v1/security/csrf_token/")).json()["result"]


def airflow_enter(client):
    wait_for(lambda: client.get("/api/v2/dags/greet").is_success, "the DAG is parsed", 180)
    ok(client.post("/api/v2/dags/greet/dagRuns", json={"dag_run_id": "one", "logical_date": None}))

    def state():
        return client.get("/api/v2/dags/greet/dagRuns/one").json()["state"]

    wait_for(lambda: state() in ("success", "failed"), lambda: f"the run ends, but is {state()}", 180)
    assert state() == "success", airflow_read(client)


def airflow_read(client):
    return str(ok(client.get("/api/v2/dags/greet/dagRuns/one/taskInstances/say/logs/1")).json())


def pgadmin_sign_in(client, username, password):
    token = re.search(r'"csrfToken": "(.+?)"', client.get("/login").text)[1]
    ok(client.post("/authenticate/login", data={"email": username, "password": password, "csrf_token": token}))
    client.headers["X-pgA-CSRFToken"] = re.search(r"csrf_token'\] = '(.+?)'", client.get("/browser/js/utils.js").text)[
        1
    ]


APPLICATIONS = {
    "gitea": Application(
        "Pull Requests",
        lambda client, *login: setattr(client, "auth", login),
        gitea_enter,
        lambda client: ok(client.get("/api/v1/repos/administrator/notes/raw/word.txt")).text,
        "1 repository",
    ),
    "wordpress": Application("Howdy", wordpress_sign_in, wordpress_enter, wordpress_read, "2 posts", "mysql"),
    "keycloak": Application(
        "Realm settings",
        bearer("/realms/master/protocol/openid-connect/token", "data", grant_type="password", client_id="admin-cli"),
        lambda client: ok(client.post("/admin/realms", json={"realm": "shop", "displayName": WORD})),
        lambda client: ok(client.get("/admin/realms/shop")).json()["displayName"],
        "2 realms",
    ),
    "superset": Application(
        "Dashboards",
        superset_sign_in,
        lambda client: ok(client.post("/api/v1/dashboard/", json={"dashboard_title": WORD})),
        lambda client: ok(client.get("/api/v1/dashboard/")).json()["result"][0]["dashboard_title"],
        "1 dashboard",
    ),
    "airflow": Application(
        "Dags", bearer("/auth/token"), airflow_enter, airflow_read, "1 run",
        values={"configFiles": {"/opt/airflow/dags/greet.py": DAG}},
    ),
    "pgadmin": Application(
        "Object Explorer",
        pgadmin_sign_in,
        lambda client: ok(client.post("/browser/server_group/obj/", json={"name": WORD})),
        lambda client: str(ok(client.get("/browser/server_group/nodes/")).json()),
        "1 server",
    ),
}  # fmt: skip
