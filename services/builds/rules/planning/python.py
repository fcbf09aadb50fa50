"""The plan of a Python source."""

from __future__ import annotations

import re
import shlex
from collections.abc import Collection, Iterable, Iterator
from dataclasses import replace
from posixpath import dirname, join, normpath

from anywhere.kubernetes.objects import mapping_at, text_at, value_at
from services.builds.rules.planning import versions, wheels
from services.builds.rules.planning.plan import BuildPlan, Pick, WantedVariable
from services.builds.rules.planning.tree import SourceTree

SERIES = ("3.13", "3.14", "3.15", "3.12", "3.11", "3.10", "3.9", "3.8")  # the default first
REQUIREMENTS = tuple(f"requirements{name}.txt" for name in ("", "/production", "/prod", "/base"))
_OTHER_DRIVER = re.compile(r"mysql|mariadb|mssql|oracle")
# By these, settings allow the app's host. Any is safe while only requests for that host are routed to it.
_OF_PLATFORMS = {
    "ALLOWED_HOSTS": "*",
    "DJANGO_ALLOWED_HOSTS": "*",
    "DYNO": "web.1",
    "RENDER_EXTERNAL_HOSTNAME": "${ANYWHERE_APP_HOST}",
    "RAILWAY_PUBLIC_DOMAIN": "${ANYWHERE_APP_HOST}",
}
_ENTRIES = ("main", "app", "server", "api", "application", "run", "wsgi", "asgi", "__init__")
_APP = re.compile(
    r"(?m)^(\w+) *(?::[\w. ]{1,40})?= *(?:\w+\.)?(Flask|FastAPI|Starlette|Litestar|Quart|FastHTML|create_app)\("
)
_OWN_SERVER = re.compile(r"\b(run|serve)\(.{0,200}0\.0\.0\.0|run_app\(")
_SQLITE_FOLDER = re.compile(
    r"""BASE_DIR(?:, ?| ?/ ?)["'](\w{1,40})(?:["'](?:, ?| ?/ ?)["']|/)[\w.-]{1,40}\.sqlite3?["']"""
)
_UVICORN = "uvicorn {} --host 0.0.0.0 --port $PORT"


def fill(plan: BuildPlan, tree: SourceTree) -> None:
    """Add the version, the commands and the needs."""
    found = dependencies(tree)
    plan.add_needs(found)
    plan.version = _version(plan, tree)
    plan.asked_versions += _ranges(tree)
    if plan.version.value.startswith("2."):
        plan.notes.append(f"{plan.version.file} asks for Python 2, which needs a Dockerfile. This plan uses Python 3.")
        plan.version = Pick(SERIES[0])
    plan.manager, plan.install = _install(tree)
    if tree.first("pdm.lock") and plan.install.file.endswith("pyproject.toml"):
        plan.notes.append(
            f"{tree.path('pdm.lock')} is not used, so the newest versions are installed. "
            "Commit the result of `pdm export -o requirements.txt`."
        )
    if tree.first("manage.py"):
        _django(plan, tree, has_other_server=any(map(_OTHER_DRIVER.search, found)))
    elif "streamlit" in found and not found.keys() & {"fastapi", "flask"}:
        scripts = [tree.first("streamlit_app.py", "Home.py", "app.py", "main.py"), *tree.find(r"[\w-]+\.py")]
        if script := next(filter(None, scripts), ""):
            plan.start_with(f"streamlit run {script} --server.port $PORT --server.headless true", found["streamlit"])
    else:
        _start(plan, tree, found)
    if "flask-migrate" in found and tree.first("migrations/env.py"):
        plan.migration = Pick("flask db upgrade", tree.path("migrations/env.py"))
    elif "alembic" in found and tree.first("alembic.ini"):
        plan.migration = Pick("alembic upgrade head", tree.path("alembic.ini"))
    start = plan.processes.get("web", Pick()).value
    commands = (plan.install.value, *_unlisted(start, found), _sqlite_folder(plan, tree))
    plan.install = replace(plan.install, value=" && ".join(filter(None, commands)))


def _unlisted(start: str, found: Collection[str]) -> Iterator[str]:
    """Yield the commands that install the server and the database driver, where the source does not list them."""
    for server in ("gunicorn", "uvicorn"):
        if server not in found and re.search(rf"(^|&& |; |python -m ){server} ", start):
            yield f"pip install {server}"
    if "dj-database-url" in found and not any("psycopg" in name or _OTHER_DRIVER.search(name) for name in found):
        yield "(python -c 'import psycopg2' 2>/dev/null || pip install psycopg)"  # a dependency may have brought it


