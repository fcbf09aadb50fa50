"""A repository becomes a notebook server by a launch link, and a job."""

from __future__ import annotations

import json
import re
from urllib.parse import urlencode

import pytest
from playwright.sync_api import expect

from tests.cluster.path.notebook import SLOWLY, run_first
from tests.support.browser import chromium, seat, sign_in

pytestmark = [pytest.mark.cluster, pytest.mark.release("notebooks"), pytest.mark.images("jupyter")]
CODE = "import humanize; print(humanize.ordinal(3), open('made.txt').read())"
CELL = {"cell_type": "code", "source": CODE, "metadata": {}, "outputs": [], "execution_count": None}
KERNEL = {"kernelspec": {"name": "python3", "display_name": "Python 3"}}
COURSE = {
    "binder/requirements.txt": "\ufeffhumanize\r\n",
    "binder/postBuild": "#!/bin/bash\r\necho built >made.txt\r\n",
    "week 1.ipynb": json.dumps({"cells": [CELL], "metadata": KERNEL, "nbformat": 4, "nbformat_minor": 4}),
}


def test_a_launched_notebook_has_its_environment_and_is_suspended_when_idle(aw, sources, name):
    sources.add_wheels("humanize")
    sources.commit("course", COURSE)
    with chromium() as browser, seat(browser, aw.portal.address) as here:
        page = here.open("/launch?" + urlencode({"repo": sources.url("course"), "path": "week 1.ipynb"}))
        sign_in(page)
        page.get_by_label("Service name").fill(name)
        page.locator("#service-namespace").fill(name)
        page.locator("summary", has_text=re.compile("^Size")).click()
        page.get_by_label("Suspend the idle server").fill("1")
        page.get_by_role("button", name="Install", exact=True).click()
        with page.expect_popup(timeout=SLOWLY) as opened:
            page.get_by_role("link", name="Open", exact=True).click(timeout=SLOWLY)
        lab = opened.value
        lab.locator(".jp-Notebook-ExecutionIndicator[data-status='idle']").first.wait_for(timeout=SLOWLY)
        aw.wait_for(lambda: run_first(lab), 200)
        expect(lab.locator(".jp-OutputArea-output").first).to_have_text("3rd built")
        address = lab.url
        lab.close()

        aw.wait_for(lambda: aw.health(name)["verdict"] == "suspended", 240)
        assert "not used for" in aw.run("policies", "list", name, "--json")
        page.goto(address)
        page.get_by_role("link", name="Resume it").click()
        page.get_by_role("dialog").get_by_role("button", name="Resume").click()
        expect(page.get_by_role("link", name="Open the service")).to_be_visible(timeout=SLOWLY)
    assert aw.json("open", name)["url"].endswith("/lab/tree/project/week%201.ipynb")
    aw.json("services", "uninstall", name, "--wait")


def test_a_job_is_built_from_a_repository(aw, sources, name):
    sources.add_wheels("humanize")
    program = f"open('made.txt', 'w').write('written'); {CODE}"
    sources.commit(
        "report", {"requirements.txt": "humanize", "report.py": program, "Procfile": "job: python report.py"}
    )
    aw.json("install", "job", name, "--set", f"source.git.url={sources.url('report')}", "--wait")
    assert "3rd written" in aw.run("runs", "start", name, "--wait")
    aw.json("services", "uninstall", name, "--wait")
