"""Every bundled package has a picture of its own, and nobody else gets it by taking its name."""

from __future__ import annotations

import re
from xml.etree import ElementTree

import pytest
import yaml

from catalog import icons
from catalog.charts import bundled
from catalog.publishing.actions import publish_bundled, publish_bundled_stacks
from catalog.rules import icon
from tests.support import factories
from tests.support.bundled import CHARTS


def bundled_icons() -> dict[str, str]:
    found = {folder.name: (folder / "icon.svg").read_text() for folder in bundled.folders(CHARTS)}
    return found | {file.stem: yaml.safe_load(bundled.pack_stack(file))["icon"] for file in bundled.stacks(CHARTS)}


def test_every_bundled_package_and_stack_has_its_own_picture_without_letters():
    found = bundled_icons()
    for name, drawing in found.items():
        assert icon.safe(drawing), name
        assert not ElementTree.fromstring(drawing).findall(".//{*}text"), name
    assert len(set(found.values())) == len(found)


def test_the_featured_packages_are_bundled():
    source = (CHARTS.parent / "frontend/src/components/featured.tsx").read_text()
    (names,) = re.findall(r"featuredNames = (\[.*?\])", source, re.DOTALL)
    assert set(yaml.safe_load(names)) < set(bundled_icons())


@pytest.mark.django_db
def test_an_application_and_its_service_show_its_logo_and_a_namesake_does_not(tmp_path):
    for name in ("webapp", "common", "kit", "postgresql", "rendered.json", "stacks/gitea.yaml", "stacks/gitea.svg"):
        (tmp_path / name).parent.mkdir(exist_ok=True)
        (tmp_path / name).symlink_to(CHARTS / name)
    publish_bundled(tmp_path)
    publish_bundled_stacks(tmp_path)
    client, logo = factories.client(factories.user()), (CHARTS / "stacks/gitea.svg").read_text().strip()
    for name in ("gitea", "gitea-app"):
        assert client.get(f"/api/v1/catalog/packages/{name}/icon/").content.decode() == logo
    namesake = factories.provider().packages.create(name="gitea", title="Gitea")
    assert icons.drawing_of(namesake) == icon.PLACEHOLDER
