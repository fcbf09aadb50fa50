"""Tests of where options may stand on the command line, and of how a wrong one is named."""

import subprocess
import sys

import pytest
import typer

from anywhere.cli.arguments import command_of, global_options_first, split_arguments
from anywhere.cli.commands import application, subcommands
from anywhere.cli.lib.errors import of_problem
from anywhere.lib.installation import python_path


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


@pytest.mark.parametrize(
    ("given", "command"),
    [("--org logs --server=x services show a", "services show"), ("--help", "--help"), ("--org", "")],
)
def test_the_command_begins_at_the_first_word_that_is_no_global_option(given, command):
    assert command_of(given.split()) == command.split()


def help_of(word):
    """Return the help on one line, and the modules that printing it has loaded."""
    program = "import atexit, sys; atexit.register(lambda: print(*sys.modules, file=sys.stderr)); "
    program += "from anywhere.cli.__main__ import main; main()"
    environment = {"PYTHONPATH": python_path()}
    done = subprocess.run(
        [sys.executable, "-c", program, word], env=environment, capture_output=True, text=True, check=True
    )
    return " ".join(done.stdout.replace("-\n", "-").split()), set(done.stderr.split())


def test_the_list_of_commands_is_whole_although_it_loads_none():
    listed, loaded = help_of("help")
    for name, command in typer.main.get_command(application()).commands.items():
        assert f" {name} {command.short_help or command.help} " in listed
    assert listed.index("Everyday commands: list") < listed.index(" deploy ") < listed.index("The portal: up")
    assert not loaded & {"anywhere.cli.services.services", "httpx2", "yaml"}  # Typer reads its argument with pydantic


@pytest.mark.parametrize("option", ["--help", "-h"])
def test_the_short_help_has_the_common_commands_and_leads_to_the_others(option):
    listed, loaded = help_of(option)
    shown = {name for name, summary in subcommands(()).items() if f" {name} {summary} " in listed}
    assert {"list", "restart", "scale", "whoami", "help", "install", "up"} <= shown and len(shown) <= 26
    assert "`anywhere help` lists all commands" in listed
    assert not loaded & {"anywhere.cli.services.services", "anywhere.cli.suggestions", "httpx2", "pydantic", "yaml"}


def test_a_command_of_a_group_is_built_without_the_others():
    def built(*words):
        return set(typer.main.get_command(application(*words)).commands["services"].commands)

    assert "list" in built("services", "list") and "show" not in built("services", "list")
    assert {"list", "show", "move"} <= built("services", "lsit") == built("services", "--help")


def test_a_command_loads_no_other():
    program = "import sys; from anywhere.cli.commands import application; application('status'); print(*sys.modules)"
    done = subprocess.run(
        [sys.executable, "-c", program], env={"PYTHONPATH": python_path()}, capture_output=True, text=True, check=True
    )
    loaded = set(done.stdout.split())
    assert "anywhere.cli.portal.status" in loaded
    assert not loaded & {
        "anywhere.cli.services.services",
        "anywhere.cli.connecting.console",
        "django",
        "aiohttp",
        "websocket",
    }


def test_every_command_that_waits_is_told_so_in_the_same_ways():
    def parameters(command):
        yield from command.params
        for inner in getattr(command, "commands", {}).values():
            yield from parameters(inner)

    waits = [one for one in parameters(typer.main.get_command(application())) if one.name == "wait"]
    assert {(*one.opts, *one.secondary_opts, one.envvar) for one in waits} == {("--wait", "--no-wait", "ANYWHERE_WAIT")}
