"""The plan of a source that is not deployed yet."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from dataclasses import dataclass, field, replace
from typing import Any
from uuid import UUID

from anywhere.kubernetes.objects import mapping_at, text_at
from anywhere.lib import redact
from services.builds.operations import sources
from services.builds.rules.planning import summary
from services.builds.rules.planning.plan import WantedVariable
from services.builds.rules.planning.planner import LONGEST_COMMAND
from services.builds.rules.planning.tree import BadSource, NotRead
from services.builds.rules.recipes import Recipe


@dataclass
class PlanPreview:
    """What a build would do. With a `problem` it would fail; without `rows` only the build can tell."""

    commit: str = ""
    rows: list[summary.PlanRow] = field(default_factory=list)
    notes: list[str] = field(default_factory=list)
    variables: list[dict[str, Any]] = field(default_factory=list)
    needs: list[str] = field(default_factory=list)
    problem: str = ""


def preview(organization: UUID, recipe: Recipe, values: Mapping[str, Any]) -> PlanPreview:
    """Return the plan for these merged values."""
    shown = PlanPreview()
    try:
        plan, shown.commit = sources.plan_of(organization, recipe)
        shown.rows, shown.notes = summary.rows(plan, values), summary.notes(plan, values)
        shown.variables = [
            {"name": name, **vars(wanted)} for name, wanted in plan.variables.items() if _applies(name, wanted, values)
        ]
        shown.needs = [f"bindings.{binding}" for binding in summary.needs(plan, values)]
        summary.require_start(plan, values)
    except NotRead as error:
        shown.notes = [f"The portal cannot read the source, so the build will make the plan. {error}"]
    except BadSource as error:
        shown.problem = str(error)
    return shown


def of_existing(shown: PlanPreview, secrets: Collection[str]) -> PlanPreview:
    """Return the plan without the secrets in stored commands, and without the variables that only a new app gets."""
    rows = [replace(row, value=redact.text(row.value, secrets, LONGEST_COMMAND)) for row in shown.rows]
    return replace(shown, rows=rows, variables=[])


def _applies(name: str, wanted: WantedVariable, values: Mapping[str, Any]) -> bool:
    """Return whether a variable is missing and can be set."""
    is_given = name in mapping_at(values, "env") or name in mapping_at(values, "secrets")
    is_dangling = wanted.needs_database and not text_at(values, "bindings", "database")
    is_unsafe = summary.lets_any_host_in(name, wanted, values)
    return bool(wanted.value or wanted.is_generated) and not (is_given or is_dangling or is_unsafe)
