"""Writes the generated files of the bundled charts, as `anywhere catalog generate` does for any chart.

charts.py write [NAME…]   write them, for all charts or those named
charts.py check [NAME…]   list the files that are out of date; exits with 1 when there are any
"""

from __future__ import annotations

import sys
from collections.abc import Sequence
from pathlib import Path

from anywhere.lib.chart_generation import generated

CHARTS = Path(__file__).resolve().parents[1] / "helm-charts"


def names() -> list[str]:
    """Return the charts that have a form.yaml."""
    return sorted(path.parent.name for path in CHARTS.glob("*/form.yaml"))


def main(arguments: Sequence[str]) -> int:
    """Write or check the files of the named charts; return 0 unless a check finds outdated files."""
    if not arguments or arguments[0] not in {"write", "check"}:
        print(__doc__, file=sys.stderr)
        return 2
    stale = []
    for name in arguments[1:] or names():
        for path, text in generated(CHARTS / name, CHARTS).items():
            if path.exists() and path.read_text() == text:
                continue
            stale.append(path)
            if arguments[0] == "write":
                path.write_text(text)
    for path in stale:
        print(f"{path.relative_to(CHARTS.parent)}: {'written' if arguments[0] == 'write' else 'run charts.py write'}")
    return 1 if stale and arguments[0] == "check" else 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
