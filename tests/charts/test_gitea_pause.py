"""A real Gitea with the settings that its package writes, as the original and as its paused copy."""

from __future__ import annotations

import os
import sqlite3
import subprocess
import time
from contextlib import closing
from functools import partial

import pytest
import yaml

from tests.support.bundled import CHARTS
from tests.support.gitea import running_gitea
from tests.support.receivers import hook, mailbox
from tests.support.waiting import wait_for

pytestmark = pytest.mark.release("builds")
QUIET_SECONDS = 12  # several rounds of the schedule below
APP_INI = """\
ENABLE_NOTIFY_MAIL = true
{of_test}
[migrations]
ALLOW_LOCALNETWORKS = true
[mirror]
ENABLED = true
[cron.update_mirrors]
ENABLED = true
SCHEDULE = @every 2s
[mailer]
ENABLED = true
PROTOCOL = smtp
SMTP_ADDR = 127.0.0.1
SMTP_PORT = {mail_port}
FROM = gitea@example.com
"""


def packaged_settings(root, mail_port, paused, of_test):
    """Return the app.ini of the package's script, given the test's settings as the secret APP_INI."""
    script = yaml.safe_load((CHARTS / "stacks/gitea.yaml").read_text())["members"][1]["application"]["configure"]
    work_path, _, sections = of_test.partition("\n")
    env = {
        "PATH": os.environ["PATH"], "TMPDIR": root / "tmp", "GITEA_CUSTOM": root / "custom", "GITEA_WORK_DIR": root,
        "GITEA_APP_INI": root / "written.ini", "SECRET_KEY": "k" * 43, "ANYWHERE_PAUSED": paused,
        "APP_INI": APP_INI.format(of_test=sections, mail_port=mail_port),
    }  # fmt: skip
    subprocess.run(["sh", "-ec", script], env=env, check=True)
    return f"{work_path}\n{(root / 'written.ini').read_text()}"


def work_in(gitea, text):
    gitea.commit("acme/shop", {"version": text})
    gitea.call("POST", "repos/acme/shop/issues", {"title": text, "body": "For @acme"}, "stranger")


def test_a_paused_gitea_pushes_no_mirror_and_sends_no_webhook_or_mail(tmp_path):
    with hook() as webhook, hook() as mirror, mailbox() as mail:
        mirror.status = 404
        received = (webhook.requests, mirror.requests, mail.mails)
        with running_gitea(tmp_path, "127.0.0.1", partial(packaged_settings, tmp_path, mail.port, "")) as original:
            original.call("POST", "user/repos", {"name": "shop", "auto_init": True})
            config = {"url": webhook.url, "content_type": "json"}
            original.call("POST", "repos/acme/shop/hooks", {"type": "gitea", "active": True, "config": config})
            target = {"remote_address": f"{mirror.url}/shop.git", "interval": "10m", "sync_on_commit": True}
            original.call("POST", "repos/acme/shop/push_mirrors", target)
            work_in(original, "original")
            wait_for(lambda: all(received), "the original's webhook, push and mail")

        with closing(sqlite3.connect(tmp_path / "data/gitea.db", isolation_level=None)) as database:
            assert database.execute("UPDATE push_mirror SET last_update = 1").rowcount == 1  # due, as in a backup
        paused = partial(packaged_settings, tmp_path, mail.port, "1")
        for messages in received:
            messages.clear()
        with running_gitea(tmp_path, "127.0.0.1", paused, original.tokens) as copy:
            work_in(copy, "copy")
            time.sleep(QUIET_SECONDS)
        assert received == ([], [], [])
