"""The command that verifies a cluster."""

from __future__ import annotations

import json
from contextlib import suppress
from pathlib import Path
from typing import Annotated, Any

import typer

from anywhere.cli.clusters.node_power import NodePower
from anywhere.cli.lib import errors, output
from anywhere.cli.lib.completion import ClusterName
from anywhere.cli.lib.errors import DONE, FAILED
from anywhere.cli.lib.session import connected

RESULT = "conformance.json"
STEP_SECONDS = 600


def verify(
    name: ClusterName,
    package: Annotated[
        list[str] | None,
        typer.Option(help="A package to verify. Repeatable. By default postgresql, valkey and webapp."),
    ] = None,
    storage_class: Annotated[str, typer.Option(help="A storage class instead of the cluster's default.")] = "",
    image_registry: Annotated[str, typer.Option(help="An image mirror instead of the cluster's.")] = "",
    pypi_mirror: Annotated[str, typer.Option(help="A PyPI mirror instead of the cluster's.")] = "",
    maven_mirror: Annotated[str, typer.Option(help="A Maven mirror instead of the cluster's.")] = "",
    version: Annotated[str, typer.Option(help="The version of the one package; by default its newest.")] = "",
    conformance: Annotated[
        bool, typer.Option("--conformance", help="Run the conformance tests on each package's replicated plan.")
    ] = False,
    soak: Annotated[
        int | None,
        typer.Option(metavar="STEPS", help="With --conformance: a soak test of up to 100 random changes instead."),
    ] = None,
    seed: Annotated[int | None, typer.Option(help="Repeat the steps of the soak test with this seed.")] = None,
    lose_node: Annotated[
        bool, typer.Option("--lose-node", help="In the conformance tests, wait for you to turn a node off and on.")
    ] = False,
    node_command: Annotated[
        str,
        typer.Option(
            help="As --lose-node, by a command that gets `off NODE` or `on NODE`; "
            "in a soak test also `drain` or `uncordon`."
        ),
    ] = "",
    publish: Annotated[
        bool, typer.Option("--publish", help="Publish the test results with the version, as its provider.")
    ] = False,
    save: Annotated[
        Path | None, typer.Option(help=f"The folder of a bundled chart, in which to write the result as {RESULT}.")
    ] = None,
    last: Annotated[bool, typer.Option("--last", help="Only print the latest report of each package.")] = False,
    wait: Annotated[bool, output.wait_option("Wait, and print the report.")] = True,
    timeout: Annotated[
        float, typer.Option(help="The maximum time to wait; a soak test gets 600 s more for each step.")
    ] = 3600,
) -> int:
    """Verify that packages work on a cluster: install, probe, back up, restore and remove each of them."""
    client = connected()
    cluster = client.cluster(name)
    if last:
        found = client.pages(f"{client.org}verifications/", cluster=cluster["name"])
        reports = (f"{one['created_at'][:10]}: {one['outcome']}\n{one['report']}" for one in found)
        output.result(found, "\n\n".join(reports) or f"Nothing was verified on {name} yet.")
        return DONE
    if node_command and not wait:
        raise typer.BadParameter("It cannot be used with --no-wait.", param_hint="--node-command")
    if save and soak is not None:
        raise errors.result_not_saved("A soak test has no result for the catalogue.")
    if save and not (conformance and wait and len(package or ()) == 1):
        raise errors.result_not_saved("--save needs --conformance and one --package, and has to wait.")
    if save and not (save / "Chart.yaml").is_file():
        raise errors.result_not_saved(f"{save} is not the folder of a chart.")
    given = {
        "packages": package, "storage_class": storage_class, "image_registry": image_registry, "version": version,
        "conformance": conformance, "lose_node": lose_node or bool(node_command), "publish": publish,
        "pypi_mirror": pypi_mirror, "maven_mirror": maven_mirror,
    }  # fmt: skip
    body = {key: value for key, value in given.items() if value}
    numbers = {key: value for key, value in (("soak", soak), ("seed", seed)) if value is not None}
    operation = client.post(f"clusters/{cluster['id']}/verify/", body | numbers)
    timeout += STEP_SECONDS * (soak or 0) * len(package or ())
    if not wait or (output.options.json and not conformance):
        return output.follow(client, operation, wait, timeout)
    power = NodePower(node_command)
    try:
        operation = output.watch(client, operation, timeout, power.on_step)
    except errors.CliError:
        if node_command:  # nobody would answer its next request
            with suppress(errors.CliError):
                client.post(f"operations/{operation['id']}/cancel/")
        raise
    finally:
        power.restore()
    return _ended(operation, save)


def _ended(operation: dict[str, Any], folder: Path | None) -> int:
    result = operation["result"]
    if result and folder:
        (folder / RESULT).write_text(json.dumps(result["conformance"][0], indent=1) + "\n")
    if output.options.json:
        output.document(operation)
        return DONE if operation["state"] == "succeeded" else FAILED
    if result:
        output.file(result["report"] + "\n")
    return output.ended(operation)
