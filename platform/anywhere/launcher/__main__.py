"""`python -m anywhere.launcher`: runs Anywhere on this machine until it is stopped.

`anywhere up` and `make run` add `--welcome`. Without it, the launcher touches no file of the user outside the home.
"""

from __future__ import annotations

import argparse
import sys

from anywhere.launcher.errors import CannotStart
from anywhere.launcher.options import read_options
from anywhere.launcher.run import run
from anywhere.launcher.screen import explain


def main() -> int:
    """Run Anywhere; 1 when it cannot start."""
    parser = argparse.ArgumentParser(prog="python -m anywhere.launcher")
    parser.add_argument("--welcome", action="store_true", help="sign the CLI in and list the kubeconfig contexts")
    parser.add_argument("--cluster", default="", metavar="CONTEXT", help="also connect this context")
    given = parser.parse_args()
    welcome = [sys.executable, "-P", "-m", "anywhere.launcher.welcome", given.cluster]
    try:
        options = read_options()
        if given.cluster:
            from anywhere.launcher import contexts

            contexts.find().choose(given.cluster)
        return run(options, welcome if given.welcome or given.cluster else ())
    except CannotStart as error:
        explain(error)
        return 1
    except OSError as error:
        explain(CannotStart(str(error), "Check that ANYWHERE_HOME can be written and the disk is not full."))
        return 1


if __name__ == "__main__":
    sys.exit(main())
