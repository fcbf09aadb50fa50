"""Values files and `--set` options with Helm's result for each; all code that reads values is tested against them."""

from __future__ import annotations

import json
import subprocess
from pathlib import Path
from typing import Any

import pytest

_TABLE = json.loads((Path(__file__).parent / "helm_values.json").read_text())
FILES = [pytest.param(case, id=case["name"]) for case in _TABLE["files"]]
OPTIONS = [pytest.param(case, id=f"{case['option']} {case['text']}".encode("ascii", "replace").decode())
           for case in _TABLE["options"]]  # fmt: skip
OPTIONS_WITH_FILES = [
    pytest.param(case, id=f"{case['option']} {case['text']}") for case in _TABLE["options_with_files"]
]
GOOD_FILES = [param for param in FILES if "values" in param.values[0]]


def write_files(case: dict[str, Any], folder: Path) -> Path:
    """Write the files of a case into the folder and return the folder."""
    for name, text in case["files"].items():
        (folder / name).write_bytes(text.encode())
    return folder


def as_json(value: Any) -> Any:
    """Return the value as JSON sees it: true is not 1, but 1 and 1.0 are one number."""
    if isinstance(value, dict):
        return {key: as_json(part) for key, part in value.items()}
    if isinstance(value, list):
        return [as_json(part) for part in value]
    return ("number", float(value)) if isinstance(value, int | float) and not isinstance(value, bool) else value


class Helm:
    """The real Helm, with a chart that prints the values it was given."""

    def __init__(self, program: str, folder: Path) -> None:
        self.program, self.chart = program, folder / "sample"
        (self.chart / "templates").mkdir(parents=True)
        (self.chart / "Chart.yaml").write_text("apiVersion: v2\nname: sample\nversion: 1.0.0\n")
        (self.chart / "templates" / "sample.yaml").write_text("data: {{ toJson .Values | b64enc }}\n")

    def values(self, *arguments: str, text: str = "") -> Any:
        """Return the values that the chart sees, None when Helm refuses them."""
        import base64

        argv = [self.program, "template", "sample", str(self.chart), *arguments]
        ended = subprocess.run(argv, input=text.encode(), capture_output=True, timeout=30, check=False)
        return json.loads(base64.b64decode(ended.stdout.split()[-1])) if ended.returncode == 0 else None
