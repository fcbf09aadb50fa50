"""The list of what to mirror has all that the bundled charts fetch."""

import pytest

from catalog.charts import bundled
from services.verification.rules import downloads
from tests.charts.chart import default_values
from tests.support.bundled import CHARTS, definition_of

pytestmark = pytest.mark.ci

BUNDLED = sorted(path.parent.name for path in CHARTS.glob("*/form.yaml"))


@pytest.mark.parametrize("chart", [name for name in BUNDLED if "downloads" in definition_of(name)["requires"]])
def test_each_list_of_a_chart_names_files(chart):
    texts = bundled.files_of(CHARTS / chart)
    for entry in definition_of(chart)["requires"]["downloads"]:
        for path in entry["lists"]:
            found = list(downloads.files(entry, default_values(chart), [texts[path].decode()]))
            assert found and all(one.kind != "other" and (one.sha256 or one.note) for one in found)


def test_a_requirement_over_several_lines_has_all_its_hashes():
    text = f"client==2.1 \\\n  --hash=sha256:{'a' * 64} \\\n  --hash=sha256:{'b' * 64}"
    (found,) = downloads.files({"path": "index"}, {"index": "https://pypi.org/simple"}, [text])
    assert found == downloads.MirroredItem("pypi", "client==2.1", ("a" * 64, "b" * 64))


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
