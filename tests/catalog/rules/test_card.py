"""What a card says of a chart without package.yaml."""

from __future__ import annotations

import pytest

from catalog.rules import card


@pytest.mark.parametrize(
    ("name", "metadata", "title", "category"),
    [
        ("argo-cd", {"description": "A declarative, GitOps continuous delivery tool."}, "Argo CD", "developer-tools"),
        ("mysql", {}, "MySQL", "databases"),
        (
            "prometheus-mysql-exporter",
            {"keywords": ["mysql", "database"]},
            "Prometheus MySQL Exporter",
            "observability",
        ),
        ("cert-manager", {"annotations": {"artifacthub.io/category": "security"}}, "Cert Manager", "security"),
        ("ingress-nginx", {"keywords": ["ingress", "nginx"]}, "Ingress NGINX", "networking"),
        ("ferretdb", {"description": "FerretDB is a document database."}, "FerretDB", "databases"),
        ("shop", {"annotations": {"category": "CMS"}, "description": "Needs MySQL."}, "Shop", "web"),
        ("x", {"annotations": {"catalog.cattle.io/display-name": "The X"}, "keywords": 1}, "The X", "other"),
    ],
)
def test_title_and_category_follow_from_the_metadata(name, metadata, title, category):
    assert (card.title(name, metadata), card.category(name, metadata)) == (title, category)


@pytest.mark.parametrize("annotation", ["licenses", "artifacthub.io/license"])
def test_the_licence_is_found_in_the_usual_annotations(annotation):
    assert card.license_of({"annotations": {annotation: "MIT"}}) == "MIT"
