"""Compares a finished plan with what its source asks for. The checks that depend on a service are in gaps.py."""

from __future__ import annotations

from contextlib import suppress

from services.builds.rules.planning import node, programs, python, required, ruby, versions
from services.builds.rules.planning.plan import BuildPlan
from services.builds.rules.planning.tree import BadSource, SourceTree

_LIBRARIES = {"python": python.dependencies, "node": node.libraries, "ruby": ruby.dependencies}
# By a file that only other builders read: what takes its place.
_OF_OTHER_BUILDERS = {
    **dict.fromkeys(("railpack.json", "nixpacks.toml"), "Set its commands (--install, --build, --command)"),
    **dict.fromkeys(("Staticfile", "static.json", "Caddyfile"), "The plan includes its own server"),
}


def add(plan: BuildPlan, tree: SourceTree) -> None:
    """Add notes and required variables, and the scripts and packages by which commands are checked."""
    versions.compare(plan, tree)
    required.add_variables(plan, tree)
    plan.scripts = {file: tree.text(file) for file in tree.find(r"(\w+/)?[a-z_-]*(build|start)\.sh")[:10]}
    try:
        versions.leave_out_tools(plan, tree)
    except BadSource as error:
        plan.notes.append(str(error))
    for check in (_add_libraries, _add_package_json):
        with suppress(BadSource):  # a builder that needs the broken file has refused it already
            check(plan, tree)
    if plan.builder.value == "python":
        plan.notes += python.notes_on_pins(plan, tree)
    for name in filter(tree.first, _OF_OTHER_BUILDERS) if plan.builder.value != "dockerfile" else ():
        plan.notes.append(
            f"{tree.path(name)} is not read. {_OF_OTHER_BUILDERS[name]}; for anything else, add a Dockerfile."
        )


def _add_libraries(plan: BuildPlan, tree: SourceTree) -> None:
    if read := _LIBRARIES.get(plan.builder.value):
        libraries = read(tree)
        plan.packages |= libraries.keys()
        plan.notes += programs.notes_on_libraries(plan.builder.value, libraries)


def _add_package_json(plan: BuildPlan, tree: SourceTree) -> None:
    plan.scripts |= node.scripts(tree)
    if plan.builder.value in ("node", "site"):
        plan.packages |= {*node.dependencies(tree), *node.dependencies(tree.at(plan.folder))}
    elif plan.builder.value in _LIBRARIES and not plan.assets and node.libraries(tree):
        plan.notes.append(
            f"The dependencies of {tree.path(node.FILE)} are not installed, and the image has no Node.js. "
            "Add a script build for assets, or a Dockerfile if the app runs Node.js."
        )
