"""`catalog new` writes a chart that can be published as it is, and after the changes of the tutorial."""

from __future__ import annotations

from pathlib import Path

import pytest

from anywhere.cli.catalog.authoring import generate, new
from anywhere.cli.catalog.charts import archive
from anywhere.cli.lib.errors import USAGE, CliError
from catalog.charts import cache, checks, reading
from catalog.errors import InvalidPackage
from tests.support import first_package

pytestmark = pytest.mark.ci


@pytest.fixture
def courier(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    monkeypatch.chdir(tmp_path)
    new("courier")
    return tmp_path / "courier"


def published(folder: Path) -> reading.Chart:
    data = archive(folder)
    with cache.temporary_file(data) as file:
        return reading.complete(reading.read(data), file)


def test_a_new_chart_is_published_as_it_is(courier):
    chart = published(courier)
    assert (chart.name, chart.findings) == ("courier", [])
    assert chart.plans[0]["requests"]["cpu"] == pytest.approx(0.105), "with the sidecar of the probe"
    assert {"probe", "conformance", "binding"} <= chart.definition.keys()


def test_the_chart_of_the_tutorial_is_published(courier):
    first_package.edit(courier)
    generate(courier)
    chart = published(courier)
    assert chart.plans[0]["requests"]["cpu"] == pytest.approx(0.11)
    assert chart.definition["probe"][0]["container"] == "tools"


def test_an_endpoint_on_another_port_than_the_servers_is_warned_of(courier):
    def warnings() -> list[str]:
        with cache.temporary_file(archive(courier)) as file:
            return checks.problems_with_endpoints(published(courier), file)

    assert warnings() == []
    package = courier / "package.yaml"
    package.write_text(package.read_text().replace("port: 6379", "port: 4222"))
    assert warnings() == [
        "package.yaml: clients cannot connect, because endpoints has the port 4222, and the Services 6379."
    ]


def test_a_block_that_the_chart_writes_replaces_the_default_and_generating_again_changes_nothing(courier):
    values = courier / "values.yaml"
    values.write_text(f"terminationGracePeriodSeconds: 30\n{values.read_text()}")
    generate(courier)
    once = archive(courier)
    generate(courier)
    assert archive(courier) == once
    assert reading.read(once).schema["properties"]["terminationGracePeriodSeconds"]["default"] == 30


@pytest.mark.parametrize("name", ["courier", "Courier", "../out", "kit", "on", ""])
def test_a_bad_name_or_an_existing_folder_is_refused(courier, name):
    before = archive(courier)
    with pytest.raises(CliError) as refused:
        new(name)
    assert refused.value.exit_code == USAGE
    assert (list(courier.parent.iterdir()), archive(courier)) == ([courier], before)


@pytest.mark.parametrize(
    ("file", "text", "words"),
    [
        ("form.yaml", "properties: {size: {use: nothing}}", "nothing"),
        ("form.yaml", "properties: {size: {form: {}}}", "group"),
        ("form.yaml", "properties: [", "form.yaml"),
        ("monitoring/metrics.yaml", "conections: a", "conections"),
    ],
)
def test_a_mistake_in_a_source_is_named(courier, file, text, words):
    (courier / file).parent.mkdir(exist_ok=True)
    (courier / file).write_text(text)
    with pytest.raises(CliError) as refused:
        generate(courier)
    assert words in refused.value.detail


@pytest.mark.parametrize("encoding", ["utf-8-sig", "utf-16"])
def test_sources_that_windows_has_saved_give_the_same_package(courier, encoding):
    before = reading.read(archive(courier))
    for name in ("Chart.yaml", "package.yaml", "form.yaml", "values.yaml", "README.md", "plans/small.yaml"):
        (courier / name).write_text((courier / name).read_text(), encoding, newline="\r\n")
    generate(courier)
    assert reading.read(archive(courier)) == before


@pytest.mark.parametrize(
    ("file", "content", "cause"),
    [
        ("form.yaml", "# Größe".encode("cp1252"), "not UTF-8"),
        (".helmignore", "# Müll".encode("cp1252"), "not UTF-8"),
        ("values.yaml", b"```yaml\nreplicas: 1\n```\n", "code fence"),
        ("files/verbs.sh", b"set -eu\r\n", "line ends"),
        ("templates/server.yaml", "kind: Pod".encode("utf-16"), "UTF-16"),
        ("package.yaml", b"{apiVersion: anywhere/v1, summary: A server}", "ends with a period"),
    ],
)
def test_a_file_that_cannot_be_used_is_named_with_the_cause(courier, file, content, cause):
    (courier / file).write_bytes(content)
    with pytest.raises((CliError, InvalidPackage)) as refused:
        generate(courier)
        reading.read(archive(courier))
    assert file in refused.value.detail and cause in refused.value.detail
