"""What the command says of a chart that nobody curated: the warnings of its install, and that it has no login."""

from __future__ import annotations

from pathlib import Path

from tests.support import forked
from tests.support.charts import DEPLOYMENT, write_chart
from tests.support.command_line import CommandLine

VALUES = "replicas: 1\nimage: nginx:1.29\nmemory: 16Mi\n"


def test_warnings_of_the_preflight_and_a_missing_login_are_printed(aw: CommandLine, tmp_path: Path) -> None:
    aw.run("providers", "create", "warns")
    aw.run("publish", str(write_chart(tmp_path, "plain", {"web.yaml": DEPLOYMENT}, VALUES)), "--provider", "warns")
    done = forked.run(
        ("install", "plain", "web", "--cluster", "try", "--set", "replicass=2", "--wait"), aw.env, "", 240
    )
    assert done.returncode == 0, done.stderr
    assert any(line.startswith("Warning:") and "replicass" in line for line in done.stderr.splitlines())
    assert "No login was found" in aw.run("connect", "web")
