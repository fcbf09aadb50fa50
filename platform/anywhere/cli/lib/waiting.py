"""The options of commands that can wait for their operation."""

from typing import Annotated

import typer

from anywhere.cli.lib import output

Wait = Annotated[bool, output.wait_option("Wait until it is ready, and show the progress.")]
WaitForEnd = Annotated[bool, output.wait_option("Wait until it is done, and show the progress.")]
Timeout = Annotated[float, typer.Option(help="The maximum time to wait.")]
HookTimeout = Annotated[int, typer.Option(help="How long each hook may run; 0 uses the package's timeout.")]
