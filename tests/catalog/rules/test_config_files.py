"""Configuration files as people and charts write them."""

from __future__ import annotations

import pytest

from catalog.rules.config_files import entries, is_config_file


@pytest.mark.parametrize(
    ("text", "found"),
    [
        ("a = 1\n  b=2  # comment\nc: 3\n", {"a": "1", "b": "2", "c": "3"}),
        ('a = \'x # y\' ; comment\nb = "say \\"hi\\""', {"a": "x # y", "b": 'say "hi"'}),
        ("c = it's\nd = a#b", {"c": "it's", "d": "a#b"}),
        ("a = 1\n[one]\na = 2\n[[two]] # comment\na = 3", {"a": "1", "one.a": "2", "two.a": "3"}),
        ("a = 1\na = 2\nb = 1\nb =", {"a": "2"}),
        ("# a = 1\n; b = 2\nno entry\nhttp://host\n= 1", {}),
        ("a = <yours>\nb = $(cat c)\nd = %(e)s\nf = pa$$word", {"f": "pa$$word"}),
    ],
)
def test_entries_are_parsed_from_a_configuration_file(text: str, found: dict[str, str]):
    assert entries(text) == found


def test_which_files_are_read():
    assert all(map(is_config_file, ["rabbitmq.conf", ".env", "my.cnf", "config", "app-config", "a.properties"]))
    assert not any(map(is_config_file, ["start.sh", "values.yaml", "README.md", "password", "reconfig"]))
