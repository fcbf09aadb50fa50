"""The script of a package's backup hooks becomes part of its definition."""

import pytest

from catalog.rules.archive import ChartFiles
from catalog.rules.definition import MAX_SCRIPT, with_hook_scripts
from catalog.rules.faults import ArchiveRefused

DEFINITION = {"volumeBackups": [{"paths": ["data"]}, {"hooks": {"script": "hooks.sh"}}]}


def test_the_text_is_read_from_the_chart():
    read = with_hook_scripts(DEFINITION, ChartFiles("web", {"hooks.sh": b"dump"}))
    assert read["volumeBackups"] == [{"paths": ["data"]}, {"hooks": {"script": "hooks.sh", "text": "dump"}}]


@pytest.mark.parametrize("files", [{}, {"hooks.sh": b"x" * (MAX_SCRIPT + 1)}], ids=["missing", "large"])
def test_a_script_that_cannot_be_passed_is_refused(files):
    with pytest.raises(ArchiveRefused):
        with_hook_scripts(DEFINITION, ChartFiles("web", files))
