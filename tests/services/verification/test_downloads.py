"""The list of what to mirror has all that the bundled charts fetch."""

import json

import pytest
import yaml

from catalog.charts import bundled
from scripts import images
from services.core.rules.apply.upgrades import offered_versions
from services.verification.rules import downloads
from tests.charts.chart import default_values
from tests.support.bundled import CHARTS, definition_of

pytestmark = pytest.mark.ci

BUNDLED = sorted(path.parent.name for path in CHARTS.glob("*/form.yaml"))
ENTRIES = yaml.safe_load(images.LIST.read_text())["images"]


def used_by(user):
    return {f"{entry['image']}:{tag}" for entry in ENTRIES if user in entry["used_by"] for tag in entry["tags"]}


@pytest.mark.parametrize("chart", BUNDLED)
def test_it_has_the_images_and_the_files_of_a_chart(chart):
    values, requires = default_values(chart), definition_of(chart)["requires"]
    schema = json.loads((CHARTS / chart / "values.schema.json").read_text())
    listed = downloads.images(values, offered_versions("serverVersion", schema, values))
    assert listed | set(requires.get("images", ())) == used_by(chart)
    texts = bundled.files_of(CHARTS / chart)
    for entry in requires.get("downloads", ()):
        for path in entry["lists"]:
            found = list(downloads.files(entry, values, [texts[path].decode()]))
            assert found and all(one.kind != "other" and (one.sha256 or one.note) for one in found)


def test_it_has_the_images_of_builds_and_backups():
    assert downloads.of_builds() | downloads.of_backups() >= used_by("builds") | used_by("backups")


def test_an_image_of_others_gets_its_registry_and_its_version():
    values = {
        "image": {"repository": "grafana/grafana", "tag": ""},
        "init": {"image": {"repository": "busybox", "tag": "1"}},
        "proxy": {"repository": "quay.io/a/b", "tag": "2", "digest": "sha256:0"},
        "git": {"repository": "https://git.test/a"},
    }
    assert downloads.images(values, ["12"]) == {
        "docker.io/grafana/grafana:12", "docker.io/library/busybox:1", "quay.io/a/b:2@sha256:0",
    }  # fmt: skip
