"""A real Keycloak on loopback, from Maven Central; it needs Java on the PATH."""

from __future__ import annotations

import hashlib
import os
import shutil
import signal
import subprocess
import tempfile
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path
from typing import Any
from urllib.request import urlopen

import httpx2 as httpx

from anywhere.launcher.kernel import die_with_parent
from anywhere.launcher.paths import ROOT
from tests.support.portal import free_ports
from tests.support.waiting import PATIENCE, wait_for

VERSION, SHA256 = "26.7.3", "77657f30b7e90d70f727712ce1c967f430fd6a5e9f458d32d8c6df0635345f47"
ARTIFACT = "keycloak-quarkus-dist"
URL = f"https://repo.maven.apache.org/maven2/org/keycloak/{ARTIFACT}/{VERSION}/{ARTIFACT}-{VERSION}.tar.gz"
CLIENT, SECRET, PASSWORD = "anywhere", "secret-of-the-client", "password-at-keycloak"


@dataclass
class Keycloak:
    """The realm `staff`, with the client `anywhere` and the groups /ops and /dev."""

    address: str

    @property
    def issuer(self) -> str:
        """Return the realm's issuer URL."""
        return f"{self.address}/realms/staff"

    def call(self, method: str, path: str, body: Any = None) -> httpx.Response:
        """Call the admin API, below /admin/realms."""
        login = {"grant_type": "password", "client_id": "admin-cli", "username": "admin", "password": PASSWORD}
        with httpx.Client(base_url=self.address, timeout=PATIENCE) as client:
            token = client.post("/realms/master/protocol/openid-connect/token", data=login).json()["access_token"]
            headers = {"Authorization": f"Bearer {token}"}
            return client.request(method, f"/admin/realms{path}", json=body, headers=headers).raise_for_status()

    def add_person(self, name: str, *groups: str) -> str:
        """Create NAME@example.com and return their path in the admin API."""
        person = {
            "username": name, "email": f"{name}@example.com", "emailVerified": True, "firstName": name.title(),
            "lastName": "Example", "enabled": True, "groups": groups,
            "credentials": [{"type": "password", "value": PASSWORD}],
        }  # fmt: skip
        return self.call("POST", "/staff/users", person).headers["Location"].partition("/admin/realms")[2]

    def leave(self, person: str, group: str) -> None:
        """Take a person out of a group."""
        self.call("DELETE", f"{person}/groups/{self.call('GET', f'/staff/group-by-path{group}').json()['id']}")


def _realm(portal: str) -> dict[str, Any]:
    config = {"claim.name": "groups", "full.path": "true", "id.token.claim": "true", "userinfo.token.claim": "true"}
    mapper = {"name": "groups", "protocol": "openid-connect", "protocolMapper": "oidc-group-membership-mapper"}
    client = {
        "clientId": CLIENT, "secret": SECRET, "redirectUris": [f"{portal}/sso/*"],
        "attributes": {"pkce.code.challenge.method": "S256"}, "protocolMappers": [mapper | {"config": config}],
    }  # fmt: skip
    groups = [{"name": "ops"}, {"name": "dev"}]
    return {"realm": "staff", "enabled": True, "revokeRefreshToken": True, "groups": groups, "clients": [client]}


def _installed() -> Path:
    """Return Keycloak's folder. It is kept between runs, as the first start builds the server."""
    folder = ROOT / ".anywhere" / f"keycloak-{VERSION}"
    if not folder.exists():
        with urlopen(URL, timeout=PATIENCE) as response:
            archive = response.read()
        assert hashlib.sha256(archive).hexdigest() == SHA256
        with tempfile.TemporaryDirectory(dir=folder.parent) as unpacked:
            subprocess.run(["tar", "xz", "-C", unpacked], input=archive, check=True)
            (Path(unpacked) / folder.name).rename(folder)
    return folder


@contextmanager
def running_keycloak(portal: str, log: Path) -> Iterator[Keycloak]:
    """Yield a Keycloak with a database in memory, whose client returns to the portal at this address."""
    assert shutil.which("java"), "These tests need Java 17 or newer on the PATH."
    port = free_ports()
    command = [_installed() / "bin/kc.sh", "start-dev", "--db=dev-mem", "--http-host=127.0.0.1", f"--http-port={port}"]
    environment = os.environ | {
        "KC_BOOTSTRAP_ADMIN_USERNAME": "admin",
        "KC_BOOTSTRAP_ADMIN_PASSWORD": PASSWORD,
        "DBUS_SYSTEM_BUS_ADDRESS": f"unix:path={log.parent}/no-bus",  # it looks for SSSD on the machine's bus
        "JAVA_OPTS_APPEND": "-XX:TieredStopAtLevel=1",
    }
    with log.open("w") as output:
        process = subprocess.Popen(
            command, env=environment, stdin=subprocess.DEVNULL, stdout=output, stderr=output, start_new_session=True,
            preexec_fn=die_with_parent(signal.SIGKILL),  # noqa: PLW1509
        )  # fmt: skip
    keycloak = Keycloak(f"http://127.0.0.1:{port}")

    def is_ready() -> bool:
        assert process.poll() is None, log.read_text()
        is_listening = "Listening on" in log.read_text()
        return is_listening and httpx.get(f"{keycloak.address}/realms/master", timeout=PATIENCE).is_success

    try:
        wait_for(is_ready, log.read_text, 600)
        keycloak.call("POST", "", _realm(portal))
        yield keycloak
    finally:
        if process.poll() is None:
            os.killpg(process.pid, signal.SIGKILL)
        process.wait(PATIENCE)
