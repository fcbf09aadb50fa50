"""What builds fetch, served by the test: git repositories, wheels and npm packages."""

from __future__ import annotations

import json
import os
import socket
import subprocess
import sys
from base64 import b64encode
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from functools import partial
from http.server import SimpleHTTPRequestHandler
from pathlib import Path
from typing import Any

from tests.support.http_server import listening

TOKEN = "token-of-private-repositories"  # of those whose name begins with "private"
# The URL of the registry of stand-in images, for a cluster without internet access. Empty: the official sources.
MIRROR = os.environ.get("ANYWHERE_CLUSTER_MIRROR", "")


def run(*command: Any, cwd: Path) -> str:
    """Return the output of a program that has to succeed."""
    done = subprocess.run(command, cwd=cwd, capture_output=True, text=True, timeout=300, check=False)
    assert done.returncode == 0, done.stderr
    return done.stdout.strip()


class SourceHandler(SimpleHTTPRequestHandler):
    """Serves files, and below /git/ the real `git http-backend`."""

    def do_GET(self) -> None:
        return self.do_POST() if self.path.startswith("/git/") else super().do_GET()

    def do_POST(self) -> None:
        path, _, query = self.path.partition("?")
        login = "Basic " + b64encode(f"x-access-token:{TOKEN}".encode()).decode()
        if path.startswith("/git/private") and self.headers["Authorization"] != login:
            self.wfile.write(b'HTTP/1.0 401 Unauthorized\r\nWWW-Authenticate: Basic realm="git"\r\n')
            self.wfile.write(b"Content-Length: 0\r\n\r\n")
            return
        env = {
            "PATH": os.environ["PATH"], "GIT_PROJECT_ROOT": self.directory, "GIT_HTTP_EXPORT_ALL": "1",
            "PATH_INFO": path, "QUERY_STRING": query, "REQUEST_METHOD": self.command,
            "CONTENT_TYPE": self.headers.get("Content-Type", ""), "GIT_PROTOCOL": self.headers.get("Git-Protocol", ""),
        }  # fmt: skip
        body = self.rfile.read(int(self.headers.get("Content-Length", 0)))
        reply = subprocess.run(["git", "http-backend"], input=body, env=env, capture_output=True, check=False).stdout
        head, _, content = (reply[8:] if reply.startswith(b"Status: ") else b"200 OK\r\n" + reply).partition(
            b"\r\n\r\n"
        )
        # Over TLS, a body that ends with the connection looks cut.
        length = b"" if b"Content-Length" in head else b"\r\nContent-Length: %d" % len(content)
        self.wfile.write(b"HTTP/1.0 " + head + length + b"\r\n\r\n" + content)

    def log_message(self, *arguments: Any) -> None:
        pass


class BuildSources:
    """The content of the server. `settings` is the body for PUT build-settings/."""

    def __init__(self, root: Path, host: str, address: str) -> None:
        self.root, self.address = root, address
        variables = {
            "PIP_NO_INDEX": "1", "PIP_FIND_LINKS": f"{address}/wheels/", "PIP_TRUSTED_HOST": host,
            "npm_config_registry": f"{address}/",
        }  # fmt: skip
        self.settings: dict[str, Any] = {"mirror": MIRROR, "variables": variables}
        (root / "wheels").mkdir(exist_ok=True)

    def url(self, name: str) -> str:
        """Return the address of a repository."""
        return f"{self.address}/git/{name}"

    def folder(self, name: str) -> Path:
        """Return the work tree of a repository."""
        (path := self.root / "git" / name).mkdir(parents=True, exist_ok=True)
        return path

    def commit(self, name: str, files: Mapping[str, str], message: str = "Change") -> str:
        """Commit the work tree with these files to the branch main, and return the commit."""
        for path, text in files.items():
            (file := self.folder(name) / path).parent.mkdir(parents=True, exist_ok=True)
            file.write_text(text)
        git = partial(run, "git", "-c", "user.name=Test", "-c", "user.email=test@example.com", cwd=self.folder(name))
        git("init", "-q", "-b", "main")
        git("add", "-A")
        git("commit", "-q", "--allow-empty", "-m", message)
        return git("rev-parse", "HEAD")

    def add_wheels(self, *requirements: str) -> None:
        """Download wheels for the Python of builds."""
        platforms = [f"--platform=manylinux{version}_{os.uname().machine}" for version in ("2014", "_2_28")]
        options = ["--python-version=3.13", "--only-binary=:all:", *platforms]
        run(sys.executable, "-m", "pip", "download", "-q", *options, *requirements, cwd=self.root / "wheels")

    def add_npm_packages(self, name: str) -> None:
        """Write the package-lock.json of a repository, and download what it lists."""
        folder = self.folder(name)
        run("npm", "install", "--package-lock-only", "--no-audit", cwd=folder)
        lock = json.loads((folder / "package-lock.json").read_text())
        packages = {path: entry for path, entry in lock["packages"].items() if path}
        names = {path: f"{path.rpartition('node_modules/')[2]}@{one['version']}" for path, one in packages.items()}
        packed = run("npm", "pack", "--json", "--prefer-offline", *set(names.values()), cwd=self.root)
        files = {one["id"]: one["filename"] for one in json.loads(packed)}
        for path, entry in packages.items():  # npm replaces this host with that of the configured registry
            entry["resolved"] = f"https://registry.npmjs.org/{files[names[path]]}"
        (folder / "package-lock.json").write_text(json.dumps(lock))


def address_for_pods() -> str:
    """Return this machine's address on the network of the nodes of $KUBECONFIG."""
    query = 'jsonpath={.items[0].status.addresses[?(@.type=="InternalIP")].address}'
    with socket.socket(type=socket.SOCK_DGRAM) as route:  # nothing is sent
        route.connect((run("kubectl", "get", "nodes", "-o", query, cwd=Path.cwd()), 9))
        return str(route.getsockname()[0])


@contextmanager
def serving_sources(root: Path, host: str = "", certificate: Path | None = None) -> Iterator[BuildSources]:
    """Serve a folder, by default to the pods of the cluster."""
    host = host or address_for_pods()
    with listening(partial(SourceHandler, directory=str(root)), host, certificate) as address:
        yield BuildSources(root, host, address)
