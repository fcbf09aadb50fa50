"""The plan of a Node.js source: a server, or a site that is built and then served as files."""

from __future__ import annotations

import re
import shlex
from fnmatch import fnmatchcase
from posixpath import normpath

from anywhere.kubernetes.objects import mapping_at, text_at, value_at
from services.builds.rules.planning import versions
from services.builds.rules.planning.plan import BuildPlan, Pick
from services.builds.rules.planning.tree import SourceTree

SERIES = ("24", "22", "20", "18", "16", "14", "26", "25", "23", "21", "19")  # the default first
FILE = "package.json"
_LOCKS = {
    "package-lock.json": "npm", "npm-shrinkwrap.json": "npm", "pnpm-lock.yaml": "pnpm@10", "yarn.lock": "yarn@1",
    "bun.lock": "bun@1", "bun.lockb": "bun@1",
}  # fmt: skip
_BERRY = "@yarnpkg/cli-dist"  # Yarn 2 and later
_PNPM_SERIES = ("10", "11", "9", "8", "7")
_PNPM_OF_LOCKS = {"5.4": ("7",), "6.0": ("8", "9"), "6.1": ("8", "9")}  # pnpm 10 refuses these formats
_DEVELOPMENT = re.compile(
    r"react-scripts|ng serve|vite(?! preview)|astro dev|vue-cli-service|webpack|parcel|gatsby|docusaurus"
)
_SITE_FILES = r"((public|src)/)?index\.html|(astro|docusaurus)\.config\.\w+|gatsby-config\.\w+"
# By a dependency: what its build leaves to be started.
_SERVERS = {
    "nuxt": "node .output/server/index.mjs",
    "@sveltejs/adapter-node": "node build",
    "@astrojs/node": "node dist/server/entry.mjs",
    "next": "next start",
}


def fill(plan: BuildPlan, tree: SourceTree) -> None:
    """Add the version, the commands and the needs. A member of a workspace is installed from its top."""
    top = tree.at("")
    if tree.folder and not tree.first(*_LOCKS) and _is_member(top, tree.folder):
        plan.folder, plan.workdir = "", tree.folder
    add_commands(plan, tree)
    plan.add_needs(dependencies(tree))
    for file in tree.find(r"([^/]+/)?schema\.prisma|src/prisma/schema\.prisma"):
        if re.search(r'provider *= *"postgres', tree.text(file)):
            plan.needs.setdefault("database", Pick("postgresql", tree.path(file)))
            if tree.find(r"([^/]+/|src/prisma/)?migrations/migration_lock\.toml"):
                option = f" --schema {file}" if file.startswith("src/prisma/") else ""
                plan.migration = Pick(f"prisma migrate deploy{option}", tree.path(file))
    if plan.builder.value == "node":
        _start(plan, tree)


def add_commands(plan: BuildPlan, tree: SourceTree) -> None:
    """Add the version, the package manager, and the commands that install and build."""
    top = tree.at("") if plan.workdir else tree
    engines = [text_at(place.data(FILE), "engines", "node") for place in (tree, top)]
    declared = versions.within(versions.declared(plan, SERIES), *engines)
    plan.version = declared or _version(tree, engines) or _version(top, engines) or Pick(SERIES[0])
    for keys in (("engines", "node"), ("volta", "node")):
        plan.asked_versions.append(Pick(text_at(tree.data(FILE), *keys), tree.path(FILE)))
    plan.manager, lock = _manager(top), top.first(*_LOCKS)
    tool = "yarn" if plan.manager.value.startswith(_BERRY) else plan.manager.value.partition("@")[0] or "npm"
    is_locked = any(top.first(name) for name, manager in _LOCKS.items() if manager.startswith(tool))
    _compare_manager(plan, top, tool)
    command = f"{tool} install"
    if tool == "npm":
        command = f"npm {'ci' if is_locked else 'install'} --include=dev --prefer-offline"
    elif is_locked:
        command += " --immutable" if plan.manager.value.startswith(_BERRY) else " --frozen-lockfile"
    plan.install = Pick(command, top.path(lock or FILE))
    if script := build_script(tree):
        command, name = f"{tool} run {script}", text_at(tree.data(FILE), "name")
        if plan.workdir and top.first("turbo.json"):
            command = f"turbo run {script} --filter={shlex.quote(name)}"
        elif plan.workdir and tool == "pnpm":
            command = f"pnpm --filter {shlex.quote(name + '...')} run {script}"
        plan.build = Pick(command, tree.path(FILE))


def build_script(tree: SourceTree) -> str:
    """Return the name of the script that builds, else ""."""
    return next((name for name in ("heroku-postbuild", "build") if _script(tree, name)), "")


def dependencies(tree: SourceTree) -> dict[str, str]:
    """Return the name of each dependency, with the file that names it."""
    package = tree.data(FILE)
    return dict.fromkeys(
        (*mapping_at(package, "dependencies"), *mapping_at(package, "devDependencies")), tree.path(FILE)
    )


def is_site(tree: SourceTree) -> bool:
    """Return whether the result is files alone, with nothing to start but a development server."""
    found, start = dependencies(tree), _script(tree, "start")
    if "next" in found:
        return any(
            re.search(r"(?m)^[^/\n]{0,99}output: *.export", tree.text(file)) for file in tree.find(r"next\.config\.\w+")
        )
    if tree.first("server.js") or found.keys() & _SERVERS.keys() or re.search(r"\b(node|nodemon|tsx) ", start):
        return False
    has_pages = tree.find(_SITE_FILES) or "@sveltejs/adapter-static" in found
    return bool(has_pages and (not start or _DEVELOPMENT.search(start) or "vite" in start))


