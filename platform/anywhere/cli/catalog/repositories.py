"""Commands for repositories of charts."""

from __future__ import annotations

from typing import Annotated, Any

import typer

from anywhere.cli.lib import errors, files, output
from anywhere.cli.lib.client import Client
from anywhere.cli.lib.errors import DONE
from anywhere.cli.lib.session import connected

app = typer.Typer(no_args_is_help=True)
Name = Annotated[str, typer.Argument(help="The repository, as `anywhere repositories list` names it.")]
User = Annotated[str, typer.Option(help="The user of a private repository.")]
PasswordStdin = Annotated[
    bool, typer.Option("--password-stdin", help="Read its password or token from standard input.")
]
CaFile = Annotated[str, typer.Option(help="A file with its CA certificate, in PEM.")]
KeyFile = Annotated[str, typer.Option(help="A PGP or cosign public key: only charts signed by it are installed.")]
Mirror = Annotated[str, typer.Option(help="An address that is used instead of the repository's.")]
Charts = Annotated[
    list[str] | None, typer.Option(help="A chart to import, for a registry that does not list its charts.")
]
Wait = Annotated[bool, output.wait_option("Wait until it is refreshed, and show the result.")]
AuthHost = Annotated[str, typer.Option(help="Another host that may receive the credentials, to issue tokens.")]


@app.command("list")
def list_repositories() -> None:
    """List the repositories that are available to your organization."""
    client = connected()
    found = client.pages(f"{client.org}repositories/")
    if output.options.json:
        output.document(found)
        return
    rows = [
        (r["name"], r["url"], "everybody" if r["everybody"] else r["organization"], r["report"]["packages"],
         _state(r), output.age(r["refreshed_at"]))
        for r in found
    ]  # fmt: skip
    empty = "There are no repositories. Well-known ones: anywhere repositories suggestions"
    output.table(("NAME", "ADDRESS", "SCOPE", "PACKAGES", "STATE", "REFRESHED"), rows, empty)


@app.command("add")
def add(
    name: Annotated[str, typer.Argument(help="Its name; its packages are named NAME/PACKAGE.")],
    url: Annotated[
        str,
        typer.Argument(
            help="https://example.org/charts or oci://example.org/charts; optional for a suggested repository."
        ),
    ] = "",
    user: User = "",
    password_stdin: PasswordStdin = False,
    ca_file: CaFile = "",
    key_file: KeyFile = "",
    mirror: Mirror = "",
    chart: Charts = None,
    plain_http: Annotated[bool, typer.Option("--plain-http", help="The registry has no TLS.")] = False,
    auth_host: AuthHost = "",
    everybody: Annotated[
        bool, typer.Option("--everybody", help="For all organizations; administrators of the portal add these.")
    ] = False,
    wait: Wait = True,
) -> int:
    """Add a repository, and show the result."""
    client = connected()
    body: dict[str, Any] = {"name": name, "url": url, "user": user, "mirror": mirror, "charts": chart}
    body |= {"plain_http": plain_http, "auth_host": auth_host, "everybody": everybody}
    if not url:
        known = _suggestion(client, name)
        body |= {"url": known["url"], "charts": chart or known["charts"]}
    body |= _read(password_stdin, ca_file, key_file)
    given = {key: value for key, value in body.items() if value}
    return _follow(client, client.post(f"{client.org}repositories/", given), wait)


@app.command("change")
def change(
    name: Name,
    url: Annotated[str, typer.Option(help="Its new address.")] = "",
    user: User = "",
    password_stdin: PasswordStdin = False,
    ca_file: CaFile = "",
    key_file: KeyFile = "",
    mirror: Mirror = "",
    chart: Charts = None,
    auth_host: AuthHost = "",
    wait: Wait = True,
) -> int:
    """Change a repository's settings, such as its password, and refresh it. Omitted options stay unchanged."""
    client = connected()
    found = _find(client, name)
    body = {"url": url, "user": user, "mirror": mirror, "charts": chart, "auth_host": auth_host}
    given = {key: value for key, value in (body | _read(password_stdin, ca_file, key_file)).items() if value}
    if not given:
        raise errors.nothing_to_change("--password-stdin, --url or another option")
    client.save("PATCH", f"repositories/{found['id']}/", given, given | {"secrets_version": found["secrets_version"]})
    return _follow(client, client.post(f"repositories/{found['id']}/refresh/"), wait)


