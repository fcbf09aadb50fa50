"""`anywhere api`: any request to the REST API, signed in."""

from __future__ import annotations

import sys
from enum import StrEnum
from typing import Annotated

import typer

from anywhere.cli.lib import files, output
from anywhere.cli.lib.session import connected


class Method(StrEnum):
    """The methods of the REST API."""

    GET = "GET"
    POST = "POST"
    PUT = "PUT"
    PATCH = "PATCH"
    DELETE = "DELETE"


def api(
    method: Annotated[Method, typer.Argument(case_sensitive=False)],
    path: Annotated[str, typer.Argument(help="The path below /api/v1/, with its query; {org} is the organization.")],
    body: Annotated[str, typer.Option("--input", help="A JSON or YAML file with the body; - for standard input.")] = "",
    if_match: Annotated[str, typer.Option(help="The ETag that the change is based on.")] = "",
    paginate: Annotated[bool, typer.Option("--paginate", help="Print the results of all pages as one list.")] = False,
) -> None:
    """Send a request to the REST API and print the response. Use it for anything that has no command."""
    client = connected()
    path = path.removeprefix("/").removeprefix("api/v1/")
    if "{org}" in path:
        path = path.replace("organizations/{org}/", client.org)
    sent = files.read_map(body, "The body cannot be read") if body else None
    headers = {"Accept": "application/json, */*;q=0.5"} | ({"If-Match": if_match} if if_match else {})
    response = client.send(method, path, sent, headers)
    media_type = response.headers.get("Content-Type", "")
    if not media_type.startswith("application/json"):
        if sys.stdout.isatty():
            output.file(response.text.replace("\r\n", "\n"))
        else:
            sys.stdout.buffer.write(response.content)
        return
    found = response.json()
    output.document(client.following(found) if paginate and "results" in found else found)
