"""The deploy command."""

from __future__ import annotations

import re
from contextlib import suppress
from pathlib import Path
from typing import Annotated, Any

import typer
from rich.text import Text

from anywhere.cli.apps import build_plan, source_folder
from anywhere.cli.apps.variables import ConfigFiles, assignments, read_config_files, read_dotenv
from anywhere.cli.lib import environments, errors, files, output
from anywhere.cli.lib.client import Client, reference_of
from anywhere.cli.lib.completion import ClusterOfService, Namespace
from anywhere.cli.lib.errors import REFUSED, CliError
from anywhere.cli.lib.packages import package_to_install
from anywhere.cli.lib.session import connected
from anywhere.cli.lib.values import Files, Sets, ValueOptions
from anywhere.cli.lib.waiting import Timeout, Wait
from anywhere.cli.services import binds
from anywhere.cli.services.binds import Binds
from anywhere.lib import helm_yaml

_IMAGE = re.compile(
    r"(?:(?P<registry>[^/]*[.:][^/]*|localhost)/)?(?P<repository>[^:@]+)(?::(?P<tag>[^:@/]+))?(?:@(?P<digest>.+))?"
)


def deploy(
    name: Annotated[str, typer.Argument(help="The app; it is created if it does not exist.")],
    folder: Annotated[
        Path | None, typer.Argument(help="A folder to upload and build, such as the current one: .")
    ] = None,
    git: Annotated[str, typer.Option(help="The https:// or SSH address of a repository to build.")] = "",
    image: Annotated[str, typer.Option(help="An image to run as it is, with a tag or a digest.")] = "",
    ref: Annotated[str | None, typer.Option(help="The branch, tag or commit.")] = None,
    token_stdin: Annotated[
        bool, typer.Option("--token-stdin", help="Read the repository's access token from standard input.")
    ] = False,
    ssh_key: Annotated[str, typer.Option(help="A file with the private deploy key for an SSH address.")] = "",
    host_key: Annotated[str | None, typer.Option(help="The SSH host's public key, as ssh-ed25519 AAAA….")] = None,
    subfolder: Annotated[str | None, typer.Option(help="The subfolder of the source to build.")] = None,
    builder: Annotated[
        str | None, typer.Option(help="auto, dockerfile, python, node, go, java, ruby or static.")
    ] = None,
    language_version: Annotated[str | None, typer.Option(help="Such as 3.12 for Python or 22 for Node.js.")] = None,
    install: Annotated[str | None, typer.Option(help="The command that installs the dependencies.")] = None,
    build: Annotated[str | None, typer.Option(help="The build command.")] = None,
    release: Annotated[str | None, typer.Option(help="The command that runs before a new version starts.")] = None,
    command: Annotated[str | None, typer.Option(help="The start command.")] = None,
    worker: Annotated[list[str] | None, typer.Option(help="A process of the Procfile to run. Repeatable.")] = None,
    build_secret: Annotated[
        list[str] | None, typer.Option(help="A secret or a binding's variable that the build may read. Repeatable.")
    ] = None,
    dry_run: Annotated[bool, typer.Option("--dry-run", help="Only show how the source would be built.")] = False,
    port: Annotated[int | None, typer.Option(help="The port on which it listens, if it ignores $PORT.")] = None,
    domain: Annotated[str, typer.Option(help="Its host name; by default, one under the cluster's app domain.")] = "",
    volume: Annotated[
        str | None, typer.Option(metavar="PATH", help="A folder on a persistent volume, such as /app/src/uploads.")
    ] = None,
    bind: Binds = None,
    env: Annotated[list[str] | None, typer.Option(help="A variable, as NAME=VALUE. Repeatable.")] = None,
    secrets_file: Annotated[str, typer.Option(help="A .env file of secret variables.")] = "",
    config_files: ConfigFiles = None,
    value_files: Files = None,
    sets: Sets = None,
    package: Annotated[str, typer.Option(help="The package of a new service, such as job.")] = "webapp",
    cluster: ClusterOfService = "",
    namespace: Namespace = "",
    wait: Wait = False,
    timeout: Timeout = 3600,
) -> int:
    """Deploy an app from a folder, a git repository or an image. Without any of them, build its source again."""
    client = connected()
    service = _existing(client, name, cluster, namespace)
    if sum(map(bool, (folder, git, image))) not in ((0, 1) if service else (1,)):
        raise CliError("Specify one source", f"Run: anywhere deploy {name} FOLDER | --git URL | --image REF", REFUSED)
    if service:
        package = reference_of(service["package"])
        form = client.form(package, service["desired"]["version"])
        place = {"cluster": service["cluster"]["id"], "namespace": service["namespace"]}
    else:
        chosen = package_to_install(client, package)
        package = reference_of(chosen)
        form = client.form(package, chosen["version"])
        cluster, namespace = client.destination(cluster, namespace)
        place = {"cluster": cluster, "namespace": namespace or name}
    if "built" not in form["schema"].get("properties", {}):
        raise CliError(f"{name} is not an app", "Its package is not built from source. Choose another name.", REFUSED)

    values = ValueOptions(value_files, sets).read(lambda: form) or {}
    key = files.read(ssh_key, "The deploy key cannot be read") if ssh_key else None
    login = _given(ref=ref, token=files.read_password() if token_stdin else None, sshKey=key, hostKey=host_key)
    options = _given(
        source=_given(git=login, folder=subfolder, builder=builder, version=language_version, installCommand=install,
                      buildCommand=build, buildSecrets=build_secret or None),
        port=port, command=command, release=_given(command=release), env=assignments(env or (), "--env"),
        persistence={"enabled": True, "path": volume} if volume else None,
        workers=_workers(client, service, worker) if worker else None,
        secrets=read_dotenv(secrets_file) if secrets_file else None, configFiles=read_config_files(config_files or ()),
        ingress={"enabled": True, "host": domain} if domain else None,
    )  # fmt: skip
    if bind:
        values = binds.with_bindings(client, form, place, bind, values)
    for more in (_source(client, service, folder, git, image), options):
        helm_yaml.merge_values(values, more)
    if dry_run or not (service or image):
        subject = {"service": service["id"]} if service else {"package": package, "name": name}
        build_plan.review(client, subject, values, is_dry_run=dry_run, has_notes=dry_run or not wait)
    if dry_run:
        return errors.DONE
    if service:
        operation = _redeploy(client, service, values)
    else:
        operation = client.post(
            f"{client.org}services/",
            {"package": package, "name": name, "values": values, **place, "use_app_domain": True},
        )
    code = output.follow(client, operation, wait, timeout)
    if wait and code == errors.DONE and not output.options.json:
        with suppress(CliError):  # it is deployed, also when the portal does not answer now
            _print_address(client, operation["subject"])
    return code


