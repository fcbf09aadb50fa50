"""Which steps each command needs."""

import os
import sys
from functools import partial

from anywhere.launcher.helm import provide_helm
from anywhere.launcher.steps import Progress, Step, run_steps
from browser import provide_chromium
from conda import provide_programs
from debian import provide_packages, provide_program
from frontend import build_frontend, install_node_packages
from node import require_node
from packages import install_packages, make_environment
from paths import Paths, here

COMMANDS = ("run", "test", "ci", "release", "tools", "helm", "lint")


def run_command(arguments: list[str]) -> int:
    """Run the command's steps; `run` then execs the launcher with the other arguments."""
    command, *others = arguments or [""]
    if command not in COMMANDS or (others and command != "run"):
        print(f"usage: python3 scripts/bootstrap {'|'.join(COMMANDS)}", file=sys.stderr)
        return 2
    paths = here()
    paths.home.mkdir(parents=True, exist_ok=True)
    failed = prepare(command, paths)
    if failed or command != "run":
        return failed
    os.environ.pop("PYTHONDONTWRITEBYTECODE", None)
    sys.stdout.flush()
    os.chdir(paths.root)
    os.execv(paths.python, [str(paths.python), "-m", "anywhere.launcher", "--welcome", *others])


def prepare(command: str, paths: Paths) -> int:
    """Run the steps of a command, independent ones side by side; return 0 when all succeeded."""
    helm = Step("Helm", partial(provide_helm, paths.bin, paths.python))
    node = Step("Browser app's packages", partial(node_for_tests, paths))
    if command == "helm":
        return run_steps([helm])
    if command == "lint":
        return run_steps([Step("shellcheck", partial(provide_program, "shellcheck", "lint", paths.bin))], [node])
    files, stamp = (["run.txt"], "run") if command == "run" else (["run.txt", "test.txt"], "test")
    lanes = [[Step("Python packages", partial(install_packages, paths, files, stamp)), helm]]
    app = Step("Browser app", partial(build_frontend, paths))
    if command == "run":
        lanes += [[app]]
    if command == "test":
        lanes += [[node]]
    if command in ("ci", "release"):
        registry = Step("OCI registry", partial(provide_program, "docker-registry", "release-test", paths.bin))
        lanes += [[app, node], [Step("Chromium", provide_chromium), registry, Step("Servers", provide_packages)]]
    if command == "release":
        lanes[0] += [Step("Programs from conda-forge", partial(provide_programs, paths))]
    return run_steps([Step("Virtual environment", partial(make_environment, paths))]) or run_steps(*lanes)


def node_for_tests(paths: Paths, progress: Progress) -> str | None:
    """Put the app's packages in place also when the build is up to date; None when they are."""
    if not (paths.frontend / "package.json").exists():
        return None
    require_node(paths)
    return install_node_packages(paths, progress)
