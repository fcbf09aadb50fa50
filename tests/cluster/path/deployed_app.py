"""An app that a test deploys and visits."""

from __future__ import annotations

import threading
from collections import Counter
from collections.abc import Iterator
from contextlib import contextmanager
from typing import Any

import httpx2 as httpx

from tests.support import ingress
from tests.support.build_sources import TOKEN


class DeployedApp:
    """An app in a namespace with restricted Pod Security, and its visitors."""

    def __init__(self, aw: Any, kubectl: Any, name: str) -> None:
        self.aw, self.kubectl, self.name, self.gateway = aw, kubectl, name, ""
        self.http = httpx.Client(headers={"Host": f"{name}.test", "Connection": "close"}, timeout=20, trust_env=False)
        kubectl("create", "namespace", name)
        self.enforce("restricted")

    def enforce(self, level: str) -> None:
        self.kubectl("label", "--overwrite", "namespace", self.name, f"pod-security.kubernetes.io/enforce={level}")

    def deploy(self, *arguments: str) -> None:
        options = ("--domain", f"{self.name}.test", "--wait")
        printed = self.aw.run("deploy", self.name, *arguments, *options, stdin=TOKEN, seconds=600)
        assert f"http://{self.name}.test" in printed
        self.gateway = ingress.gateway(self.kubectl, self.name)

    def failure(self, *arguments: str) -> Any:
        return self.aw.json("deploy", self.name, *arguments, "--wait", code=1)["error"]

    def get(self, path: str) -> httpx.Response:
        return self.http.get(f"http://{self.gateway}{path}")

    def shows(self, text: str, path: str = "/") -> None:
        self.aw.wait_for(lambda: text in self.get(path).text, 30, text)

    def log(self) -> str:
        return self.aw.run("deployments", "log", self.name)

    @contextmanager
    def visited(self, path: str) -> Iterator[None]:
        """Send requests while the context is open; all must succeed."""
        results: Counter[object] = Counter()
        stop = threading.Event()

        def visit() -> None:
            while not stop.wait(0.1):
                try:
                    results[self.get(path).status_code] += 1
                except httpx.TransportError as error:
                    results[repr(error)] += 1

        (visitor := threading.Thread(target=visit)).start()
        try:
            yield
        finally:
            stop.set()
            visitor.join()
        print(f"Responses: {dict(results)}")
        assert set(results) == {200}
