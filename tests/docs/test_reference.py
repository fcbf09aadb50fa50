"""The reference pages match the code: settings and their defaults, roles, and the CLI."""

import ast
import json
import re

import yaml

from anywhere.cli import reference as commands
from scripts import package_list
from tests.api.cases import ADMINISTRATOR, CASES, CHANGE, OPERATE, OWN, REVEAL
from tests.docs.pages import ROOT

REFERENCE = ROOT / "docs" / "reference"
SETTINGS = (REFERENCE / "settings.md").read_text()
ROLES = (REFERENCE / "roles.md").read_text()
VARIABLE = re.compile(r"(?:ANYWHERE_[A-Z_]+[A-Z]|DATABASE_URL|REDIS_URL|HTTPS_PROXY|NO_PROXY)")
READERS = {"text", "words", "number", "flag"}
OF_THE_TESTS = {"ANYWHERE_TEST_DATABASE", "ANYWHERE_SUPERVISED"}  # not set by users
OF_APPS = {  # given to apps and builds, not read
    "ANYWHERE_DRILL", "ANYWHERE_PAUSED", "ANYWHERE_APP_HOST", "ANYWHERE_APP_URL", "ANYWHERE_COMMIT",
    "ANYWHERE_PULL_REQUEST",
}  # fmt: skip


def nodes(pattern):
    """Return every AST node of the source files that contain the pattern."""
    for folder in ("platform", "catalog", "services"):
        for path in sorted((ROOT / folder).rglob("*.py")):
            source = path.read_text()
            if re.search(pattern, source):
                yield from ast.walk(ast.parse(source))


def table(text):
    """Return the second cell of each row that begins with a variable, by variable name."""
    rows = re.findall(r"^\| `([A-Z_]+)`(?:, `[A-Z_]+`)* \| ([^|]+) \|", text, re.M)
    return {name: cell.strip("` ") for name, cell in rows}


def test_every_variable_that_is_read_is_described():
    candidates = nodes(VARIABLE)
    texts = {node.value for node in candidates if isinstance(node, ast.Constant) and isinstance(node.value, str)}
    read = {text.removesuffix("_FILE") for text in texts if VARIABLE.fullmatch(text)} - OF_THE_TESTS - OF_APPS
    described = set(table(SETTINGS)) | set(table((REFERENCE / "command-line.md").read_text()))
    assert described == read


def test_defaults_are_those_of_the_code():
    documented = table(SETTINGS)
    found = {}
    for node in nodes(rf"\.({'|'.join(READERS)})\("):
        if isinstance(node, ast.Call) and getattr(node.func, "attr", "") in READERS and len(node.args) == 2:
            name, default = node.args
            if isinstance(name, ast.Constant) and isinstance(default, ast.Constant) and default.value != "":
                found[name.value] = (
                    str(default.value).lower() if isinstance(default.value, bool) else str(default.value)
                )
    assert len(found) > 10
    assert {name: documented.get(name) for name in found if name not in OF_THE_TESTS} == {
        name: default for name, default in found.items() if name not in OF_THE_TESTS
    }


def address(method, path):
    """Return the method and path without the names of path parameters."""
    return f"{method.upper()} {re.sub(r'[{<][^}>]*[}>]', '{}', path)}"


def test_no_measured_run_lost_anything():
    text = (REFERENCE / "measurements.md").read_text()
    titles = {yaml.safe_load(path.read_text())["title"] for path in (ROOT / "helm-charts").glob("*/package.yaml")}
    assert titles - set(re.findall(r"^(?:##|\|) ([^|\n]+?)(?: \||$)", text, re.M)) == {
        "Spark job",
        "Spark stream",
        "Monitoring",
        "Image registry",
        "MLflow",
    }
    lost = []
    for table_of_runs in re.findall(r"(?:^\|.*\n)+", text, re.M):
        head, _, *rows = [[cell.strip() for cell in line.split("|")] for line in table_of_runs.splitlines()]
        column = next((head.index(word) for word in ("lost", "failed") if word in head), None)
        lost += [row[column] for row in rows if column]
    assert len(lost) > 80 and set(lost) == {"0"}


def conformance_row(file):
    """Return the row that states a saved result. Scaling out and in share a column."""
    checks = json.loads(file.read_text())["checks"]
    cells = [yaml.safe_load(file.with_name("package.yaml").read_text())["title"]]
    cells += [f"{sum(check[key] or 0 for check in checks):,}" for key in ("acknowledged", "lost")]
    for names in ("rotate", "pod", "all", "node", "full", "group", "out in", "upgrade", "grow"):
        passed = [check for check in checks if check["name"] in names.split() and check["outcome"] == "passed"]
        cells.append(f"{max(check['pause_seconds'] for check in passed):.1f} s" if passed else "–")
    return f"| {' | '.join(cells)} |"


def test_the_conformance_figures_are_those_of_the_saved_results():
    section = (REFERENCE / "measurements.md").read_text().partition("## Conformance tests")[2].partition("\n## ")[0]
    _, _, *rows = re.findall(r"^\|.*", section, re.M)
    assert sorted(rows) == sorted(map(conformance_row, (ROOT / "helm-charts").glob("*/conformance.json")))


def test_roles_are_those_that_the_api_asks_for():
    needs = {address(method, path): role for (path, method), role in CASES.items()}
    rows = [
        line.split("|")[1:4:2] for line in ROLES.splitlines() if line.startswith(("| operator", "| member", "| owner"))
    ]
    documented = {
        address(method, path): role.strip()
        for role, cell in rows
        for method, path in re.findall(r"`([A-Z]+) ([^`]+)`", cell)
    }
    assert documented == {key: role for key, role in needs.items() if role in (OPERATE, CHANGE, REVEAL, OWN)}
    others = {address(*found) for found in re.findall(r"`([A-Z]+) ([^`]+)`", ROLES)} - set(documented)
    assert others == {key for key, role in needs.items() if role == ADMINISTRATOR}


def test_the_list_of_commands_is_that_of_the_command():
    """When this fails, run `make schema`."""
    assert commands.markdown() == (REFERENCE / "commands.md").read_text()


def test_the_list_of_packages_is_that_of_the_charts():
    assert package_list.PAGE.read_text() == package_list.page(), "run make schema"


def test_the_commands_speak_of_connecting_a_cluster_as_the_glossary_does():
    assert not re.search(r"\bregister(s|ed|ing)?\b", (REFERENCE / "commands.md").read_text(), re.IGNORECASE)
