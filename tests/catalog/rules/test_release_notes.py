"""Tests of reading release notes from charts."""

from __future__ import annotations

from catalog.rules.release_notes import ANNOTATION, of_chart

CHANGELOG = """\
# Changelog
## [1.2.0] - 2026-01-02
### Added
- Backups
## 1.2.0-rc.1
- Not this
## v1.1.0
- Old
"""


def notes(changes=None, version="1.2.0", changelog=""):
    return of_chart({"version": version, "annotations": {ANNOTATION: changes}}, changelog)


def test_notes_from_the_annotation_take_precedence():
    assert notes("- Faster start\n- A *new* thing", changelog=CHANGELOG) == "- Faster start\n- A *new* thing"
    assert notes("- kind: added\n  description: Backups\n- kind: fixed\n  description: A leak") == (
        "- Added: Backups\n- Fixed: A leak"
    )


def test_notes_fall_back_to_the_changelog_section_of_the_version():
    assert notes(changelog=CHANGELOG) == "### Added\n- Backups"
    assert notes(version="1.1.0", changelog=CHANGELOG) == "- Old"
    assert notes(version="1.2.0-rc.1", changelog=CHANGELOG) == "- Not this"
    assert notes(version="3.0.0", changelog=CHANGELOG) == ""


def test_a_malformed_annotation_raises_no_error():
    for broken in ("{", "text", 3, None, "- [a, b]"):
        assert isinstance(notes(broken), str)
