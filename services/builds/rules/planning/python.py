"""The plan of a Python source."""

from __future__ import annotations

import re
import shlex
from collections.abc import Iterable
from dataclasses import replace

from anywhere.kubernetes.objects import mapping_at, text_at, value_at
from services.builds.rules.planning import node, versions
from services.builds.rules.planning.plan import SETTINGS, BuildPlan, Choice
from services.builds.rules.planning.tree import SourceTree

SERIES = ("3.13", "3.14", "3.12", "3.11", "3.10", "3.9", "3.8")  # the default first
_DRIVERS = {"mysqlclient", "pymysql", "mssql-django", "oracledb"}
_ENTRIES = ("main", "app", "server", "api", "application", "run", "wsgi", "asgi", "__init__")
_APP = re.compile(r"(?m)^(\w+) *(?::[\w. ]{1,40})?= *(?:\w+\.)?(Flask|FastAPI|Starlette|Litestar|Quart|create_app)\(")
_MAIN = re.compile(r"(?m)^if __name__ *==")
_UVICORN = "uvicorn {} --host 0.0.0.0 --port $PORT"


def fill(plan: BuildPlan, tree: SourceTree) -> None:
    """Add the version, the commands and the needs."""
    found = dependencies(tree)
    plan.add_needs(found)
    plan.version = _version(tree)
    plan.manager, plan.install = _install(tree)
    if tree.first("manage.py"):
        _django(plan, tree, has_server="database" in plan.needs or bool(_DRIVERS & found.keys()))
    elif "streamlit" in found:
        scripts = [tree.first("streamlit_app.py", "Home.py", "app.py", "main.py"), *tree.find(r"[\w-]+\.py")]
        if script := next(filter(None, scripts), ""):
            plan.start_with(f"streamlit run {script} --server.port $PORT --server.headless true", found["streamlit"])
    else:
        _start(plan, tree, is_asgi="fastapi" in found)
    if "flask-migrate" in found and tree.first("migrations/env.py"):
        plan.migration = Choice("flask db upgrade", tree.path("migrations/env.py"))
    elif "alembic" in found and tree.first("alembic.ini"):
        plan.migration = Choice("alembic upgrade head", tree.path("alembic.ini"))
    for server in ("gunicorn", "uvicorn"):
        if server not in found and re.search(rf"(^|&& ){server} ", plan.processes.get("web", Choice()).value):
            commands = filter(None, (plan.install.value, f"pip install {server}"))
            plan.install = replace(plan.install, value=" && ".join(commands))
    if plan.builder.file != SETTINGS and node.build_script(tree):
        plan.assets = BuildPlan(Choice("node", tree.path("package.json")))
        node.add_commands(plan.assets, tree)


def dependencies(tree: SourceTree) -> dict[str, str]:
    """Return the normalized name of each dependency, with the file that names it."""
    project = tree.data("pyproject.toml")
    lists: dict[str, Iterable[str]] = {
        name: tree.text(name).splitlines() for name in reversed(tree.find(r"requirements([^/]*|/[^/]*)\.txt"))
    }
    lists["pyproject.toml"] = [*_required(tree), *mapping_at(project, "tool", "poetry", "dependencies")]
    lists["Pipfile"] = mapping_at(tree.data("Pipfile"), "packages")
    names = ((re.match(r"[\w.-]*", line.strip()), file) for file, lines in lists.items() for line in lines)
    return {re.sub(r"[_.]", "-", match[0].lower()): tree.path(file) for match, file in names if match}


def _required(tree: SourceTree) -> list[str]:
    listed = value_at(tree.data("pyproject.toml"), "project", "dependencies")
    return [one for one in listed if isinstance(one, str)] if isinstance(listed, list) else []


def _version(tree: SourceTree) -> Choice:
    project, pipfile = tree.data("pyproject.toml"), tree.data("Pipfile")
    wanted = text_at(project, "project", "requires-python") or text_at(
        project, "tool", "poetry", "dependencies", "python"
    )
    return (
        versions.pinned(tree, (".python-version", "runtime.txt"), "python", r"3\.[0-9]{1,2}")
        or versions.fitting(text_at(pipfile, "requires", "python_version"), SERIES, tree.path("Pipfile"))
        or versions.fitting(wanted, SERIES, tree.path("pyproject.toml"))
        or Choice(SERIES[0])
    )


def _install(tree: SourceTree) -> tuple[Choice, Choice]:
    """Return the package manager and the install command."""
    project = tree.data("pyproject.toml")
    is_package = "build-system" in project or value_at(project, "project", "scripts") or tree.find("src/.*")
    of_project = ("", "pip install .")
    if mapping_at(project, "tool", "poetry"):
        of_project = ("poetry", "poetry install --only main --no-root")
    elif not is_package and (required := _required(tree)):
        of_project = ("", f"pip install -- {shlex.join(required)}")
    ways = {
        "requirements.txt": ("", "pip install -r requirements.txt"),
        "uv.lock": ("uv", "uv sync --frozen --no-dev"),
        "poetry.lock": ("poetry", "poetry install --only main --no-root"),
        "Pipfile.lock": ("pipenv", "pipenv sync"),
        "Pipfile": ("pipenv", "pipenv install --skip-lock"),
        "pyproject.toml": of_project,
    }
    manager, command = ways.get(file := tree.first(*ways), ("", ""))
    return Choice(manager, tree.path(file)), Choice(command, file and tree.path(file))


def _django(plan: BuildPlan, tree: SourceTree, *, has_server: bool) -> None:
    """Without a database server, each pod has a database file of its own, which is migrated when it starts."""
    migrate = "python manage.py migrate --noinput"
    plan.migration = Choice(migrate if has_server else "", tree.path("manage.py"))
    for file in tree.find(r"(\w+/){1,2}wsgi\.py")[:1]:
        plan.start_with(f"{'' if has_server else migrate + ' && '}gunicorn {_module(file)}", tree.path(file))


def _start(plan: BuildPlan, tree: SourceTree, *, is_asgi: bool) -> None:
    """Run a script that starts its own server on all addresses; else serve the first application object."""
    entries = tree.find(rf"(?!tests?/)(\w+/){{0,2}}({'|'.join(_ENTRIES)})\.py")
    script = tree.first("main.py", "app.py")
    for file in sorted(entries, key=lambda one: (one.count("/"), one != script)):
        text = tree.text(file)
        if match := _APP.search(text):
            main = _MAIN.split(text)[-1] if _MAIN.search(text) else ""
            if file == script and "0.0.0.0" in main and "PORT" in text:  # noqa: S104
                break
            target = f"{_module(file)}:{match[1]}"
            is_wsgi = match[2] == "Flask" or (match[2] == "create_app" and not is_asgi)
            plan.start_with(f"gunicorn {target}" if is_wsgi else _UVICORN.format(target), tree.path(file))
        elif re.search(r"(?m)^def create_app\(", text) and not script:
            module = _module(file)
            factory = _UVICORN.format(f"--factory {module}:create_app")
            plan.start_with(factory if is_asgi else f"gunicorn '{module}:create_app()'", tree.path(file))
    if script:
        plan.start_with(f"python {script}", tree.path(script))


def _module(file: str) -> str:
    return file.removesuffix(".py").removesuffix("/__init__").replace("/", ".")
