"""Runs the commands of reports in a service's pod."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import Any

from anywhere.accounts import access
from anywhere.accounts.actions import write_audit
from anywhere.accounts.models import User
from anywhere.clusters.connection import access_of
from anywhere.clusters.gateways import open_cluster
from anywhere.lib import redact
from services.approvals import credentials
from services.core.models import Service, ServiceState
from services.core.operations.procedures.pods import CommandTarget
from services.core.operations.release import ownership
from services.core.rules.observing.probes import command_of
from services.core.rules.values.conditions import in_force
from services.core.selectors.effective_values import merged_values
from services.metrics import errors

ROW_ID = re.compile(r"\w[\w.:-]{0,99}")
SECONDS, MOST_ROWS, LONGEST_CELL = 45, 500, 1000


def offered(service: Service) -> list[dict[str, Any]]:
    """Return the service's reports, without rows."""
    found = in_force(service.version.definition.get("reports"), merged_values(service))
    return [
        {
            "summary": "",
            **one,
            "can_cancel": "cancel" in one,
            "columns": [{"kind": "text", **c} for c in one["columns"]],
        }
        for one in found
    ]


def read(service: Service, user: User, name: str) -> dict[str, Any]:
    """Return a report with its rows; statements are left out unless the user could read the data anyway."""
    report = _report(service, name)
    kinds = [column["kind"] for column in report["columns"]]
    may_see = access.may(user, service.organization, "reveal") and credentials.is_allowed(service, user)
    rows, secrets = [], service.secret_texts
    for line in filter(None, _ask(service, report, report["command"]).split("\n")):
        cells = line.split("\t")
        if report["can_cancel"] and not ROW_ID.fullmatch(cells[0]):
            continue
        key = cells.pop(0) if report["can_cancel"] else ""
        pairs = zip(kinds, [*cells, *[""] * len(kinds)], strict=False)
        shown = [cell if may_see or kind != "statement" else "" for kind, cell in pairs]
        rows.append({"id": key, "cells": [redact.text(cell, secrets, LONGEST_CELL) for cell in shown]})
        if len(rows) == MOST_ROWS:
            break
    return {**report, "rows": rows, "hides_statements": not may_see and "statement" in kinds}


def cancel(service: Service, user: User, name: str, row: str) -> None:
    """Stop what a row shows, and audit it."""
    report = _report(service, name)
    if not report["can_cancel"]:
        raise errors.NoReport(errors.NO_CANCEL)
    _ask(service, report, report["cancel"], row)
    write_audit(service.organization, user, "service.cancel_statement", service, {"report": name, "row": row})


def _report(service: Service, name: str) -> dict[str, Any]:
    known = {one["name"]: one for one in offered(service)}
    if name not in known:
        others = f"It has: {', '.join(known)}." if known else "Its version has none."
        raise errors.NoReport(f"{service.name} has no report {name}. {others}")
    return known[name]


def _ask(service: Service, report: Mapping[str, Any], command: Sequence[str], *arguments: str) -> str:
    lists_topics = report["name"] == "databases" and "topics" in service.version.definition
    if service.cluster.is_practice and not lists_topics:  # only topics are simulated
        raise errors.NoReport(errors.PRACTICE)
    if service.state != ServiceState.PRESENT or service.suspension:
        raise errors.NoReport(errors.NOT_RUNNING)
    words = command_of({"command": command}, service.name, service.namespace, merged_values(service))
    with open_cluster(access_of(service.cluster)) as gateways:
        ownership.check_owner(gateways.helm, service)
        target = CommandTarget.of(gateways.kubernetes, service, "")
        target = replace(target, container=report.get("container", target.container))
        return target.ask([*words, *arguments], SECONDS, needs_ready=False)  # a report may show why it is not ready
