"""The version number in `anywhere/__init__.py` agrees with the files that have to repeat it."""

import re
import subprocess
import sys

import yaml

from anywhere import __version__
from tests.docs.pages import ROOT


def test_the_command_prints_the_top_version_of_the_changelog() -> None:
    top = re.findall(r"^## (\S+)", (ROOT / "CHANGELOG.md").read_text(), re.M)[0]
    command = [sys.executable, "-m", "anywhere.cli", "--version"]
    assert subprocess.check_output(command, cwd=ROOT / "platform", text=True) == f"anywhere {top}\n"


def test_the_chart_of_the_portal_names_this_version() -> None:
    assert yaml.safe_load((ROOT / "helm-charts/anywhere/Chart.yaml").read_text())["appVersion"] == __version__
