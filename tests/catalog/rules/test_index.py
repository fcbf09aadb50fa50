"""Reading the index of a repository without parsing it whole."""

from __future__ import annotations

import io
import json

import pytest
import yaml

from catalog.rules import index, listed, versions

WEB = {"name": "web", "version": "1.2.0", "appVersion": "3.1", "urls": ["web-1.2.0.tgz"], "digest": "a" * 64}


def read(data: dict | str) -> list[index.IndexEntry]:
    text = data if isinstance(data, str) else yaml.dump(json.loads(json.dumps(data)))  # without aliases
    return list(index.entries(io.BytesIO(text.encode()).read))


def of(*versions_of_web: dict, **others: list[dict]) -> dict:
    return {"apiVersion": "v1", "entries": {"web": list(versions_of_web), **others}, "generated": "2026"}


def test_entries_match_those_of_a_full_parse():
    long = {**WEB, "description": "a: b\n\n- not an entry\n" + "word " * 60, "dependencies": [{"version": "9"}]}
    found = read(of(long, {**WEB, "version": "1.1.0"}, data=[WEB], none=[]))
    assert [(entry.name, entry.read()["version"]) for entry in found] == [
        ("data", "1.2.0"),
        ("web", "1.2.0"),
        ("web", "1.1.0"),
    ]
    assert found[1].read() == {key: value for key, value in long.items() if key in index.KEYS}


def test_lists_that_a_formatter_has_indented_are_read():
    text = """\
apiVersion: v1
entries:
  # our charts
  "web":
    - version: 1.0.0
      dependencies:
        - name: common
          version: 2.x.x
      urls:
        - web-1.0.0.tgz
    - version: 0.9.0
      urls: [web-0.9.0.tgz]
"""
    assert [entry.read() for entry in read(text)] == [
        {"version": "1.0.0", "urls": ["web-1.0.0.tgz"]},
        {"version": "0.9.0", "urls": ["web-0.9.0.tgz"]},
    ]


def test_the_fingerprint_of_an_entry_ignores_its_creation_time():
    first, later, changed = (
        read(of({**WEB, "created": f"2026-01-0{day}", "digest": digest * 64}))[0].mark
        for day, digest in ((1, "a"), (2, "a"), (2, "b"))
    )
    assert first == later != changed


@pytest.mark.parametrize("text", ["entries: {web: []}", '{"entries": {}}', "entries:\n - a", "a: b", "<html>", ""])
def test_an_unexpected_layout_raises_an_error(text):
    with pytest.raises(index.UnexpectedLayout):
        read(text)


def test_an_index_in_json_is_read_whole():
    (entry,) = index.read_whole(b'{"entries": {"web": [{"version": "1.2.0", "urls": ["a.tgz"]}]}}')
    assert (entry.name, entry.read()) == ("web", {"version": "1.2.0", "urls": ["a.tgz"]})
    for text in (b"<html>", b"a: [", b"[]", b"[" * 100_000):
        with pytest.raises(index.Unreadable):
            list(index.read_whole(text))


def test_an_entry_that_cannot_be_read_is_listed_as_such():
    (entry,) = read("entries:\n  web:\n  - version: [1\n")
    assert entry.listed().refusal == "unreadable"
    (deep,) = read("entries:\n  web:\n  - version: " + "[" * 50_000 + "\n")
    assert deep.listed().refusal == "unreadable"


@pytest.mark.parametrize(
    ("change", "refusal"),
    [
        ({}, ""),
        ({"version": "3.5.6.1"}, "version"),
        ({"type": "library"}, "library"),
        ({"urls": []}, "url"),
        ({"version": None}, "version"),
    ],
)
def test_unusable_entries_get_a_refusal_reason(change, refusal):
    assert listed.read("web", {**WEB, **change}).refusal == refusal
    assert listed.read("Web App", WEB).refusal == "name"


def test_sort_keys_order_prereleases_before_stable_versions_each_by_semver():
    known = [
        "0.9.0",
        "1.0.0-alpha",
        "1.0.0-alpha.1",
        "1.0.0-alpha.beta",
        "1.0.0-2",
        "1.0.0-11",
        "1.0.0",
        "v1.2.0",
        "1.10.0",
    ]
    stable = [version for version in known if versions.is_stable(version)]
    others = [version for version in known if version not in stable]
    assert sorted(known, key=listed.order) == sorted(others, key=versions.key) + sorted(stable, key=versions.key)
