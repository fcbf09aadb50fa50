"""Findings name the file and line that their message refers to."""

from __future__ import annotations

import pytest

from anywhere.lib.chart_findings import located


@pytest.mark.parametrize(
    ("message", "file", "line"),
    [
        ("values.yaml: Line 3: There is a second document.", "values.yaml", 3),
        (
            "execution error at (web/templates/a.yaml:12:5): Name a model.",
            "templates/a.yaml",
            12,
        ),
        ("Helm cannot render it: parse error at (web/templates/_x.tpl:7): unclosed action", "templates/_x.tpl", 7),
        (
            "YAML parse error on web/templates/b.yaml: error converting YAML to JSON: yaml: line 5: did not find a key",
            "templates/b.yaml",
            5,
        ),
        ("Helm cannot render it: web/templates/model.yaml:2: Name a model.", "templates/model.yaml", 2),
        ("There is no Chart.yaml in it.", "Chart.yaml", None),
        ("It is not a gzip file.", "", None),
    ],
)
def test_file_and_line_are_extracted_from_a_message(message, file, line):
    assert located("error", message, "web") == {"level": "error", "file": file, "line": line, "message": message}
