"""What an unknown command runs or suggests, and what the help calls things."""

import re
import socket
import subprocess
import sys

import pytest
import typer

from anywhere import __version__
from anywhere.cli import suggestions
from anywhere.cli.commands import application
from anywhere.lib.installation import python_path
from tests.docs.command_words import wrong_in_anywhere
from tests.support import forked

pytestmark = pytest.mark.ci


def run(line):
    return forked.run(line.split(), {"ANYWHERE_CONFIG": "/nonexistent/config.json"}, "", 60)


def suggested(line):
    done = run(line)
    assert (done.returncode, done.stdout) == (2, "")
    return re.findall(r"^  anywhere (.*)", done.stderr, re.M)


def all_commands(command, path=()):
    yield path, command
    for name, inner in getattr(command, "commands", {}).items():
        yield from all_commands(inner, (*path, name))


@pytest.mark.parametrize(
    ("typed", "meant"),
    [
        ("ls --all", "list --all"),
        ("get", "services list"),
        ("get svc", "services list"),
        ("get pods orders", "services pods orders"),
        ("describe orders", "services show orders"),
        ("describe cluster home", "clusters show home"),
        ("describe-clusters", "clusters list"),
        ("backup list", "backups list"),
        ("repository", "repositories list"),
        ("apps:info web", "services show web"),
        ("search kafka", "catalog search kafka"),
    ],
)
def test_a_command_that_only_reads_is_run(typed, meant):
    assert suggestions.runnable(suggestions.guesses((), typed.split())).words == meant.split()


@pytest.mark.parametrize(
    ("typed", "first"),
    [
        ("delete orders", "uninstall orders"),
        ("rm orders --environment staging --org acme", "--org acme uninstall orders --environment staging"),
        ("services delete orders", "uninstall orders"),
        ("cluster remove home", "clusters remove home"),
        ("delete cluster home", "clusters remove home"),
        ("delete backup orders", "help backups"),
        ("projects rm shop", "projects delete shop"),
        ("backup orders", "backups create orders"),
        ("backup restore orders", "backups restore orders"),
        ("restore orders", "backups restore orders"),
        ("upgrade orders", "services change orders --version VERSION"),
        ("suspend orders", "services suspend orders"),
        ("ps:scale web=2", "scale web 2"),
        ("config:set web PASSWORD=secret", "env set web PASSWORD=..."),
        ("test-restore orders", "backups drill orders"),
        ("backups test-restore orders", "backups drill orders"),
        ("catalog shares acept", "catalog shares accept"),
        ("lsit", "list"),
        ("help lsit", "list"),
        ("postgres", "install postgresql NAME"),
        ("redis", "install valkey NAME"),
        ("kafak", "install kafka NAME"),
        ("airflow", "install airflow NAME"),
    ],
)
def test_any_other_is_only_suggested(typed, first):
    assert suggested(typed)[0] == first


def test_a_word_that_means_nothing_leads_to_the_catalogue_without_asking_the_portal():
    with socket.create_server(("127.0.0.1", 0)) as portal:
        portal.setblocking(False)
        server = f"http://127.0.0.1:{portal.getsockname()[1]}"
        done = forked.run(["xyzzy"], {"ANYWHERE_SERVER": server, "ANYWHERE_TOKEN": "t"}, "", 60)
        assert done.returncode == 2 and "anywhere catalog search xyzzy" in done.stderr
        with pytest.raises(BlockingIOError):
            portal.accept()


def test_every_habit_leads_to_a_command():
    lines = [line for meant in suggestions.HABITS.values() for line in meant]
    assert [line for line in lines if list(wrong_in_anywhere(line.split()))] == []


def test_what_a_guess_may_run_has_no_option_of_a_change():
    for path, command in all_commands(typer.main.get_command(application())):
        options = {option for one in command.params for option in one.opts}
        assert not (set(path[-1:]) & suggestions.READ_ONLY and options & {"--wait", "--yes", "--confirm", "--dry-run"})


def test_version_and_an_option_of_kubectl():
    assert run("version").stdout == f"anywhere {__version__}\n"
    assert "Use --namespace." in run("list -n shop").stderr


@pytest.mark.parametrize("command", ["backups restore", "services", "import", "alerts channels add", "uninstall"])
def test_help_and_h_print_what_the_option_does(command):
    printed = run(f"{command} --help").stdout
    assert f" {command} [OPTIONS]" in printed
    assert run(f"help {command}").stdout == run(f"{command} -h").stdout == printed


def test_help_never_runs_its_command():
    assert run("help uninstall orders").stdout == run("uninstall --help").stdout


def test_no_help_has_a_python_type():
    for path, command in all_commands(typer.main.get_command(application())):
        text = command.get_help(typer.Context(command))
        assert not re.search(r"<[\w\[\]| ]+>|list\[|\[\[|^Usage: .*[{}]", text), path
    text = run("help install").stdout
    assert "PACKAGE NAME" in text and "--set KEY=VALUE" in text and "--timeout SECONDS" in text


@pytest.mark.parametrize(("typed", "completed"), [("anywhere stand", "standbys"), ("anywhere catalog sha", "shares")])
def test_completion_knows_the_commands_that_the_short_help_omits(typed, completed):
    program = "import sys; sys.argv[0] = 'anywhere'; from anywhere.cli.__main__ import main; main()"
    environment = {
        "PYTHONPATH": python_path(),
        "_ANYWHERE_COMPLETE": "complete_bash",
        "COMP_WORDS": typed,
        "COMP_CWORD": str(typed.count(" ")),
    }
    done = subprocess.run([sys.executable, "-c", program], env=environment, capture_output=True, text=True, check=True)
    assert completed in done.stdout.split()
