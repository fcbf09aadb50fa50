"""Gives --project and --environment to the commands that name, list or install services.

Commands do not receive them: `Client.place` turns them into a cluster and a namespace. A command that could not obey
them does not get them, so they are never ignored.
"""

from __future__ import annotations

import inspect
from collections.abc import Callable
from functools import wraps
from typing import Annotated, Any

import typer

from anywhere.cli.lib import errors, output

Project = Annotated[str, typer.Option(help="The project; by default ANYWHERE_PROJECT, or the linked one.")]
Environment = Annotated[
    str, typer.Option(help="The environment, or PROJECT/ENVIRONMENT; by default the linked one, or the main one.")
]
_OTHER_MEANING = ("anywhere.cli.clusters.", "anywhere.cli.people.", "anywhere.cli.projects.")  # of --namespace


def added_to(command: Callable[..., Any]) -> Callable[..., Any]:
    """Return the command with both options if it has --namespace or --service; otherwise unchanged."""
    names = inspect.signature(command).parameters.keys()
    if not names & {"namespace", "service"} or command.__module__.startswith(_OTHER_MEANING):
        return command

    @wraps(command)
    def in_environment(*, project: str, environment: str, **given: Any) -> Any:
        if (project or environment) and "namespace" not in given and not given["service"]:
            raise errors.environment_without_service()
        output.options.project, output.options.environment = project, environment
        return command(**given)

    own = inspect.signature(command, eval_str=True).parameters.values()
    kind = inspect.Parameter.KEYWORD_ONLY
    parameters = [one.replace(kind=kind) for one in own]
    position = next(n for n, one in enumerate(own) if one.name in ("cluster", "namespace", "service"))
    parameters[position:position] = [
        inspect.Parameter("project", kind, default="", annotation=Project),
        inspect.Parameter("environment", kind, default="", annotation=Environment),
    ]
    in_environment.__signature__ = inspect.Signature(parameters)  # type: ignore[attr-defined]
    in_environment.__annotations__ = {one.name: one.annotation for one in parameters}
    return in_environment
