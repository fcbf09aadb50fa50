"""Makes a bare machine ready for one command: `python3 scripts/bootstrap run|test|ci|release|tools|helm|lint`.

Standard library only; this first file also parses on older Pythons, so that it can say what is needed.
"""

import os
import shutil
import subprocess
import sys

NEEDED = (3, 14)  # as in .python-version: the newest Python for which every locked package has a wheel
PREFERRED = (NEEDED, (3, 15))


def better_python():
    # type: () -> str | None
    """Return the path of a Python on PATH that fits better than the running one, or None."""
    for version in PREFERRED:
        if version == sys.version_info[:2]:
            break
        found = shutil.which("python" + ".".join(map(str, version)))
        check = "import sys; sys.exit(sys.version_info[:2] != " + str(version) + ")"  # a shim of pyenv may not run
        if found and subprocess.call([found, "-c", check], stderr=subprocess.DEVNULL) == 0:
            return found
    return None


def main():
    # type: () -> int
    """Run the steps of the given command; return 0 when the machine is ready."""
    other = better_python()
    if other:
        os.execv(other, [other] + sys.argv)
    if sys.version_info < NEEDED:
        sys.stderr.write(
            "Anywhere needs Python 3.14; this is " + sys.version.split()[0] + ".\n"
            "Install it (uv python install 3.14) or name one: make run PYTHON=/path/to/python3.14\n"
        )
        return 1
    import platforms

    platforms.check()
    sys.path.append(os.path.join(os.path.dirname(os.path.abspath(__file__)), "..", "..", "platform"))
    from plan import run_command

    return run_command(sys.argv[1:])


if __name__ == "__main__":
    sys.exit(main())
