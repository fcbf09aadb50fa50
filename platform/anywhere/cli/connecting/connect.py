"""`anywhere connect`: a service's endpoints and credentials, port forwarding and local clients."""

from __future__ import annotations

import os
import re
import shutil
import signal
import subprocess
import tempfile
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from pathlib import Path
from typing import TYPE_CHECKING, Annotated, Any

import typer
from rich.text import Text

from anywhere.cli.arguments import ANY
from anywhere.cli.connecting.public import clear_text_warning
from anywhere.cli.lib import errors, output
from anywhere.cli.lib.client import Client
from anywhere.cli.lib.completion import Namespace, ServiceName
from anywhere.cli.lib.errors import DONE
from anywhere.cli.lib.session import connected
from anywhere.cli.services.services import Cluster

if TYPE_CHECKING:
    from anywhere.cli.connecting.forward import Forwarder, PortListener

NO_LOGIN = "No login was found in what the chart installed. If it needs one, set it in its values."
AUTHORITY = "ca.crt"
Login = dict[str, str]
NAMED = re.compile(r"\{(\w+)\}")


def connect(
    name: ServiceName,
    program: Annotated[
        list[str] | None, typer.Argument(metavar="CLIENT", help="With --exec: a program and its arguments.")
    ] = None,
    cluster: Cluster = "",
    namespace: Namespace = "",
    show: Annotated[
        bool, typer.Option("--show", help="Print the credentials too; this is recorded in the audit trail.")
    ] = False,
    user: Annotated[str, typer.Option(help="Sign in as this user of the service, not the main one.")] = "",
    database: Annotated[str, typer.Option(help="Sign in to this database, as its first user by default.")] = "",
    authority: Annotated[
        bool, typer.Option("--authority", help="Print only the CA certificate of the server.")
    ] = False,
    forward: Annotated[
        str,
        typer.Option(metavar="[PORT]", help="Forward a local port to the service, until Ctrl+C."),
    ] = "",
    endpoint: Annotated[str, typer.Option(help="The endpoint to forward; the first by default.")] = "",
    execute: Annotated[
        bool,
        typer.Option("--exec", help="Start a signed-in local client, such as psql, and forward a port while it runs."),
    ] = False,
) -> int:
    """Show how to connect to a service, or forward a local port to it; no kubeconfig is needed.

    With --json the credentials are included, and asking for them is recorded.
    """
    if program and not execute:
        raise errors.client_without_exec(program[0])
    client = connected()
    service = client.service(name, cluster, namespace)
    login = {key: text for key, text in {"user": user, "database": database}.items() if text}
    if forward or execute:
        return _Forwarding(client, service, endpoint, forward, login).run(program if execute else None)
    answer = client.get(f"services/{service['id']}/connect/")
    if not authority:
        _describe(client, service, answer, show, login)
    elif AUTHORITY in answer["public"]:
        output.file(answer["public"][AUTHORITY])
    else:
        raise errors.not_found("certificate authority for", name, "Turn tls.enabled on in its values.")
    return DONE


def _describe(client: Client, service: dict[str, Any], answer: dict[str, Any], show: bool, login: Login) -> None:
    if (show or output.options.json) and answer["credential_keys"]:
        answer["credentials"] = _credentials(client, service, login)
    if output.options.json:
        output.document(answer)
        return
    rows = [(e["name"], e["host"], e["port"], e["scope"]) for e in answer["endpoints"]]
    output.table(("ENDPOINT", "HOST", "PORT", "SCOPE"), rows, "It has no addresses yet.")
    for url in filter(None, (e["url"] for e in answer["endpoints"])):
        output.out.print(Text(url), soft_wrap=True)
    for key, value in (answer["credentials"] or {}).items():
        shown = f"run `anywhere connect {service['name']}{output.here()} --authority`" if key == AUTHORITY else value
        output.out.print(Text(f"{key}: {shown}"), soft_wrap=True)
    is_outside = any(point["scope"] == "outside" and not point["url"] for point in answer["endpoints"])
    if is_outside and (access := client.get(f"services/{service['id']}/public/"))["is_clear_text"]:
        output.err.print(Text(clear_text_warning(service["name"], access)), soft_wrap=True)
    if answer["credential_keys"] and not show:
        output.out.print("Credentials: run again with --show.")
    if answer.get("is_found") and not answer["credential_keys"]:
        output.out.print(NO_LOGIN, soft_wrap=True)
    if answer["port_forward"]:
        command = f"anywhere connect {service['name']}{output.here()}" + "".join(
            f" --{key} {text}" for key, text in login.items()
        )
        output.out.print(Text(f"On this machine: {command} --forward, or {command} --exec CLIENT"), soft_wrap=True)
        output.out.print(Text(answer["port_forward"], "dim"), soft_wrap=True)


def _credentials(client: Client, service: dict[str, Any], login: Login) -> dict[str, str]:
    found: dict[str, str] = client.post(f"services/{service['id']}/connect/reveal/", login or None)["credentials"]
    return found


