"""`python -m anywhere.launcher.welcome CONTEXT`: what follows a start by `anywhere up` or `make run`.

It signs the command line in, and connects the context or, when that is empty, lists those that it could connect.
It is a process of its own, so that the launcher keeps supervising while kubectl waits for a cluster or a person.
"""

from __future__ import annotations

import os
import shutil
import signal
import sys
from pathlib import Path
from shlex import quote

from anywhere.cli.lib import config
from anywhere.cli.lib.errors import CliError
from anywhere.launcher import cluster, contexts, sign_in
from anywhere.launcher.errors import CannotStart, some_of
from anywhere.launcher.options import Options, read_options
from anywhere.launcher.paths import Home
from anywhere.launcher.preparation import STATE
from anywhere.launcher.screen import report

K3S = 'curl -sfL https://get.k3s.io | sh -s - --write-kubeconfig-mode 640 --write-kubeconfig-group "$(id -gn)"'
K3D = "k3d cluster create"
OVERRIDING = ("ANYWHERE_SERVER", "ANYWHERE_TOKEN")


def welcome(options: Options, home: Home, context: str) -> None:
    """Sign in, connect or list, and print the commands to run next."""
    report("")
    chosen = contexts.find().choose(context) if context else None
    is_new = chosen is not None and not cluster.was_connected(chosen, home)
    signed_in = _sign_in(options, home, is_needed=is_new)
    if chosen is None:
        if not (signed_in and _has_real_cluster(signed_in)):
            report(offer(contexts.find(), is_make="MAKELEVEL" in os.environ))
        return
    if signed_in is None and not is_new:
        report(f"The context {context} was connected at an earlier start. Without a sign-in, it is not checked.")
        return
    try:
        if signed_in is None:
            raise CliError("The command line is not signed in", "Sign in as shown above, then start Anywhere again.")
        name = cluster.connect(signed_in.client, chosen, home)
    except CliError as error:
        report(f"✗ The context {context} could not be connected. {error.title.rstrip('.')}.\n  {error.detail}")
        report("Anywhere keeps running.")
        return
    report(f"✓ The context {context} is connected as the cluster {name}. Install a service from another terminal:")
    report(f"  {_command()} install kafka demo --cluster {quote(name)} --wait")


def offer(found: contexts.Found, *, is_make: bool) -> str:
    """Return the contexts with the command that connects one; without any, the command that creates a cluster."""
    lines = list(found.problems)
    if names := list(found.contexts):
        start = "make run CLUSTER=" if is_make else "anywhere up --cluster "
        lines += [f"Kubeconfig contexts on this machine: {some_of(names)}"]
        lines += ["To connect one, press Ctrl-C and run:", f"  {start}{quote(names[0])}"]
    elif not found.problems:
        create = K3S if sys.platform == "linux" and not shutil.which("k3d") else K3D
        lines += ["No kubeconfig context was found. To create a local cluster, run this and start Anywhere again:"]
        lines += [f"  {create}"]
    return "\n".join(lines)


def _sign_in(options: Options, home: Home, *, is_needed: bool) -> sign_in.CliSignIn | None:
    """Return the command line's sign-in, and say how to use it.

    Unless a sign-in is needed, the password is tried once for a home: it may have been changed, and a logout must last.
    """
    signed_in, cause = None, ""
    try:
        signed_in = sign_in.saved(options, home)
        if signed_in is None and (is_needed or not home.read_json(STATE).get("sign_in_tried")):
            home.write_json(STATE, home.read_json(STATE) | {"sign_in_tried": True})
            signed_in = sign_in.with_password(options, home)
    except CliError as error:
        cause = f"Automatic sign-in failed: {(error.detail or error.title).rstrip('.')}. "
    if signed_in is None:
        report(f"{cause}To sign the command line in: {_command()} login --server {options.address}")
    elif signed_in.file == config.path():
        report(f"The command line is signed in: {_command()} --help")
    else:
        report(f"{config.path()} is left unchanged, as it is for another portal or read-only. To use this portal:")
        report(f"  export ANYWHERE_CONFIG={quote(str(signed_in.file))}")
    if overriding := [name for name in OVERRIDING if name in os.environ]:
        report(f"Variables override the saved sign-in. To use it: unset {' '.join(overriding)}")
    return signed_in


def _has_real_cluster(signed_in: sign_in.CliSignIn) -> bool:
    try:
        clusters = signed_in.client.pages(f"{signed_in.client.org}clusters/")
        return any(not one["is_practice"] and one["state"] == "registered" for one in clusters)
    except CliError:
        return False


def _command() -> str:
    """Return what runs the command line in another terminal; the PATH that make sets does not apply there."""
    own = Path(sys.executable).with_name("anywhere")
    is_on_path = "MAKELEVEL" not in os.environ and shutil.which("anywhere")
    return "anywhere" if is_on_path or not own.exists() else quote(str(own))


def main(context: str) -> int:
    """Run it with the launcher's settings."""
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    options = read_options()
    os.environ.pop("ANYWHERE_ADMIN_PASSWORD", None)  # kubectl and its plugins have no use for it
    direct = os.environ.get("no_proxy") or os.environ.get("NO_PROXY")
    if direct != "*":  # the password and the tokens must not pass through a proxy
        os.environ["no_proxy"] = os.environ["NO_PROXY"] = ",".join(filter(None, (direct, "127.0.0.1")))
    try:
        welcome(options, Home(options.home), context)
    except CannotStart as error:
        report(f"✗ {error.what}\n  {error.do}")
    except KeyboardInterrupt:
        pass
    return 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1]))
