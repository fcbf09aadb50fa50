"""`anywhere open`: a web page of a service in the browser."""

from __future__ import annotations

from typing import Annotated
from urllib.parse import quote

import typer

from anywhere.cli.lib import errors, output
from anywhere.cli.lib.browser import open_in_browser
from anywhere.cli.lib.completion import Namespace, ServiceName
from anywhere.cli.lib.session import connected
from anywhere.cli.services.services import Cluster


def open_page(
    name: ServiceName,
    page: Annotated[str, typer.Argument(help="The web UI, if the service has several.")] = "",
    cluster: Cluster = "",
    namespace: Namespace = "",
    browser: Annotated[bool, typer.Option(help="Open it in a browser, if there is one.")] = True,
) -> None:
    """Open the web UI of a service once it responds, and print its URL."""
    client = connected()
    service = client.service(name, cluster, namespace)
    found = client.get(f"services/{service['id']}/pages/")["results"]
    chosen = page or (found[0]["name"] if found else "")
    if not chosen:
        raise errors.no_pages(name)
    opened = client.post(f"services/{service['id']}/pages/{quote(chosen, safe='')}/open/")
    if output.options.json:
        output.document(opened)
        return
    output.out.print(opened["url"], soft_wrap=True)
    if browser:
        open_in_browser(opened["url"])