class _Forwarding:
    """Port forwarding from this machine to a service."""

    def __init__(self, client: Client, service: dict[str, Any], endpoint: str, port: str, login: Login) -> None:
        self.client, self.service, self.login = client, service, login
        self.offer = client.get(f"services/{service['id']}/forward/")
        self.endpoint, self.port = endpoint, _port(port)

    def run(self, program: list[str] | None) -> int:
        """Forward ports, run `program` if given, and return the exit code; [] means the package's first client."""
        if program is None:
            with self._opened(self.endpoint) as (forwarder, listeners):
                return self._wait(forwarder, listeners)
        known = {one["name"]: one for one in self.offer["clients"]}
        words = program or list(known)[:1]
        if not words:
            raise errors.client_missing(self.service["name"])
        declared = known.get(Path(words[0]).name)
        if shutil.which(words[0]) is None:
            if len(words[0].split()) > 1:
                raise errors.client_in_quotes(words[0])
            install = declared["install"] if declared else ""
            raise errors.client_not_installed(words[0], install, self.service["name"])
        entry = declared or next(iter(known.values()), None)
        secrets = _credentials(self.client, self.service, self.login)
        with self._opened(self.endpoint or (entry or {}).get("endpoint", "")) as (forwarder, listeners):
            facts = _facts(listeners[0], secrets)
            with _file((entry or {}).get("file", ""), facts) as path:
                facts["file"] = path
                arguments = [_fill(word, facts) for word in declared["arguments"]] if declared else []
                environment = os.environ | _variables(facts, secrets)
                environment |= {key: _fill(text, facts) for key, text in (entry or {}).get("environment", {}).items()}
                return _start([words[0], *arguments, *words[1:]], environment)

    @contextmanager
    def _opened(self, endpoint: str) -> Iterator[tuple[Forwarder, list[PortListener]]]:
        from anywhere.cli.connecting.forward import Forwarder, listen  # slow to import, and few commands need it

        ports = self.offer["ports"]
        chosen = endpoint or (ports[0]["endpoint"] if ports else "")
        targets = [one for one in ports if one["endpoint"] == chosen]
        if not targets:
            raise errors.nothing_to_forward(self.service["name"], endpoint, {one["endpoint"] for one in ports})
        if self.offer["is_practice"]:
            output.err.print("It is on a practice cluster, so no real server responds.")
        listeners = listen(targets, self.port)
        forwarder = Forwarder(self.client, self.service["id"], listeners)
        try:
            yield forwarder, listeners
        finally:
            forwarder.close()

    def _wait(self, forwarder: Forwarder, listeners: list[PortListener]) -> int:
        """Block until the user or the portal ends the forwarding."""
        self._introduce(listeners)
        try:
            while not forwarder.ended.wait(0.5):
                pass
        except KeyboardInterrupt:
            pass
        if forwarder.refusal:
            raise forwarder.refusal
        count = forwarder.connections
        output.err.print(f"\nEnded after {count} connection{'' if count == 1 else 's'}.")
        return DONE

    def _introduce(self, listeners: list[PortListener]) -> None:
        from anywhere.cli.connecting.forward import HOST

        if output.options.json:
            rows = [{**one.target, "address": HOST, "port": one.port} for one in listeners]
            output.document({"ports": rows})
            output.flush()
            return
        name, first = self.service["name"], listeners[0]
        addresses = ", ".join(f"{HOST}:{one.port}" for one in listeners)
        output.out.print(Text.assemble((f"{name} is at ", ""), (addresses, "bold"), (". Ctrl+C ends it.", "")))
        if self.port is None and first.port != first.target["port"]:
            output.out.print(f"Local port {first.target['port']} is in use.")
        facts = {"host": HOST, "port": str(first.port)}
        for snippet in self.offer["snippets"]:
            if snippet["language"] == "shell":
                output.out.print(Text(f"\n{_fill(snippet['text'], facts).strip()}"), soft_wrap=True)
        output.out.print(Text(f"\nThe password: anywhere connect {name}{output.here()} --show", "dim"), soft_wrap=True)
        for client in self.offer["clients"][:1]:
            text = f"Start a signed-in client: anywhere connect {name}{output.here()} --exec {client['name']}"
            output.out.print(Text(text, "dim"), soft_wrap=True)
        output.flush()


def _port(text: str) -> int | None:
    if text in ("", ANY):
        return None
    if not (text.isascii() and text.isdigit() and 0 < int(text[:6]) < 65536):
        raise errors.invalid_port(text)
    return int(text)


def _fill(text: str, facts: Mapping[str, str]) -> str:
    return NAMED.sub(lambda found: facts.get(found[1], found[0]), text)


def _facts(listener: PortListener, secrets: Mapping[str, str]) -> dict[str, str]:
    """Return the values of a client's placeholders: the binding's entries, and the local host and port."""
    from anywhere.cli.connecting.forward import HOST

    named = {key.replace("-", "_").replace(".", "_"): value for key, value in secrets.items()}
    return {**named, "server_name": listener.target["host"], "host": HOST, "port": str(listener.port)}


def _variables(facts: Mapping[str, str], secrets: Mapping[str, str]) -> dict[str, str]:
    """Return the environment variables that every client program gets."""
    named = {f"ANYWHERE_SERVICE_{re.sub(r'[^A-Za-z0-9]', '_', key).upper()}": text for key, text in secrets.items()}
    return {**named, "ANYWHERE_HOST": facts["host"], "ANYWHERE_PORT": facts["port"]}


@contextmanager
def _file(text: str, facts: Mapping[str, str]) -> Iterator[str]:
    """Yield the path of a temporary file readable only by its owner; "" when there is no text."""
    if not text:
        yield ""
        return
    with tempfile.TemporaryDirectory(prefix="anywhere-") as folder:
        path = Path(folder) / "client"
        path.touch(mode=0o600)
        path.write_text(_fill(text, facts))
        yield str(path)


def _start(command: list[str], environment: Mapping[str, str]) -> int:
    """Run a program and return its exit code. The program handles Ctrl+C itself: in psql it cancels a query."""
    former = signal.signal(signal.SIGINT, lambda *_: None)
    try:
        code = subprocess.run(command, env=dict(environment), check=False).returncode
    except OSError as exc:
        raise errors.unreadable("The client cannot be started", command[0], exc.strerror) from None
    finally:
        signal.signal(signal.SIGINT, former)
    return code if code >= 0 else 128 - code
