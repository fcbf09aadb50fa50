"""Tests of opening the web pages of the catalogue's services in Chromium; screenshots are in each test's folder."""

from __future__ import annotations

import json
import os
import re
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any
from urllib.parse import urljoin, urlsplit

import httpx2 as httpx
import pytest
from playwright.sync_api import expect

from services.pages.live.buckets import ROWS
from tests.cluster.charts.model_client import REQUEST, RULES
from tests.cluster.charts.s3_client import store
from tests.cluster.path.service_page import opened
from tests.support.browser import PATIENCE
from tests.support.command_line import CommandLine

pytestmark = [pytest.mark.cluster, pytest.mark.release("access")]
ODD = "Zürich + <b> 100%?.html"
LOGIN = {"region": "us-east-1", "access-key-id": "PAGETESTPAGETEST0000", "secret-access-key": "p" * 40}


def install(aw: CommandLine, package: str, name: str, namespace: str, folder: Path, **values: Any) -> None:
    """Install a package with these values and wait until it runs."""
    file = folder / f"{package}.json"
    file.write_text(json.dumps(values))
    where = ("--cluster", "real", "--namespace", namespace)
    aw.json("install", package, name, *where, "--values", str(file), "--wait", "--timeout", "600", seconds=620)


@pytest.fixture
def s3(aw: CommandLine, name: str, forward: Callable[..., Any], tmp_path: Path) -> Iterator[Any]:
    """Return a client of an object store, whose user has two of three buckets."""
    key = {"accessKeyId": LOGIN["access-key-id"], "secretAccessKey": LOGIN["secret-access-key"]}
    users = [{"name": "app", "buckets": ["data", "pictures"], **key}]
    buckets = [{"name": bucket} for bucket in ("data", "pictures", "private")]
    install(aw, "object-store", name, name, tmp_path, users=users, buckets=buckets)
    with forward(name, name, 8333) as port:
        yield store(f"127.0.0.1:{port}", LOGIN, attempts=5)


def test_files_of_an_object_store_are_listed_downloaded_and_uploaded(
    aw: CommandLine, name: str, s3: Any, tmp_path: Path
) -> None:
    s3.put_object(Bucket="data", Key=f"my reports/{ODD}", Body=b"<h1>stored</h1>", ContentType="text/html")
    for number in range(ROWS + 1):
        s3.put_object(Bucket="data", Key=f"my reports/days/{number:04}", Body=b"")
    assert httpx.get(f"{s3.meta.endpoint_url}/data").status_code == 403, "nobody reads without a key"
    large = tmp_path / "large one.bin"
    large.write_bytes(os.urandom(20 * 1024 * 1024))
    with opened(aw, name, tmp_path) as page:
        expect(page.get_by_role("cell")).to_have_text(["data", "pictures"], timeout=PATIENCE)
        page.get_by_role("link", name="data").click()
        page.get_by_role("link", name="my reports/").click()
        with page.expect_download() as saved:
            page.get_by_role("link", name=ODD).click()
        assert saved.value.path().read_bytes() == b"<h1>stored</h1>"

        page.get_by_label("Upload files").set_input_files(large)
        page.get_by_role("cell", name="20.0 MiB").wait_for()
        assert s3.get_object(Bucket="data", Key=f"my reports/{large.name}")["Body"].read() == large.read_bytes()
        page.screenshot(path=tmp_path / "folder.png")
        large.write_bytes(b"")
        page.once("dialog", lambda question: question.accept())
        with page.expect_event("dialog"):
            page.get_by_label("Upload files").set_input_files(large)
        page.get_by_role("cell", name="0 B", exact=True).wait_for()

        page.get_by_role("link", name="days/").click()
        page.get_by_role("link", name="Next page").click()
        expect(page.get_by_role("table").get_by_role("link")).to_have_text([f"{ROWS:04}"], timeout=PATIENCE)
        refused = page.goto(urljoin(page.url, "/?bucket=private"))
        assert refused and refused.status == 403


@pytest.mark.alone
@pytest.mark.images("spark")
def test_the_spark_master_ui_links_to_a_worker_and_an_application(aw: CommandLine, name: str, tmp_path: Path) -> None:
    install(aw, "spark", name, name, tmp_path)
    with opened(aw, name, tmp_path) as page:
        page.get_by_role("heading", name="Spark Master at").wait_for()
        page.screenshot(path=tmp_path / "master.png")
        master = page.url
        for link, heading in (("proxy/worker-", "Spark Worker at"), ("proxy/app-", "Spark Jobs")):
            page.goto(master)
            page.locator(f"a[href*='{link}']").first.click()
            page.get_by_role("heading", name=heading).wait_for()
            assert urlsplit(page.url).netloc == urlsplit(master).netloc
            page.wait_for_function("() => typeof jQuery === 'function'")  # its scripts load the same way


@pytest.mark.images("mlserver")
def test_a_model_is_queried_from_the_page_of_its_server(aw: CommandLine, name: str, s3: Any, tmp_path: Path) -> None:
    s3.put_object(Bucket="data", Key="model/rules.py", Body=RULES.encode())
    model = {"version": "1", "weight": 100, "uri": "s3://data/model/", "implementation": "rules.Rules"}
    values = {"models": [{**model, "extra": {"factor": 21}}], "bindings": {"objectStore": f"{name}-binding"}}
    install(aw, "model-server", f"{name}-m", name, tmp_path, **values)
    with opened(aw, f"{name}-m", tmp_path) as page:
        expect(page).to_have_title(re.compile("MLServer"), timeout=PATIENCE)
        # Swagger UI, which renders the page, loads from the internet, so the test makes its request instead.
        described = page.evaluate("async () => (await fetch('/v2/docs/dataplane.json')).json()")
        assert "/v2/models/{model_name}/infer" in described["paths"]
        ask = """async (request) => {
          const sent = { method: 'POST', headers: { 'Content-Type': 'application/json' }, body: request }
          return (await fetch('/v2/models/model/infer', sent)).json()
        }"""
        assert page.evaluate(ask, json.dumps(REQUEST))["outputs"][0]["data"] == [42]
