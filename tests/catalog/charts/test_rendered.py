"""Bundled charts are published without Helm, with the result that Helm gives; all other charts are rendered."""

from __future__ import annotations

import json
import shutil
from dataclasses import asdict
from pathlib import Path
from typing import Any

import pytest
from django.db import transaction

from catalog.charts import bundled, rendered
from catalog.errors import InvalidPackage
from catalog.models import Version
from catalog.publishing.actions import bundled_provider, publish_archive, publish_bundled, publish_bundled_stacks
from scripts.charts import CHARTS

pytestmark = pytest.mark.django_db
MARKED = {"from": "the file"}


def published_rows(root: Path) -> dict[str, dict[str, Any]]:
    """Return the versions that a first start stores, and take them back."""
    fields = [field.name for field in Version._meta.fields if field.name not in ("id", "package", "created_at")]
    with transaction.atomic():
        publish_bundled(root)
        publish_bundled_stacks(root)
        rows = {row["package__name"]: row for row in Version.objects.values("package__name", *fields)}
        transaction.set_rollback(True)
    return rows


def test_every_bundled_chart_has_an_entry_for_its_current_files():
    stale = [
        path.name for path in bundled.folders(CHARTS) if not rendered.find(CHARTS, path.name, bundled.files_of(path))
    ]
    assert not stale, "run python -m scripts.render_charts"


@pytest.mark.ci
def test_the_catalogue_is_the_same_as_when_helm_renders_it(tmp_path, settings):
    expected = published_rows(shutil.copytree(CHARTS, tmp_path / "charts", ignore=lambda *_: [rendered.FILE]))
    assert {path.stem for path in (*bundled.folders(CHARTS), *bundled.stacks(CHARTS))} < set(expected)
    settings.HELM = shutil.which("false")
    rows = published_rows(CHARTS)
    assert not [name for name in expected if rows.get(name) != expected[name]], "run python -m scripts.render_charts"


@pytest.fixture
def charts(tmp_path: Path) -> Path:
    """Return a folder with one bundled chart, whose entry can be told from a rendering."""
    for name in ("common", "jupyter"):
        shutil.copytree(CHARTS / name, tmp_path / name)
    entry = asdict(rendered.render_all(tmp_path)["jupyter"]) | {"reach": MARKED}
    (tmp_path / rendered.FILE).write_text(json.dumps({"jupyter": entry}))
    return tmp_path


@pytest.mark.ci
@pytest.mark.parametrize(
    ("changed", "is_used"),
    [("jupyter/README.md", True), ("jupyter/values.yaml", False), ("common/Chart.yaml", False), (rendered.FILE, False)],
)
def test_an_entry_counts_only_for_the_files_that_were_rendered(charts, changed, is_used):
    with (charts / changed).open("a") as file:
        file.write("# more\n")
    (version,) = publish_bundled(charts)
    assert (version.reach == MARKED) is is_used


@pytest.mark.ci
def test_an_uploaded_archive_is_rendered_also_when_it_equals_a_bundled_one(settings):
    settings.HELM = shutil.which("false")
    with pytest.raises(InvalidPackage) as refusal:
        publish_archive(bundled_provider(), bundled.pack_folder(CHARTS / "jupyter"))
    assert refusal.value.code == "package.does_not_render"
