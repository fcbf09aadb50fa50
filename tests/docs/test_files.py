"""The files and folders that the documentation names exist."""

import re

import pytest

from tests.docs.pages import CODE, PAGES, ROOT, name, prose

FOLDERS = "platform|catalog|metering|rollouts|services|support|tests|frontend|helm-charts|scripts|docs"
PATH = re.compile(rf"^(?:{FOLDERS})/[\w./<>*-]*$")
SUFFIX = re.compile(r"\.[a-z]+$")
FOR_CONTRIBUTORS = {"CONTRIBUTING.md", "docs/architecture.md", "docs/how-to/develop.md"}  # these name folders, too


def paths(page):
    """Return the paths that a page names; on other pages a path without a suffix may be a REST API endpoint."""
    found = [code for code in CODE.findall(prose(page)) if PATH.match(code)]
    return [path for path in found if SUFFIX.search(path) or name(page) in FOR_CONTRIBUTORS]


def is_there(path):
    """Return whether such a file or folder exists; `<name>` and NAME match any name."""
    return any(ROOT.glob(re.sub(r"<[^>]*>|\b[A-Z]+\b", "*", path).rstrip("/")))


@pytest.mark.parametrize("page", PAGES, ids=name)
def test_every_file_is_there(page):
    assert [path for path in paths(page) if not is_there(path)] == []


def test_each_example_of_a_change_names_its_files():
    examples = prose(ROOT / "CONTRIBUTING.md").partition("## Where a change goes")[2].partition("\n## ")[0]
    rows = [line for line in examples.splitlines() if line.startswith("| ") and not line.startswith("| change |")]
    assert len(rows) >= 10
    assert [row for row in rows if not any(PATH.match(code) for code in CODE.findall(row))] == []


def test_a_missing_file_is_found():
    assert is_there("tests/docs/test_files.py") and is_there("helm-charts/<chart>/Chart.yaml")
    assert not is_there("tests/docs/nothing.py") and not is_there("helm-charts/<chart>/nothing.yaml")