@app.command("show")
def show(name: Name) -> None:
    """Show a repository: its contents, what was refused and why, and the result of its last refresh."""
    client = connected()
    found = _find(client, name)
    if output.options.json:
        output.document(found)
        return
    write = output.out.print
    write(f"{found['name']}  {found['url']}", soft_wrap=True)
    if found["mirror"]:
        write(f"Read through its mirror {found['mirror']}", soft_wrap=True)
    write(f"For {'everybody' if found['everybody'] else found['organization']}. {_state(found)}.")
    if found["refreshed_at"]:
        write(f"Refreshed {output.age(found['refreshed_at'])} ago.")
    if found["error"]:
        output.problem(found["error"])
    _print_report(found["report"])


@app.command("refresh")
def refresh(
    name: Name,
    accept_removals: Annotated[
        bool, typer.Option("--accept-removals", help="Accept the list even if more than half of the packages are gone.")
    ] = False,
    wait: Wait = True,
) -> int:
    """Refresh a repository now, and show the result."""
    client = connected()
    found = _find(client, name)
    body = {"accept_removals": accept_removals}
    return _follow(client, client.post(f"repositories/{found['id']}/refresh/", body), wait)


@app.command("remove")
def remove(name: Name) -> None:
    """Remove a repository and its packages. Installed services stay as they are."""
    client = connected()
    client.call("DELETE", f"repositories/{_find(client, name)['id']}/")
    output.result(None, f"{name} is removed. Services installed from it keep running.")


@app.command("suggestions")
def suggestions() -> None:
    """List well-known public repositories; `anywhere repositories add NAME` adds one."""
    found = connected().get("repositories/suggestions/")
    if output.options.json:
        output.document(found)
        return
    output.table(("NAME", "ADDRESS", "DESCRIPTION"), [(s["name"], s["url"], s["summary"]) for s in found], "None.")


def _read(password_stdin: bool, ca_file: str, key_file: str) -> dict[str, Any]:
    """Return the password and the texts of the files that were named."""
    found: dict[str, Any] = {"password": files.read_password()} if password_stdin else {}
    for field, path in (("ca", ca_file), ("verification_key", key_file)):
        if path:
            found[field] = files.read(path, "The file cannot be read")
    return found


def _find(client: Client, name: str) -> Any:
    rows = client.pages(f"{client.org}repositories/")
    own = sorted(rows, key=lambda row: f"organizations/{row['organization']}/" != client.org)
    for row in own:
        if name in (row["name"], row["id"]):
            return row
    raise errors.not_found("repository", name)


def _suggestion(client: Client, name: str) -> Any:
    for suggestion in client.get("repositories/suggestions/"):
        if suggestion["name"] == name:
            return suggestion
    raise errors.not_found("suggestion", name, "Specify the repository's address, too.")


def _state(row: dict[str, Any]) -> str:
    labels = {"new": "first refresh in progress", "ok": "ok", "kept": "previous list kept", "failing": "fails"}
    return labels[row["state"]]


def _follow(client: Client, operation: Any, wait: bool) -> int:
    code = output.follow(client, operation, wait, 900)
    if wait and code == DONE and not output.options.json:
        _print_report(client.operation(operation["id"])["result"])
    return code


def _print_report(report: dict[str, Any]) -> None:
    write = output.out.print
    write(f"{output.count(report['packages'], 'package')} in {output.count(report['versions'], 'version')}.")
    counts = {
        "{} new": report["added"],
        "{} with a changed archive; installed services keep theirs": report["changed"],
        "{} gone from the repository": report["gone"],
        "{} libraries, which are not shown": report["libraries"],
        "{} not offered": report["refused"],
    }
    for label, count in counts.items():
        if count:
            write(f"  {label.format(count)}")
    for refusal in report["refusals"][:10]:
        entry = f"{refusal['package']} {refusal['version']}".rstrip()
        write(f"    {entry}: {refusal['detail']}", soft_wrap=True)
    if report["kept"]:
        write(report["kept"], soft_wrap=True)
        write("  anywhere repositories refresh NAME --accept-removals")
