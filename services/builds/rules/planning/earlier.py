"""The plan of an app that release 0.3.0 or an earlier one has built: its next build must do what its last one did."""

from __future__ import annotations

import re

from services.builds.rules.planning import compiled, manifests, node, python, versions
from services.builds.rules.planning.plan import BuildPlan, Pick
from services.builds.rules.planning.tree import SourceTree
from services.builds.rules.recipes import Recipe

_MARKERS = {
    "requirements.txt": "python", "pyproject.toml": "python", "Pipfile": "python", "go.mod": "go",
    "package.json": "node", "index.html": "static", "public/index.html": "static",
}  # fmt: skip
_REFUSED = ("", "")
_INSTALLS = {
    "python": {
        "requirements.txt": ("", "pip install -r requirements.txt"),
        "uv.lock": ("uv", "uv sync --frozen --no-dev"),
        "Pipfile": _REFUSED,
        "poetry.lock": _REFUSED,
        "pyproject.toml": ("", "pip install ."),
    },
    "node": {
        "package-lock.json": ("", "npm ci --include=dev --prefer-offline"),
        "npm-shrinkwrap.json": ("", "npm ci --include=dev --prefer-offline"),
        "pnpm-lock.yaml": ("pnpm@10", "pnpm install --frozen-lockfile"),
        ".yarnrc.yml": _REFUSED,
        "yarn.lock": ("yarn@1", "yarn install --frozen-lockfile"),
        "package.json": ("", "npm install --include=dev"),
    },
}


def make(tree: SourceTree, recipe: Recipe) -> BuildPlan | None:
    """Return the plan by the rules of those releases; None for a source that they refused."""
    builder = _builder(tree, recipe)
    ways = _INSTALLS.get(builder.replace("site", "node"), {})
    file = tree.first(*ways)
    if builder in ("", "java", "ruby") or ways.get(file) == _REFUSED:
        return None
    plan = BuildPlan(Pick(builder), tree.folder, dockerfile=recipe.dockerfile)
    manifests.procfile(plan, tree)
    if file:
        plan.manager, plan.install = (Pick(text, tree.path(file)) for text in ways[file])
    if builder == "python":
        _python(plan, tree)
    elif builder in ("node", "site"):
        plan.version = versions.pinned(tree, (".nvmrc", ".node-version"), "", "[0-9]{2}") or Pick(node.SERIES[0])
        plan.build = Pick("npm run build --if-present")
    elif builder == "go":
        plan.version, plan.build = Pick(compiled.GO_SERIES), Pick("CGO_ENABLED=0 go install -trimpath ./...")
    if start := {"node": "npm start", "go": "/bin/sh /app/start"}.get(builder):
        plan.start_with(start, "")
    return plan


def _builder(tree: SourceTree, recipe: Recipe) -> str:
    builder, package = recipe.builder, tree.text("package.json")
    if builder == "auto":
        builder = _MARKERS.get(tree.first(*_MARKERS), "python" if tree.find(r"[^/]+\.py") else "")
        if tree.first(recipe.dockerfile) or recipe.dockerfile != "Dockerfile":
            builder = "dockerfile"
        starts = [line for line in package.split("\n") if '"start"' in line]
        has_server = not all(re.search("react-scripts|ng serve|vite|astro dev", line) for line in starts)
        has_pages = tree.find(r"((public|src)/)?index\.html|astro\.config\.[^/]*")
        if builder == "node" and has_pages and not (has_server or tree.first("Procfile", "server.js")):
            builder = "static"
    return "site" if builder == "static" and '"build"' in package else builder


def _python(plan: BuildPlan, tree: SourceTree) -> None:
    pinned = versions.pinned(tree, (".python-version", "runtime.txt"), "", r"3\.[0-9]{1,2}")
    plan.version, modules = pinned or Pick(python.SERIES[0]), tree.find(r"\w+/wsgi\.py")
    if tree.first("manage.py") and modules and "web" not in plan.processes:
        plan.install = Pick(f"{plan.install.value or 'true'} && pip install gunicorn", plan.install.file)
        plan.start_with(f"gunicorn {modules[0].partition('/')[0]}.wsgi", tree.path(modules[0]))
    if script := tree.first("main.py", "app.py"):
        plan.start_with(f"python {script}", tree.path(script))
