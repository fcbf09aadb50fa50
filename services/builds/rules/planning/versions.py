"""Chooses the version of a language from version files and from ranges, as npm, pip and Poetry write them."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping, Sequence

from anywhere.kubernetes.objects import mapping_at, text_at
from services.builds.rules.planning.declarations import leave_out_others
from services.builds.rules.planning.plan import SETTINGS, BuildPlan, Pick
from services.builds.rules.planning.tree import SourceTree

_COMPARISON = re.compile(r"(>=|<=|~=|!=|[<>^~]|=*) {0,3}v?([0-9]{1,3}(?:\.[0-9]{1,3}){0,2})")
_PATCH = re.compile(r"[0-9]+\.[0-9]+\.[0-9]+")
_MISE = ("mise.toml", ".mise.toml")
# By builder: the name of the language, its names in .tool-versions and mise.toml, and its own version files.
_NODE = ("Node.js", "nodejs|node", (".nvmrc", ".node-version"))
_LANGUAGES = {
    "python": ("Python", "python", (".python-version", "runtime.txt")), "node": _NODE, "site": _NODE,
    "ruby": ("Ruby", "ruby", (".ruby-version",)), "go": ("Go", "golang|go", ()), "java": ("Java", "java", ()),
}  # fmt: skip
_ANY = ("*", "x", "lts", "lts/*", "system")
_LTS_NAMES = {"lts/krypton": "24", "lts/jod": "22", "lts/iron": "20", "lts/hydrogen": "18", "lts/gallium": "16"}


def pinned(tree: SourceTree, files: Sequence[str], tool: str, version: str) -> Pick:
    """Return the version that matches the pattern `version` in the first of these files, else that of the `tool`."""
    starts = dict.fromkeys(files, "(?:v|python-|ruby-)?") | ({".tool-versions": f"{tool} +"} if tool else {})
    return next(_matches(tree, starts, rf"({version})\b"), Pick())


def of_mise(tree: SourceTree, tool: str, version: str) -> Pick:
    """Return the version of a tool that matches the pattern `version`, in the files that mise reads."""
    return next(_matches(tree, _tool_lines(tool), rf"({version})\b"), Pick())


def within(version: Pick, *ranges: str) -> Pick:
    """Return the version unless one of the project's own ranges excludes it, since installers enforce those."""
    binding = [wanted for wanted in ranges if _COMPARISON.search(wanted[:200].split("||")[0])]
    return version if version and all(fitting(wanted, [version.value], "") for wanted in binding) else Pick()


def _matches(tree: SourceTree, starts: Mapping[str, str], version: str) -> Iterator[Pick]:
    """Yield the version of each file that has a line with its start. Of mise's files, only the tools count."""
    for file, start in starts.items():
        text = tree.text(file).partition("[tools]")[2].partition("\n[")[0] if file in _MISE else tree.text(file)
        if match := re.search(rf"(?m)^ {{0,9}}{start}{version}", text):
            yield Pick(match[1], tree.path(file))


def _tool_lines(tool: str) -> dict[str, str]:
    """Return, by the file of a version manager, the pattern of what stands before a tool's version."""
    in_toml = rf"""(?:{tool}) ?= ?(?:\[|\{{ ?version ?= ?)?["']"""
    return {".tool-versions": f"(?:{tool}) +", **dict.fromkeys(_MISE, in_toml)}


def declared(plan: BuildPlan, offered: Sequence[str]) -> Pick:
    """Return the series that a hosting platform's file asks for; there, it wins over the version files."""
    return next(filter(None, (fitting(asked.value, offered, asked.file) for asked in plan.asked_versions)), Pick())


