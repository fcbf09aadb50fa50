"""User-facing text uses one term per concept: connect a cluster, retry, and node only for a machine."""

from __future__ import annotations

import ast
import json
import re
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
import yaml

from tests.docs.pages import ROOT, name

APPS = ("platform/anywhere", "catalog", "metering", "rollouts", "services", "support")
CHARTS = ROOT / "helm-charts"
REGISTER = r"\bregist(er|ers|ered|ering|ration|rations)\b"
TRY_AGAIN = r"\btr(y|ies|ied|ying) again\b"
LOOK_AFTER = r"\blook(s|ed|ing)? after\b"  # adopt a release, acknowledge an alert, maintain a package
OTHER_MEANINGS = {"register a cluster"}  # what people may type into the palette
TEXT_KEYS = {"title", "summary", "description", "reason", "way", "help", "danger", "creates", "notes"}
MACHINES = re.compile(
    r"node (port|labels)|port of (every node|the cluster’s nodes)|nodes? of the cluster|the node has free"
    r"|nodes with these labels|disk of the node|a lost node|failed nodes",
    re.I,
)


def python_sentences(path: Path) -> Iterator[str]:
    """Yield the multi-word strings, except docstrings, which only developers read."""
    nodes = list(ast.walk(ast.parse(path.read_text())))
    docstrings = {id(node.value) for node in nodes if isinstance(node, ast.Expr)}
    for node in nodes:
        if isinstance(node, ast.Constant) and isinstance(node.value, str) and id(node) not in docstrings:
            yield from [node.value] if " " in node.value else []


def typescript_sentences(path: Path) -> Iterator[str]:
    """Yield the strings of several words, and the text between tags."""
    code = re.sub(r"/\*.*?\*/|(?<!:)//[^\n]*", "", path.read_text(), flags=re.S)
    for quoted in re.findall(r"'[^'\n]*'|\"[^\"\n]*\"|`[^`\n]*`", code):
        yield from [quoted[1:-1]] if " " in quoted else []
    if path.suffix == ".tsx":
        yield from re.findall(r"(?<=[>}])[^<>{}=;()'\"`]*\w \w[^<>{}=;()'\"`]*(?=[<{])", code)


@pytest.fixture(scope="module")
def sentences() -> list[tuple[str, str]]:
    """Return (file, sentence) of the server, the command and the browser app."""
    python = [path for app in APPS for path in (ROOT / app).rglob("*.py") if "migrations" not in path.parts]
    browser = [path for path in (ROOT / "frontend/src").rglob("*.ts*") if ".test." not in path.name]
    found = [(name(path), text) for path in python for text in python_sentences(path)]
    return found + [(name(path), text) for path in browser for text in typescript_sentences(path)]


@pytest.mark.parametrize("pattern", [REGISTER, TRY_AGAIN, LOOK_AFTER], ids=["connect", "retry", "adopt"])
def test_no_sentence_has_another_word_than_the_glossary(sentences, pattern):
    found = [(file, text) for file, text in sentences if re.search(pattern, text, re.I)]
    assert [(file, text) for file, text in found if text.strip() not in OTHER_MEANINGS] == []


def test_neither_the_docs_nor_the_help_of_commands_and_api_say_look_after():
    paths = [*ROOT.glob("*.md"), *(ROOT / "docs").rglob("*.md"), ROOT / "docs/reference/openapi.yaml"]
    assert [name(path) for path in paths if re.search(LOOK_AFTER, " ".join(path.read_text().split()), re.I)] == []


def texts(data: Any, key: str = "") -> Iterator[str]:
    """Yield the user-facing texts of a schema, a package or a stack."""
    if isinstance(data, dict):
        for inner, value in data.items():
            yield from texts(value, inner)
    elif isinstance(data, list):
        for value in data:
            yield from texts(value, key)
    elif isinstance(data, str) and key in TEXT_KEYS:
        yield data


def test_a_node_in_a_form_or_a_plan_is_a_machine():
    found = []
    for pattern in ("*/values.schema.json", "*/package.yaml", "*/Chart.yaml", "stacks/*.yaml"):
        for path in CHARTS.glob(pattern):
            load = json.loads if path.suffix == ".json" else yaml.safe_load
            for text in texts(load(path.read_text())):
                if re.search(r"\bnodes?\b", MACHINES.sub("", text), re.I):
                    found.append((name(path), text))
    assert found == []
