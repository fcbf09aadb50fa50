"""The MariaDB chart's servers and scripts as processes on loopback, and a MySQL or MariaDB to import from.

They need the folder of `mariadb_programs.provide_programs` on PATH.
"""

from __future__ import annotations

import os
import re
import secrets
import signal
import subprocess
import tempfile
import time
from collections.abc import Callable, Iterator, Mapping
from contextlib import contextmanager, suppress
from dataclasses import dataclass
from pathlib import Path

from anywhere.launcher.ports import free_port
from tests.support.mariadb_programs import GALERA

CHART = Path(__file__).resolve().parents[2] / "helm-charts/mariadb"
PASSWORD = "Secret-of-the-test"
AS_ROOT = ["--user=root"] if os.geteuid() == 0 else []
_POD_FOLDERS = re.compile(r"(?<![\w/.$}])/(settings|binding|auth|data|tmp|tls)\b")


def wait_until(is_true: Callable[[], object], what: str, seconds: int = 120) -> None:
    """Wait for a condition, which may fail to reach a server meanwhile."""
    end = time.monotonic() + seconds
    while True:
        with suppress(AssertionError, FileNotFoundError):
            if is_true():
                return
        assert time.monotonic() < end, f"Not in time: {what}"
        time.sleep(0.3)


@dataclass(frozen=True)
class Login:
    """A user of a server, who asks with MySQL's client, which none of the scripts uses."""

    host: str
    port: int
    user: str
    password: str = PASSWORD
    database: str = ""

    def run(self, program: str, *arguments: str, text: str = "") -> subprocess.CompletedProcess[str]:
        """Run one of MySQL's programs."""
        address = ["--no-defaults", f"-h{self.host}", f"-P{self.port}", f"-u{self.user}"]
        command = [program, *address, "--default-character-set=utf8mb4", *arguments, *self.database.split()]
        variables = {**os.environ, "MYSQL_PWD": self.password}
        return subprocess.run(command, input=text, env=variables, capture_output=True, text=True, check=False)

    def sql(self, statements: str) -> list[str]:
        """Return the rows of statements that must succeed."""
        answer = self.run("mysql", "-NB", "--max-allowed-packet=1G", text=statements)
        assert answer.returncode == 0, answer.stderr
        return answer.stdout.splitlines()


@contextmanager
def outside_server(program: str, *options: str) -> Iterator[Login]:
    """Yield the superuser of a new mysqld or mariadbd."""
    with tempfile.TemporaryDirectory() as folder:
        common, port = ["--no-defaults", f"--datadir={folder}/data", *AS_ROOT], free_port()
        create = ["mariadb-install-db", *common, "--auth-root-authentication-method=normal", "--skip-test-db"]
        if program == "mysqld":
            create, options = [program, *common, "--initialize-insecure"], ("--mysqlx=OFF", *options)
        subprocess.run(create, check=True, capture_output=True)
        address = ["--bind-address=127.0.0.1", f"--port={port}", f"--socket={folder}/socket"]
        server = subprocess.Popen([program, *common, *address, *options], stderr=subprocess.DEVNULL)
        try:
            root = Login("127.0.0.1", port, "root", "")
            wait_until(lambda: root.sql("SELECT 1"), f"{program} starts")
            yield root
        finally:
            server.kill()
            server.wait()


