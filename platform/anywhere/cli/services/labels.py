"""The command that labels services."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from operator import itemgetter
from typing import Annotated

import typer
from rich.text import Text

from anywhere.cli.lib import errors, output
from anywhere.cli.lib.completion import ClusterOfService, Namespace, ServiceName
from anywhere.cli.lib.session import connected


def labels_text(labels: Mapping[str, str]) -> str:
    """Return the labels as they are typed."""
    return " ".join(f"{name}={value}" if value else name for name, value in labels.items())


def read(texts: Iterable[str]) -> dict[str, str]:
    """Parse labels such as team=payments."""
    found = {}
    for text in texts:
        name, equals, value = text.partition("=")
        if not equals:
            raise errors.no_label(text)
        found[name] = value
    return found


def label(
    name: ServiceName,
    changes: Annotated[
        list[str] | None, typer.Argument(help="team=payments sets a label, and team- removes it.")
    ] = None,
    cluster: ClusterOfService = "",
    namespace: Namespace = "",
) -> None:
    """Label a service, for filtering and alert routing. With no label to set or remove, show its labels."""
    given = changes or []
    removed = {text for text in given if "=" not in text and text.endswith("-")}
    requested: dict[str, str | None] = {**read(text for text in given if text not in removed)}
    requested |= {text[:-1]: None for text in removed}
    client = connected()
    address = f"services/{client.service(name, cluster, namespace)['id']}/labels/"
    if requested:
        found = client.save("PATCH", address, {"labels": requested}, requested, itemgetter("labels"))
    else:
        found = client.get(address)
    if output.options.json:
        output.document(found["labels"])
        return
    output.out.print(Text(f"{name}: {labels_text(found['labels']) or 'no labels'}"), soft_wrap=True)
