"""Finds the variables without which an app does not start, in its code and in its example of a .env file."""

from __future__ import annotations

import re
from collections.abc import Iterator

from services.builds.rules.planning.declarations import MOST_VARIABLES, SET_HERE
from services.builds.rules.planning.plan import BuildPlan, WantedVariable
from services.builds.rules.planning.tree import SourceTree

_MODULES = r"(?!tests?/)(\w+/){0,2}settings(/base|/common)?\.py|(src/|app/)?(main|app|server|wsgi|asgi)\.py"
# Of os, django-environ and python-decouple: the forms that raise an error when the variable is not set.
_READ = re.compile(
    r"""\benviron\[["']([A-Z]\w{0,99})["']\](?! ?=[^=])"""
    r"""|(?<![\w.])(?:env(?:\.\w{1,9})?|config)\(["']([A-Z]\w{0,99})["']\)"""
)
_BLOCK = re.compile(r"(if|elif|else|try|except|finally|def|async|class|for|while|with|match)\b")
_UNFILLED = re.compile(
    r"""(?m)^(?:export )?([A-Z]\w{0,99})=["']?(?:["']?(?: +#.*| *)$|<|(?i:your[-_ ]|change[-_]?me|xxx))"""
)
_GIVEN = re.compile(r"ANYWHERE_\w+|HOME|PATH|HOSTNAME|NODE_ENV|RAILS_ENV")


def add_variables(plan: BuildPlan, tree: SourceTree) -> None:
    """Add those that no other file has named. A .env file in the source, or a Dockerfile's ENV, may set them."""
    if tree.first(".env") or plan.builder.value in ("static", "site"):
        return
    dockerfile = tree.text(plan.dockerfile) if plan.builder.value == "dockerfile" else ""
    defined = {*SET_HERE, *re.findall(r"\b[A-Z]\w{0,99}", dockerfile)}
    example = tree.first(".env.example", ".env.sample", ".env.template")
    found = [(name, file) for file in tree.find(_MODULES)[:5] for name in _read_at_import(tree.text(file))]
    for name, file in (*found, *((name, example) for name in _UNFILLED.findall(tree.text(example)))):
        if name not in defined and not _GIVEN.fullmatch(name) and len(plan.variables) < MOST_VARIABLES:
            plan.variables.setdefault(name, WantedVariable(tree.path(file)))


def _read_at_import(module: str) -> Iterator[str]:
    """Yield the variables that a Python module reads outside any function or condition, and gives no default."""
    with_default = set(
        re.findall(r"""setdefault\(["'](\w{1,99})|\b(\w{1,99})=\(|environ\[.(\w{1,99}).\] ?= """, module)
    )
    optional, is_in_block = {name for names in with_default for name in names}, False
    for line in re.sub(r'(?s)""".*?"""', "", module).split("\n"):
        code = line[:500].partition("#")[0]
        if code[:1].isalpha() or code[:1] == "_":
            is_in_block = bool(_BLOCK.match(code))
        if not is_in_block and not re.search(r" if | or |lambda", code):
            names = (match[1] or match[2] for match in _READ.finditer(code))
            yield from (name for name in names if name not in optional)
