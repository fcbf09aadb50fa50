"""A file that several charts need is in the library, once."""

from collections import defaultdict

from tests.charts.chart import ROOT


def test_no_two_scripts_are_identical() -> None:
    copies = defaultdict(list)
    for path in ROOT.glob("*/files/**/*"):
        if path.is_file() and "__pycache__" not in path.parts:
            copies[tuple(path.read_bytes().split())].append(str(path.relative_to(ROOT)))
    assert copies
    assert [paths for paths in copies.values() if len(paths) > 1] == []
