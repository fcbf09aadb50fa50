"""The plan of a source with a Dockerfile."""

from __future__ import annotations

import re
from itertools import pairwise
from posixpath import normpath

from services.builds.rules.planning.plan import BuildPlan, Pick
from services.builds.rules.planning.tree import BadSource, SourceTree

_NEWEST = re.compile(r"(?i)FROM (?:docker\.io/)?(?:library/)?(python|node|ruby)(?::[a-z-]{1,30})?(?: |$)")
_OWNER = re.compile(r"(?i)COPY .{0,99}--chown=(app|appuser|python|nonroot)[: ]")  # kaniko fails if there is none
_COPY = re.compile(r"(?i)(?:COPY|ADD)(?: +--(?:chown|chmod|link)\S*){0,3} +((?:[\w.][\w./-]{0,200} +){1,9})[^\s\\]")
_TEMPORARY = re.compile(r"/(tmp|run|var/(tmp|run|cache))(/|$)")


def fill(plan: BuildPlan, tree: SourceTree) -> None:
    """Add the port, and notes on lines that may fail."""
    if not tree.first(plan.dockerfile):
        raise BadSource(f"The folder has no file {plan.dockerfile}.")
    if exposed := re.search(r"(?im)^EXPOSE +([1-9][0-9]{0,4})\b", _last_stage(plan, tree)):
        plan.port = Pick(exposed[1], tree.path(plan.dockerfile))
    has_no_users = _has_no_users(tree.text(plan.dockerfile))
    for number, line in enumerate(tree.text(plan.dockerfile).split("\n"), 1):
        where, mounts = f"Line {number} of {tree.path(plan.dockerfile)}", re.findall(r"--mount=(\S+)", line)
        if (newest := _NEWEST.match(line)) and "lts" not in line and len(plan.notes) < 5:
            way = ", without slim or alpine: those have no compiler" if re.search("slim|alpine", newest[0]) else ""
            plan.notes.append(
                f"{where} uses the newest {newest[1]}, where older dependencies fail. Pin a version{way}."
            )
        if any("from=" in mount and "type=cache" not in mount for mount in mounts) and len(plan.notes) < 5:
            plan.notes.append(f"{where} mounts from another stage, which kaniko leaves out. Use COPY --from.")
        if has_no_users and (owner := _OWNER.match(line)) and len(plan.notes) < 5:
            plan.notes.append(
                f"{where} assigns files to the user {owner[1]}, which no line creates. Remove its --chown."
            )
    if plan.build:
        plan.leave_out(plan.build.file, "the build command", "RUN in the Dockerfile")
    plan.build, file = Pick(), tree.path(plan.dockerfile)
    for listed in re.findall(r"(?im)^VOLUME +(.{1,500})", _last_stage(plan, tree))[:5]:
        paths = re.findall(r"""(?<![^\s"'])/[^\s"',\]$]+(?![^\s"'])""", listed)
        plan.volumes |= {path: file for path in paths if not _TEMPORARY.match(path)}
    commands = re.findall(r"(?im)^RUN +(.+)", tree.text(plan.dockerfile).replace("\\\n", " "))
    plan.dockerfile_commands = Pick("\n".join(commands), file)


def _has_no_users(text: str) -> bool:
    """Return whether every stage is known to have only the system's users."""
    bases = re.findall(r"(?im)^FROM (\S+)", text)
    is_python = all(base.startswith(("python:", "ghcr.io/astral-sh/uv:")) for base in bases)
    return is_python and not re.search(r"useradd|adduser|/etc/passwd", text)


def has_command(plan: BuildPlan, tree: SourceTree) -> bool:
    """Return whether the Dockerfile has a command; an entrypoint alone may expect one."""
    return bool(re.search(r"(?im)^CMD ", _last_stage(plan, tree)))


def missing_file(plan: BuildPlan, tree: SourceTree) -> str:
    """Return a sentence on the first file that the last stage copies and the source lacks, else ""."""
    stage = _last_stage(plan, tree)
    if "<<" in stage or tree.at("").first(".gitmodules"):  # a here-document may have such lines; a submodule, files
        return ""
    first = tree.text(plan.dockerfile).count("\n") - stage.count("\n") + 1
    lines = [(number, line.rstrip()) for number, line in enumerate(stage.split("\n"), first) if _is_code(line)]
    copies = ((number, _COPY.match(line)) for (_, last), (number, line) in pairwise(lines) if last[-1] not in "\\`")
    paths = [(number, normpath(path)) for number, match in copies if match for path in match[1].split()]
    for number, path in paths[:20]:
        parts = path.split("/")
        links = ("/".join(parts[:size]) for size in range(1, len(parts) + 1))
        if parts[0] not in (".", "..") and not tree.first(*links) and not tree.find(f"{re.escape(path)}/.+"):
            return f"Line {number} of {tree.path(plan.dockerfile)} copies {path}, which is not in the source."
    return ""


def _is_code(line: str) -> bool:
    return line.lstrip()[:1] not in ("", "#")


def _last_stage(plan: BuildPlan, tree: SourceTree) -> str:
    return re.split(r"(?im)^FROM ", tree.text(plan.dockerfile))[-1]
