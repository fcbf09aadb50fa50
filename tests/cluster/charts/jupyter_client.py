"""A client of a notebook server's REST API that connects through the ingress, as a browser does."""

import json
import subprocess
import urllib.error
import urllib.parse
import urllib.request
from functools import cache

from tests.cluster.charts.release import Release, eventually
from tests.support.ingress import gateway


def ingress(release: Release, path: str) -> dict:
    """Return the values that expose the server at this path on its namespace's host."""
    return {"enabled": True, "className": "standard", "host": f"{release.namespace}.test", "path": path}


@cache
def gateway_of(kubectl: str, namespace: str) -> str:
    """Return the address of the ingress controller; cached per namespace."""

    def ask(*words: str) -> str:
        return subprocess.run([kubectl, *words], check=True, capture_output=True, text=True, timeout=60).stdout

    return gateway(ask, namespace)


def controller(release: Release) -> str:
    """Return the address at which the ingress of a release is reached."""
    return gateway_of(release.kubectl, release.namespace)


def ask(
    release: Release,
    path: str,
    method: str = "GET",
    body: object = None,
    token: str | None = None,
    seconds: float = 60,
) -> tuple:
    """Return the status code and JSON of the response; the valid token is used if none is given.

    Network errors are raised.
    """
    token = release.binding()["token"] if token is None else token
    given = release.external["ingress"]
    request = urllib.request.Request(
        f"http://{controller(release)}{given['path']}/{urllib.parse.quote(path)}",
        method=method,
        data=None if body is None else json.dumps(body).encode(),
        headers={"Host": given["host"], **({"Authorization": f"token {token}"} if token else {})},
    )
    try:
        with urllib.request.urlopen(request, timeout=seconds) as answer:
            return answer.status, json.loads(answer.read() or b"null")
    except urllib.error.HTTPError as error:
        return error.code, None


def reached(release: Release) -> None:
    """Wait until the ingress routes to the server again."""
    eventually(lambda: ask(release, "api")[0] == 200, "the notebook answers through the ingress", 120)
