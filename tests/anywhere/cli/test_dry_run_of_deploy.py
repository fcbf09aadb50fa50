"""What `deploy --dry-run` shows and refuses, on a practice cluster."""

from __future__ import annotations

import shlex
from pathlib import Path

import pytest

from tests.support.command_line import CommandLine

pytestmark = pytest.mark.release("commands")


@pytest.fixture
def folder(tmp_path: Path) -> str:
    (tmp_path / "requirements.txt").write_text("flask\n")
    (tmp_path / "app.py").write_text("app = Flask('app')\n")
    return str(tmp_path)


def rows(aw: CommandLine, *arguments: str) -> dict[str, str]:
    return {row["title"]: row["value"] for row in aw.json("deploy", *arguments, "--dry-run")["rows"]}


def test_it_creates_nothing_and_refuses_a_name_that_an_install_would(aw: CommandLine, folder: str) -> None:
    assert rows(aw, "new", folder)["Start"] == "gunicorn app:app"
    assert "new" not in [one["name"] for one in aw.json("services", "list")]
    assert "lowercase letters" in aw.run("deploy", "My_Shop", folder, "--dry-run", "--json", code=4)


def test_it_starts_from_the_stored_values_of_an_app_and_shows_no_secret(aw: CommandLine, folder: str) -> None:
    commands = ("--command", "serve postgres://a:canary-1@db/a", "--release", "true")
    aw.run("deploy", "shop", "--image", "shop:1", *commands, "--wait")
    shown = rows(aw, "shop", folder, "--port", "3000")
    assert (shown["Release"], shown["Start"], shown["Port"]) == ("true", "••••", "3000")
    assert len(aw.json("services", "history", "shop")) == 1


def test_the_options_that_its_warnings_print_are_accepted_and_end_them(aw: CommandLine, folder: str) -> None:
    Path(folder, "render.yaml").write_text(
        "services:\n"
        "- {type: web, healthCheckPath: '/up?a=1&b=2', disk: {mountPath: /srv/files}}\n"
        """- {type: cron, name: Digest, schedule: '0 6,18 * * *', startCommand: "send --to='a,b'"}\n"""
    )
    notes = aw.json("deploy", "news", folder, "--dry-run")["notes"]
    options = [word for note in notes for word in shlex.split(note[note.rindex("(--") + 1 : -2])]
    assert len(notes) == 3 and aw.json("deploy", "news", folder, "--dry-run", *options)["notes"] == []
    aw.run("deploy", "news", folder, *options, "--wait")
    values = aw.json("services", "values", "news")["values"]
    assert values["cron"] == [{"name": "digest", "schedule": "0 6,18 * * *", "command": "send --to='a,b'"}]
    assert (values["health"]["path"], values["persistence"]["path"]) == ("/up?a=1&b=2", "/srv/files")