def compare(plan: BuildPlan, tree: SourceTree) -> None:
    """Add a note on each file that asks for another version than the plan has, unless a person has chosen that."""
    if plan.builder.value not in _LANGUAGES or plan.version.file == SETTINGS:
        return
    language, taken = _LANGUAGES[plan.builder.value][0], plan.version.value
    for asked in dict.fromkeys((*plan.asked_versions, *_in_version_files(plan.builder.value, tree))):
        wanted = _LTS_NAMES.get(asked.value.lower(), asked.value.strip()[:60])
        if not wanted or wanted in _ANY or (language == "Python" and wanted.startswith("2.")):  # that has its own note
            continue
        is_named = re.search(r"[a-uwyz]", wanted)  # such as latest, pypy3.10 or 3.13t
        is_other_patch = _PATCH.fullmatch(wanted) and wanted != taken
        if is_named or not fitting(wanted, [taken], ""):
            plan.notes.append(
                f"{asked.file} asks for {language} {wanted}, and the plan uses {taken}. Name one version by its"
                " number, there or as the language version (--language-version)."
            )
        elif is_other_patch and _is_enforced(plan, tree, asked):
            plan.notes.append(
                f"{asked.file} asks for {language} {wanted}, and Yarn refuses any other patch level. "
                f"Write {taken}.x in its engines, or take that one (--language-version {wanted})."
            )
        elif is_other_patch:
            plan.leave_out(asked.file, f"the patch level of {language} {wanted}", f"--language-version {wanted}")


def _is_enforced(plan: BuildPlan, tree: SourceTree, asked: Pick) -> bool:
    """Return whether this is the version of `engines`, which only Yarn 1 enforces."""
    if not (plan.manager.value.startswith("yarn@") and asked.file == tree.path("package.json")):
        return False
    return asked.value == text_at(tree.data("package.json"), "engines", "node")


def leave_out_tools(plan: BuildPlan, tree: SourceTree) -> None:
    """List what the files of version managers have besides the language. Raise BadSource for a broken one."""
    if plan.builder.value not in _LANGUAGES:
        return
    own, mise = _LANGUAGES[plan.builder.value][1].split("|"), tree.first(*_MISE)
    own += _NODE[1].split("|") if plan.assets else []
    for tool in re.findall(r"(?m)^([\w-]{1,40}) ", tree.text(".tool-versions")):
        if tool not in own:
            plan.leave_out(tree.path(".tool-versions"), tool)
    leave_out_others(plan, tree.path(mise), mapping_at(tree.data(mise), "tools"), own, {}, "tools.")
    leave_out_others(plan, tree.path(mise), tree.data(mise), ("tools",), {"env": "--env"})


def _in_version_files(builder: str, tree: SourceTree) -> Iterator[Pick]:
    _, tool, files = _LANGUAGES[builder]
    starts = dict.fromkeys(files, "(?:v|python-|ruby-)?") | _tool_lines(tool)
    for asked in _matches(tree, starts, r"([\w*][\w./*+-]{0,59})"):
        of_java = re.search("[0-9]+", asked.value) if builder == "java" else None  # its vendor comes first
        yield Pick(of_java[0] if of_java else re.sub(r"-?p[0-9]+$", "", asked.value), asked.file)


def fitting(wanted: str, offered: Sequence[str], file: str) -> Pick:
    """Return the first offered series, such as 22 or 3.12, that has a version in the range."""
    ranges = re.sub(r"(\S+) +- +", r">=\1 <=", wanted[:200]).split("||")
    for series in offered if _COMPARISON.search(ranges[0]) else ():
        numbers = tuple(map(int, series.split(".")))
        if any(all(_allows(sign, given, numbers) for sign, given in _COMPARISON.findall(text)) for text in ranges):
            return Pick(series, file)
    return Pick()


def _allows(operator: str, text: str, series: tuple[int, ...]) -> bool:
    given = tuple(map(int, text.split(".")))
    size = min(len(given), len(series))
    own, other = series[:size], given[:size]
    if operator == "<":
        return own < other or (own == other and any(given[size:]))
    if operator == ">":
        return own > other or (own == other and len(given) > size)
    if operator == "!=":
        return own != other or len(given) > size
    if operator in ("^", "~="):
        fixed = 1 if operator == "^" else len(given) - 1
        return own >= other and own[:fixed] == other[:fixed]
    return {">=": own >= other, "<=": own <= other}.get(operator, own == other)