def _is_member(top: SourceTree, folder: str) -> bool:
    declared = value_at(top.data("pnpm-workspace.yaml"), "packages") or top.data(FILE).get("workspaces")
    patterns = value_at(declared, "packages") or declared
    names = [normpath(one) for one in patterns[:100] if isinstance(one, str)] if isinstance(patterns, list) else []
    return any(fnmatchcase(folder, name[:200]) for name in names)


def _script(tree: SourceTree, name: str) -> str:
    return text_at(tree.data(FILE), "scripts", name)


def _version(tree: SourceTree, engines: list[str]) -> Pick:
    wanted = text_at(tree.data(FILE), "engines", "node")
    pinned = versions.pinned(tree, (".nvmrc", ".node-version"), "nodejs", "[0-9]{2}")
    of_mise = versions.within(versions.of_mise(tree, "nodejs|node", "[0-9]{2}"), *engines)
    return pinned or of_mise or versions.fitting(wanted, SERIES, tree.path(FILE))


def _manager(tree: SourceTree) -> Pick:
    """Return the package of npm's registry that is the package manager; no value for npm itself."""
    named = re.match(r"(pnpm|yarn|bun)@([0-9]{1,3})\.[0-9.]{1,12}", text_at(tree.data(FILE), "packageManager"))
    if named:
        is_berry = named[1] == "yarn" and named[2] != "1"
        return Pick(named[0].replace("yarn", _BERRY) if is_berry else named[0], tree.path(FILE))
    lock = tree.first(*_LOCKS)
    if lock in ("", "pnpm-lock.yaml") and (pnpm := _pnpm(tree)):
        return pnpm
    if not lock and (text_at(tree.data(FILE), "engines", "bun") or _script(tree, "start").startswith("bun ")):
        return Pick(_LOCKS["bun.lock"], tree.path(FILE))
    manager = f"{_BERRY}@4" if lock == "yarn.lock" and tree.first(".yarnrc.yml") else _LOCKS.get(lock, "npm")
    return Pick() if manager == "npm" else Pick(manager, tree.path(lock))


def _pnpm(tree: SourceTree) -> Pick:
    """Return the pnpm that `engines` names, since pnpm refuses to be another; else the one of an older lock file."""
    wanted = text_at(tree.data(FILE), "engines", "pnpm")
    if re.fullmatch(r"[~^]?[0-9]{1,2}(\.([0-9]{1,3}|x)){0,2}", wanted):
        return Pick(f"pnpm@{wanted}", tree.path(FILE))
    written = re.match(r"lockfileVersion: '?([0-9.]{3})", tree.text("pnpm-lock.yaml"))
    if written and written[1] in _PNPM_OF_LOCKS:
        readers = _PNPM_OF_LOCKS[written[1]]
        return Pick(f"pnpm@{versions.fitting(wanted, readers, '').value or readers[0]}", tree.path("pnpm-lock.yaml"))
    series = versions.fitting(wanted, _PNPM_SERIES, tree.path(FILE)) if tree.first("pnpm-lock.yaml") else Pick()
    return Pick(f"pnpm@{series.value}", series.file) if series else Pick()


def _compare_manager(plan: BuildPlan, tree: SourceTree, tool: str) -> None:
    """Say so if package.json asks for another version of the package manager than the plan has."""
    package, file = tree.data(FILE), tree.path(FILE)
    wanted, major = text_at(package, "engines", tool)[:60], re.search(r"@[~^]?([0-9]+)", plan.manager.value)
    if tool == "npm":
        if asked := text_at(package, "packageManager").partition("+")[0] or (wanted and f"npm {wanted}"):
            plan.leave_out(file, f"{asked}, since npm comes with Node.js")
    elif major and re.search("[0-9]", wanted) and not versions.fitting(wanted, [major[1]], file):
        plan.notes.append(
            f"{file} asks for {tool} {wanted}, and the plan uses {tool} {major[1]}. Name one in its packageManager."
        )


def scripts(tree: SourceTree) -> dict[str, str]:
    """Return the scripts of package.json by their names."""
    return {name: text for name, text in mapping_at(tree.data(FILE), "scripts").items() if isinstance(text, str)}


def libraries(tree: SourceTree) -> dict[str, str]:
    """Return the name of each dependency that is not only for development, with the file that names it."""
    return dict.fromkeys(mapping_at(tree.data(FILE), "dependencies"), tree.path(FILE))


def _start(plan: BuildPlan, tree: SourceTree) -> None:
    run = "yarn" if plan.manager.value.startswith(_BERRY) else "npm"  # only Yarn finds what it has installed
    found, file = dependencies(tree), tree.path(FILE)
    if _script(tree, "start") == "nest start" and _script(tree, "start:prod"):
        plan.start_with(f"{run} run start:prod", file)
    if _script(tree, "start") and not re.search(r"\b(next|nuxt|astro|vite) dev", _script(tree, "start")):
        plan.start_with(f"{run} start", file)
    for name in filter(found.__contains__, _SERVERS):
        plan.start_with(_SERVERS[name], file)
    main = text_at(tree.data(FILE), "main").removeprefix("./")
    if entry := tree.first("server.js", main or "index.js", "index.js", "app.js", "main.js"):
        plan.start_with(f"node {shlex.quote(entry)}", tree.path(entry))
