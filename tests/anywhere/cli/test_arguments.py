"""Tests of where options may stand on the command line, and of how a wrong one is named."""

import pytest

from anywhere.cli.__main__ import global_options_first
from anywhere.cli.connect import split_arguments
from anywhere.cli.errors import of_problem


@pytest.mark.parametrize(
    ("given", "ordered"),
    [
        ("services list --org acme", "--org acme services list"),
        ("services --server=https://a.example list --org=acme", "--server=https://a.example --org=acme services list"),
        ("--org acme login --server https://a.example", "--org acme login --server https://a.example"),
        ("login --server https://a.example --org acme", "--org acme login --server https://a.example"),
        ("support write web -- --org x", "support write web -- --org x"),
        ("services list --org", "services list --org"),
    ],
)
def test_organization_and_server_may_follow_the_command(given, ordered):
    assert global_options_first(given.split()) == ordered.split()


def test_a_refused_field_is_named():
    problem = {"code": "request.invalid", "detail": "It is blank.", "fields": {"name": ["It is blank."]}}
    assert of_problem(400, problem).detail == "name: It is blank."


def test_two_dashes_may_stand_before_a_client():
    plain = split_arguments(["connect", "db", "--exec", "psql", "--", "x"])
    assert split_arguments(["connect", "db", "--exec", "--", "psql", "--", "x"]) == plain
