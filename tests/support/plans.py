"""Build plans of sources that a test gives as texts by their paths."""

from __future__ import annotations

import json
from typing import Any

import yaml

from services.builds.rules.planning import planner, summary, tree
from services.builds.rules.planning.plan import BuildPlan
from services.builds.rules.recipes import Recipe, archive_of
from tests.charts.chart import ROOT

DEFAULTS = yaml.safe_load((ROOT / "webapp/values.yaml").read_text())


def package(**content: Any) -> dict[str, str]:
    """Return a source that has only a package.json."""
    return {"package.json": json.dumps(content)}


def plan(source: dict[str, str], **settings: Any) -> BuildPlan:
    """Return the plan, made from the files that the portal would read."""
    recipe = Recipe(**settings)
    return planner.make(
        tree.of_archive(archive_of(source), tree.read_pattern(recipe.folder, recipe.dockerfile)), recipe
    )


def shown(source: dict[str, str], **settings: Any) -> dict[str, str]:
    """Return the plan's rows by their titles."""
    return {row.title: row.value for row in summary.rows(plan(source, **settings), DEFAULTS)}
