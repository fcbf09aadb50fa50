"""The notebook stack on a real cluster: cells of a notebook show that the members work together."""

import contextlib
import re
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

import pytest
import yaml
from playwright.sync_api import Page

from tests.cluster.charts.spark_client import TINY
from tests.cluster.path.commands import binding
from tests.support.browser import chromium, seat
from tests.support.command_line import CommandLine
from tests.support.ingress import gateway

pytestmark = [
    pytest.mark.cluster,
    pytest.mark.alone,
    pytest.mark.release("notebooks"),
    pytest.mark.images("spark", "spark-connectors", "jupyter", "jupyter-pyspark"),
]
Kubectl = Callable[..., str]
SECONDS = 1500  # for its Java processes to start on a machine with two cores
SPARK = {key: TINY[key] for key in ("workers", "connect", "master")}
CELL = (
    "import os, pyspark; from pyspark.sql import SparkSession; spark = SparkSession.builder.getOrCreate(); "
    "place = f\"s3a://{os.environ['S3_BUCKET']}/made\"; spark.range(100).write.mode('overwrite').parquet(place); "
    "print('SUM', spark.read.parquet(place).selectExpr('sum(id)').first()[0])"
)
TABLE_CELL = "spark.range(7).write.saveAsTable('days'); print('ROWS', spark.table('lake.default.days').count())"
FUNCTIONS_CELL = (
    "from pyspark.sql import functions as f; twice = f.udf(lambda n: 2 * n, 'long'); "
    "thrice = f.pandas_udf(lambda column: 3 * column, 'long'); "
    "print('FUNCTIONS', *spark.range(100).select(f.sum(twice('id')), f.sum(thrice('id'))).first())"
)


def install(aw: CommandLine, what: str, name: str, values: dict[str, Any], folder: Path) -> dict[str, Any]:
    """Return the ended operation of an install with values in a file."""
    file = folder / f"{name}.yaml"
    file.write_text(yaml.safe_dump(values))
    given = ("install", what, name, "--cluster", "real", "-f", str(file), "--wait", "--timeout", str(SECONDS))
    ended: dict[str, Any] = aw.json(*given, seconds=SECONDS + 50)
    assert ended["state"] == "succeeded", ended["error"]
    return ended


@pytest.fixture
def pages() -> Iterator[Callable[[str, str], Page]]:
    """Return a function that opens Chromium with a host resolved to the address of an ingress controller."""
    with contextlib.ExitStack() as stack:

        def to(host: str, address: str) -> Page:
            browser = stack.enter_context(chromium(f"--host-resolver-rules=MAP *.test {address}"))
            page = stack.enter_context(seat(browser, f"http://{host}")).page
            page.set_default_timeout(240_000)
            return page

        yield to


def run_cell(page: Page, code: str) -> str:
    """Run code in the last cell of the open notebook; return its output, or its traceback."""
    cells = page.locator(".jp-Notebook .jp-Cell")
    cell = cells.nth(cells.count() - 1)
    cell.locator(".cm-content").click()
    page.keyboard.insert_text(code)
    page.keyboard.press("Shift+Enter")
    cell.locator(".jp-InputPrompt", has_text=re.compile(r"\d")).wait_for()
    output = cell.locator(".jp-OutputArea")
    output.locator(".jp-OutputArea-output").first.wait_for()
    return output.inner_text()


def test_cells_of_the_notebook_stack_use_spark_the_object_store_and_python_functions(
    aw: CommandLine,
    kubectl: Kubectl,
    name: str,
    spark_mirror: str,
    pages: Callable[[str, str], Page],
    tmp_path: Path,
) -> None:
    jupyter = {
        "resources": {"cpu": "100m", "memory": "768Mi"},
        "ingress": {"enabled": True, "className": "standard", "host": f"{name}.test"},
    }
    install(
        aw,
        "notebook-stack",
        name,
        {"spark": {**SPARK, "connectors": {"repository": spark_mirror}}, "jupyter": jupyter},
        tmp_path,
    )
    page = pages(f"{name}.test", gateway(kubectl, name))
    page.goto(f"http://{name}.test/lab?reset")
    page.locator("#password_input").fill(binding(kubectl, name, f"{name}-jupyter-binding")["token"])
    page.locator("#login_submit").click()
    page.locator(".jp-LauncherCard[data-category='Notebook']").first.click()
    page.locator(".jp-Notebook-ExecutionIndicator[data-status='idle']").first.wait_for()
    assert "SUM 4950" in run_cell(page, CELL)
    assert "ROWS 7" in run_cell(page, TABLE_CELL)
    assert "FUNCTIONS 9900 14850" in run_cell(page, FUNCTIONS_CELL)
    aw.run("stacks", "uninstall", name, "--delete-data", "--confirm", name, "--wait", seconds=700)
    assert kubectl("-n", name, "get", "pvc", "-o", "name") == ""