class Service:
    """Servers that run the chart's files, each with a folder in place of its pod. Kubernetes' API is a stand-in."""

    def __init__(self, folder: Path, files: Mapping[str, str]) -> None:
        self.folder, self.files = folder, files
        self.network = f"127.{secrets.randbelow(200) + 20}.{secrets.randbelow(250)}.1"
        self.processes: dict[int, subprocess.Popen[bytes]] = {}
        self.writer = 0

    def login(self, user: str = "app", server: int | None = None) -> Login:
        """Return a login at the writer, or at another server."""
        return Login(f"{self.network}{self.writer if server is None else server}", 3306, user, database="app")

    def start(self, number: int, replicas: int = 1) -> None:
        """Start a server, and wait until it is ready."""
        pod, address = self.folder / str(number), f"{self.network}{number}"
        imports = {path.name: path.read_text() for path in (CHART / "import").iterdir()}
        texts = {
            **{f"settings/{name}": text for name, text in {**self.files, **imports}.items()},
            "settings/replicas": str(replicas),
            "auth/admin-password": PASSWORD,
            "auth/declarations": f"database app\nlogin app {PASSWORD} app owner app\n",
            "binding/..data/host": address,
            "binding/..data/username": "app",
            "binding/..data/password": PASSWORD,
            "binding/..data/database": "app",
            "binding/database": "app",
        }
        texts = {name: _POD_FOLDERS.sub(rf"{pod}/\1", text) for name, text in texts.items()}
        api = f"""api() {{ echo "HTTP/1.0 200 \\"podIP\\": \\"{self.network}${{2##*-}}\\""; }}\nlabel() {{"""
        script = texts["settings/server.sh"].replace("label() {", api)
        texts["settings/server.sh"] = script.replace("LISTEN:4569,", f"LISTEN:4569,bind={address},")
        local = "\n".join(
            [
                f"[sst]\nsockopt = ,bind={address}\n[mariadbd]",
                f"bind_address = {address}",
                *(option[2:] for option in AS_ROOT),
            ]
        )
        settings = texts["settings/my.cnf"].replace("[mariadbd]", local)
        settings = settings.replace("pc.recovery=", f"gmcast.listen_addr=tcp://{address}:4567;pc.recovery=")
        texts["settings/my.cnf"] = settings.replace("/usr/lib/galera/libgalera_smm.so", str(GALERA))
        for name, text in {**texts, "tmp/state": "", "data/log": ""}.items():
            (pod / name).parent.mkdir(parents=True, exist_ok=True)
            (pod / name).write_text(text)
        variables = {**os.environ, "NAME": "db", "POD_NAME": f"db-{number}", "POD_IP": address, "DOMAIN": "db"}
        with (pod / "data/log").open("w") as log:
            self.processes[number] = subprocess.Popen(
                ["bash", pod / "settings/server.sh"], env=variables, stdout=log, stderr=log, start_new_session=True
            )
        wait_until(lambda: self.role(number) in ("primary", "replica"), f"server {number} starts")

    def role(self, number: int) -> str:
        """Return what a server says of itself."""
        return "".join((self.folder / f"{number}/tmp/state").read_text().split()[-1:])

    def stop(self, number: int) -> None:
        """Stop a server as Kubernetes does."""
        process = self.processes.pop(number)
        process.terminate()
        with suppress(subprocess.TimeoutExpired):
            process.wait(60)
        with suppress(ProcessLookupError):
            os.killpg(process.pid, signal.SIGKILL)

    def run(self, script: str, *arguments: str, text: str = "", **variables: str) -> subprocess.CompletedProcess[str]:
        """Run verbs.sh or import.sh against the writer."""
        command = ["bash", str(self.folder / f"{self.writer}/settings" / script), *arguments]
        defaults = {"HOST": self.login().host, "REPLACE": "yes", "DISK_BYTES": str(10**11), "TMPDIR": str(self.folder)}
        variables = {**os.environ, **defaults, **variables}
        return subprocess.run(command, input=text, env=variables, capture_output=True, text=True, check=False)

    def verb(self, name: str, text: str = "") -> str:
        """Return the output of a verb that must succeed."""
        answer = self.run("verbs.sh", name, text=text)
        assert answer.returncode == 0, answer.stderr
        return answer.stdout

    def importing(self, verb: str, source: Login | Path, code: int = 0) -> str:
        """Return the output of a verb of the import."""
        variables = {"FILE": str(source)}
        if isinstance(source, Login):
            variables = {f"SOURCE_{part.upper()}": str(value) for part, value in vars(source).items()}
        answer = self.run("import.sh", verb, **variables)
        assert answer.returncode == code, answer.stdout + answer.stderr
        return answer.stdout


@contextmanager
def running_service(files: Mapping[str, str]) -> Iterator[Service]:
    """Yield a service with one server, given the files of the chart's ConfigMap."""
    with tempfile.TemporaryDirectory() as folder:
        service = Service(Path(folder), files)
        try:
            service.start(0)
            service.verb("declare")
            yield service
        finally:
            for number in list(service.processes):
                service.stop(number)