def _given(**options: Any) -> dict[str, Any]:
    return {key: value for key, value in options.items() if value not in (None, {})}


def _workers(client: Client, service: Any, names: list[str]) -> list[dict[str, Any]]:
    """Return the workers that the app has, and one pod of each of these that it lacks."""
    present = client.get(f"services/{service['id']}/values/")["values"].get("workers", []) if service else []
    known = {one["name"] for one in present}
    return [*present, *({"name": name, "replicas": 1} for name in dict.fromkeys(names) if name not in known)]


def _existing(client: Client, name: str, cluster: str, namespace: str) -> Any:
    found = client.namesakes("service", name, cluster, namespace)
    if not (found or namespace) and (chosen := environments.choice(client, has_place=bool(cluster))):
        bound = client.get(f"environments/{environments.resolve(client, chosen)['id']}/")["services"]
        found = [one for one in bound if one["name"] == name and one["is_outside"]]
        if found:  # it may be another environment's, so it is neither changed nor installed a second time
            raise errors.not_here("service", name, [f"the namespace {found[0]['namespace']}"])
    return client.only("service", name, found) if found else None


def _source(client: Client, service: Any, folder: Path | None, git: str, image: str) -> dict[str, Any]:
    """Return the values that name the source; for an existing service as a patch that removes the former one."""
    if image:
        return {"image": image_values(image), **({"source": None} if service else {})}
    source: dict[str, Any] = {"git": None, "upload": None, "files": None} if service else {}
    if folder:
        return {"source": source | {"upload": client.upload(f"{client.org}uploads/", source_folder.pack(folder))["id"]}}
    return {"source": source | {"git": {"url": git}}} if git else {}


def image_values(reference: str) -> dict[str, str]:
    """Return the parts of an image's name, with the defaults of Docker Hub."""
    match = _IMAGE.fullmatch(reference)
    if match is None or not (match["tag"] or match["digest"]):
        raise CliError("The image needs a tag or a digest", "Write it like ghcr.io/acme/shop:1.4.0.", REFUSED)
    parts = match.groupdict("") | {"registry": match["registry"] or "docker.io"}
    if parts["registry"] == "docker.io" and "/" not in parts["repository"]:
        parts["repository"] = f"library/{parts['repository']}"
    return parts


def _redeploy(client: Client, service: Any, values: dict[str, Any]) -> Any:
    address = f"services/{service['id']}/"
    try:
        return client.post(f"{address}deployments/", {"values": values})
    except CliError as error:
        if error.problem.get("code") != "build.no_source" or not values:
            raise
    return client.call("PATCH", address, {"values": values})


def _print_address(client: Client, subject: dict[str, str]) -> None:
    connection = client.get(f"services/{subject['id']}/connect/")
    host = (connection["domain"] or {}).get("host")
    urls = [one["url"] for one in connection["endpoints"] if one["host"] == host and one["url"]]
    way = f"Open it: anywhere open {subject['name']}{output.here()}" if connection["endpoints"] else ""
    output.out.print(Text(f"{subject['name']} is deployed. {urls[0] if urls else way}".strip()), soft_wrap=True)
