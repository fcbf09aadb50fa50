"""The page of error codes is complete and up to date."""

from __future__ import annotations

from anywhere.helm.error_rules import RULES
from anywhere.lib.api import reference
from anywhere.lib.errors import AppError


def subclasses(kind):
    for below in kind.__subclasses__():
        yield below
        yield from subclasses(below)


def test_the_committed_page_is_up_to_date():
    assert reference.FILE.read_text() == reference.markdown(), "Run `make schema`."


def test_every_error_class_is_on_the_page():
    known = {entry.code for entry in reference.entries()}
    ours = {
        kind.code for kind in subclasses(AppError) if kind.__module__.startswith(("anywhere.", "catalog.", "services."))
    }
    assert ours <= known
    assert {"archive.link", "yaml.unsafe", "kubeconfig.exec_not_allowed"} <= known


def test_every_code_has_a_title_or_a_meaning():
    """When this fails, add the code to `reference.MEANINGS`."""
    assert [entry.code for entry in reference.entries() if not (entry.title or entry.means)] == []


def test_no_meaning_is_a_pattern_of_helms_errors():
    patterns = {rule.pattern.pattern for rule in RULES}
    assert [entry.code for entry in reference.entries() if entry.means in patterns] == []


def test_meanings_are_of_codes_that_exist():
    assert set(reference.MEANINGS) <= {entry.code for entry in reference.entries()}