def _sqlite_folder(plan: BuildPlan, tree: SourceTree) -> str:
    """Return the command that makes the folder of Django's SQLite file, which git does not keep while it is empty."""
    for file in tree.find(r"(\w+/){1,2}settings(/base|/common)?\.py")[:2]:
        if (kept := _SQLITE_FOLDER.search(tree.text(file))) and not tree.find(rf"(\w+/)?{kept[1]}(/.+)?"):
            plan.notes.append(
                f"{tree.path(file)} keeps a SQLite file in the folder {kept[1]}, which persists only on a volume"
                f" (--volume /app/src/{kept[1]})."
            )
            return f"mkdir -p {kept[1]}"
    return ""


def dependencies(tree: SourceTree) -> dict[str, str]:
    """Return the normalized name of each dependency, with the file that names it."""
    project = tree.data("pyproject.toml")
    lists: dict[str, Iterable[str]] = {
        name: set(tree.text(name).splitlines()) for name in reversed(_requirements_files(tree))
    }
    lists["pyproject.toml"] = [*_required(tree), *mapping_at(project, "tool", "poetry", "dependencies")]
    lists["Pipfile"] = mapping_at(tree.data("Pipfile"), "packages")
    names = ((re.match(r"[\w.-]*", line.strip()), file) for file, lines in lists.items() for line in lines)
    return {re.sub(r"[_.]", "-", match[0].lower()): tree.path(file) for match, file in names if match}


def _requirements_files(tree: SourceTree) -> list[str]:
    """Return the file that is installed, and those that it includes."""
    files = [name for name in [tree.first(*REQUIREMENTS)] if name]
    for name in files:
        for included in re.findall(r"(?m)^(?:-r|--requirement)[ =]*(\S+)", tree.text(name))[:10]:
            if (path := normpath(join(dirname(name), included))) not in files and len(files) < 10:
                files.append(path)
    return files


def _required(tree: SourceTree) -> list[str]:
    listed = value_at(tree.data("pyproject.toml"), "project", "dependencies")
    return [one for one in listed if isinstance(one, str)] if isinstance(listed, list) else []


def _ranges(tree: SourceTree) -> list[Pick]:
    project, pipfile = tree.data("pyproject.toml"), tree.data("Pipfile")
    wanted = text_at(project, "project", "requires-python") or text_at(
        project, "tool", "poetry", "dependencies", "python"
    )
    return [
        Pick(text_at(pipfile, "requires", "python_version"), tree.path("Pipfile")),
        Pick(wanted, tree.path("pyproject.toml")),
    ]


def _version(plan: BuildPlan, tree: SourceTree) -> Pick:
    series, ranges = r"[23]\.[0-9]{1,2}", _ranges(tree)
    enforced = [wanted.value for wanted in ranges]
    choices = (
        versions.within(versions.declared(plan, SERIES), *enforced),
        versions.pinned(tree, (".python-version", "runtime.txt"), "python", series),
        versions.within(versions.of_mise(tree, "python", series), *enforced),
        *(versions.fitting(wanted.value, SERIES, wanted.file) for wanted in ranges),
    )
    return next(filter(None, choices), Pick(SERIES[0]))


def notes_on_pins(plan: BuildPlan, tree: SourceTree) -> Iterator[str]:
    """Yield notes on pinned packages that are older than the plan's Python."""
    files = _requirements_files(tree) or ["pyproject.toml"]
    return wheels.notes(plan.version.value, {tree.path(name): tree.text(name) for name in files})


