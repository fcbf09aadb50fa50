"""The browser app has a sentence for every action that the server writes to the audit trail, and for no other."""

from __future__ import annotations

import ast
import re
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path

from anywhere.lib.installation import ROOT

SENTENCES = ROOT / "frontend/src/features/activity/rules/sentences.ts"


@dataclass(frozen=True)
class Function:
    """A function of the server with the path and the text of its file."""

    path: Path
    source: str
    node: ast.FunctionDef


def functions() -> Iterator[Function]:
    """Yield every function of the server."""
    for folder in ("platform/anywhere", "catalog", "services"):
        for path in (ROOT / folder).rglob("*.py"):
            source = path.read_text()
            nodes = ast.walk(ast.parse(source))
            yield from (Function(path, source, node) for node in nodes if isinstance(node, ast.FunctionDef))


def arguments(called: Function, parameter: str, everything: list[Function]) -> set[str]:
    """Return the strings that the callers of a function pass for one of its parameters."""
    name, position = called.node.name, [each.arg for each in called.node.args.args].index(parameter)
    passed = set()
    for caller in everything:
        if name not in caller.source or (name.startswith("_") and caller.path != called.path):
            continue
        for call in ast.walk(caller.node):
            if isinstance(call, ast.Call) and name in (getattr(call.func, "id", ""), getattr(call.func, "attr", "")):
                named = [keyword.value for keyword in call.keywords if keyword.arg == parameter]
                passed |= strings(named[0] if named else call.args[position], caller, everything)
    return passed


def strings(value: ast.expr, inside: Function, everything: list[Function]) -> set[str]:
    """Return the strings that an expression can be: a literal, a parameter, a choice, or a prefix and a parameter."""
    match value:
        case ast.Constant(str(text)):
            return {text}
        case ast.Name(name):
            return arguments(inside, name, everything)
        case ast.IfExp(_, one, other):
            return strings(one, inside, everything) | strings(other, inside, everything)
        case ast.JoinedStr([ast.Constant(str(prefix)), ast.FormattedValue(rest)]):
            return {prefix + text for text in strings(rest, inside, everything)}
    raise AssertionError(f"{inside.path}:{value.lineno}: write the action so that this test can read it")


def test_every_audit_action_has_its_sentence() -> None:
    everything = list(functions())
    [write_audit] = [function for function in everything if function.node.name == "write_audit"]
    described = set(re.findall(r"^  '(\w+\.\w+)':", SENTENCES.read_text(), re.MULTILINE))
    assert arguments(write_audit, "action", everything) == described