def _install(tree: SourceTree) -> tuple[Pick, Pick]:
    """Return the package manager and the install command."""
    project = tree.data("pyproject.toml")
    has_own = (
        tree.find("src/.*") or value_at(project, "tool", "poetry", "scripts") or value_at(project, "project", "scripts")
    )
    of_project = ("", "pip install .")
    poetry = ("poetry", f"poetry install --only main{'' if has_own else ' --no-root'}")
    if mapping_at(project, "tool", "poetry"):
        of_project = poetry
    elif not (has_own or "build-system" in project) and (required := _required(tree)):
        of_project = ("", f"pip install -- {shlex.join(required)}")
    ways = {
        "requirements.txt": ("", "pip install -r requirements.txt"),
        "uv.lock": ("uv", "uv sync --frozen --no-dev"),
        "poetry.lock": poetry,
        "Pipfile.lock": ("pipenv", "pipenv sync"),
        "Pipfile": ("pipenv", "pipenv install --skip-lock"),
        "pyproject.toml": of_project,
        **{name: ("", f"pip install -r {name}") for name in REQUIREMENTS[1:]},
    }
    manager, command = ways.get(file := tree.first(*ways), ("", ""))
    return Pick(manager, tree.path(file)), Pick(command, file and tree.path(file))


def _django(plan: BuildPlan, tree: SourceTree, *, has_other_server: bool) -> None:
    """Without a database server, each pod has a database file of its own, which is migrated when it starts."""
    migrate = "python manage.py migrate --noinput"
    plan.migration = Pick(migrate, tree.path("manage.py"))
    for file in tree.find(r"(\w+/){1,2}settings\.py")[:1]:
        for name in (name for name in _OF_PLATFORMS if re.search(f"[\"']{name}[\"']", tree.text(file))):
            plan.variables.setdefault(name, WantedVariable(tree.path(file), _OF_PLATFORMS[name]))
    before = "" if has_other_server else f'[ -n "$DATABASE_URL" ] || {migrate}; '
    for file in tree.find(r"(\w+/){1,2}wsgi\.py")[:1]:
        plan.start_with(
            f"{before}gunicorn {_module(file)}{' --pythonpath src' if file.startswith('src/') else ''}", tree.path(file)
        )


def allowed_hosts(tree: SourceTree) -> Pick:
    """Return the hosts that Django answers, if its settings have them as one fixed list."""
    for file in tree.find(r"(\w+/){1,2}settings\.py")[:1]:
        text = re.sub(r"#.*", "", tree.text(file))
        listed = re.search(r"""(?m)^ALLOWED_HOSTS = \[((?:\s{0,20}["'][\w.:-]{1,99}["'],?){0,30})\s{0,20}\]$""", text)
        if listed and text.count("ALLOWED_HOSTS") == 1 and not re.search(r"import \*|locals\(\)|exec\(", text):
            line = text.count("\n", 0, listed.start()) + 1
            return Pick(
                " ".join(re.findall(r"[\w.:-]+", listed[1])) or "localhost", f"Line {line} of {tree.path(file)}"
            )
    return Pick()


def _start(plan: BuildPlan, tree: SourceTree, found: Collection[str]) -> None:
    """Run a script that starts its own server on all addresses; else serve the first application object."""
    script = tree.first("main.py", "app.py")
    if _OWN_SERVER.search(tree.text(script)):
        plan.start_with(f"python {script}", tree.path(script))
    entries = tree.find(rf"(?!tests?/)(\w+/){{0,2}}({'|'.join(_ENTRIES)})\.py")
    for file in sorted(entries, key=lambda one: (one.count("/"), one != script)):
        text, module = tree.text(file), _module(file)
        name, maker = match.groups() if (match := _APP.search(text)) else ("", "")
        is_factory = not match and re.search(r"(?m)^def create_app\(", text)
        if maker == "Flask" or ((maker == "create_app" or is_factory) and "flask" in found):
            target = f"{module}:{name}" if name else f"'{module}:create_app()'"
            plan.start_with(
                f"gunicorn {target}{' --pythonpath src' if file.startswith('src/') else ''}", tree.path(file)
            )
        elif maker not in ("", "create_app") or ((maker or is_factory) and "fastapi" in found):
            target = f"{module}:{name}" if name else f"--factory {module}:create_app"
            command = _UVICORN.format(target + (" --app-dir src" if file.startswith("src/") else ""))
            # That option takes the working folder off the path, and `python -m` puts it back.
            plan.start_with(f"python -m {command}" if module.startswith("src.") else command, tree.path(file))
    if script:
        plan.start_with(f"python {script}", tree.path(script))


def _module(file: str) -> str:
    """Return the name of a module; src/ holds packages, unless it is one with the application at its top."""
    inside = file.removeprefix("src/") if file.count("/") > 1 else file
    return inside.removesuffix(".py").removesuffix("/__init__").replace("/", ".")
