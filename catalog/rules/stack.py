"""Stacks: parse a stack file, validate it on its own and against its packages, and order its members."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any

from catalog.rules import documents, validation
from catalog.rules.faults import ArchiveRefused
from catalog.rules.schema import properties
from catalog.rules.values import find, keys_of, put
from catalog.rules.versions import is_version

Member = Mapping[str, Any]
_MISSING = object()


@dataclass(frozen=True)
class PackageFacts:
    """What a stack needs to know about a package: its plans, whether it publishes a binding Secret, and its values."""

    plans: tuple[str, ...]
    publishes_binding: bool
    values: Mapping[str, Any] = field(default_factory=dict)
    schema: Mapping[str, Any] = field(default_factory=dict)


class PackagesMissing(ValueError):
    """The stack is valid, but one of its packages is not published on this portal."""


def read(data: bytes, name: str, schema: Mapping[str, Any]) -> dict[str, Any]:
    """Parse a stack file and validate its structure, names and member order; raise ArchiveRefused."""
    document = documents.load(data, name)
    if not isinstance(document, Mapping):
        raise _refused(f"{name} is not a map.")
    found = validation.problems(schema, document)
    if found:
        raise _refused(f"{name}: {validation.described(found)}")
    if not is_version(document["version"]):
        raise _refused(f"{name}: version: This has to be a semantic version such as 1.2.0.")
    if document["name"] != name.rsplit("/", 1)[-1].removesuffix(".yaml"):
        raise _refused(f"The stack is called {document['name']} but its file is called {name}.")
    _check_unique_names("plans", document["plans"])
    _check_unique_names("members", document["members"])
    install_order(document["members"])
    return dict(document)


def _refused(detail: str) -> ArchiveRefused:
    return ArchiveRefused("stack.invalid", detail)


def _check_unique_names(what: str, entries: Sequence[Mapping[str, Any]]) -> None:
    twice = sorted(name for name, count in Counter(entry["name"] for entry in entries).items() if count > 1)
    if twice:
        raise _refused(f"Two {what} are called {twice[0]}. Rename one of them.")


def bound_members(member: Member) -> list[str]:
    """Return the distinct names of the members that `member` is bound to."""
    return list(dict.fromkeys(binding["member"] for binding in member.get("bindings") or []))


def install_order(members: Sequence[Member]) -> list[Member]:
    """Return the members so that each comes after those it is bound to, else in the order of the file.

    Raises ArchiveRefused for a member bound to itself or to an unknown member, and for a cycle.
    """
    known = {member["name"]: member for member in members}
    for member in members:
        for other in bound_members(member):
            if other == member["name"]:
                raise _refused(f"{other} is bound to itself. Remove that binding.")
            if other not in known:
                offered = ", ".join(known)
                raise _refused(f"{member['name']} is bound to {other}, which is not a member. The members: {offered}.")
    done: list[Member] = []
    left = list(members)
    while left:
        names = {member["name"] for member in done}
        following = next((member for member in left if set(bound_members(member)) <= names), None)
        if following is None:
            raise _refused(f"The bindings form a cycle: {' → '.join(_cycle(left))}. Remove one of them.")
        done.append(following)
        left.remove(following)
    return done


def _cycle(members: Sequence[Member]) -> list[str]:
    """Return the member names along a cycle; each of `members` must be bound to another one of them."""
    known = {member["name"]: member for member in members}
    path = [members[0]["name"]]
    while True:
        following = next(name for name in bound_members(known[path[-1]]) if name in known)
        if following in path:
            return [*path[path.index(following) :], following]
        path.append(following)


def plan_of(member: Member, plan: str) -> str:
    """Return the member's own plan for a plan of the stack."""
    return str((member.get("plan") or {}).get(plan) or plan)


def members_without(members: Sequence[Member], without: Iterable[str]) -> list[Member]:
    """Return the members in install order, omitting those in `without` and the bindings to them.

    Raises ValueError with a user-facing message for an unknown name or a required member.
    """
    left_out = set(without)
    for name in sorted(left_out):
        member = next((m for m in members if m["name"] == name), None)
        if member is None:
            raise ValueError(f"{name} is not a member. The members: {', '.join(m['name'] for m in members)}.")
        if not member.get("optional"):
            raise ValueError(f"{name} cannot be left out.")
    kept: list[Member] = [
        {**m, "bindings": [b for b in m.get("bindings") or [] if b["member"] not in left_out]}
        for m in install_order(members)
        if m["name"] not in left_out
    ]
    if not kept:
        raise ValueError("Keep at least one member.")
    return kept


def check(definition: Mapping[str, Any], packages: Mapping[str, PackageFacts]) -> None:
    """Validate a stack against its packages; raise PackagesMissing or ArchiveRefused."""
    missing = sorted({m["package"] for m in definition["members"]} - set(packages))
    if missing:
        raise PackagesMissing(f"{', '.join(missing)} {'is' if len(missing) == 1 else 'are'} not published.")
    of = {member["name"]: packages[member["package"]] for member in definition["members"]}
    for member in definition["members"]:
        package = packages[member["package"]]
        for plan in definition["plans"]:
            wanted = plan_of(member, plan["name"])
            if wanted not in package.plans:
                offered = ", ".join(package.plans) or "none"
                raise _refused(f"{member['name']}: {member['package']} has no plan {wanted}. Its plans: {offered}.")
        for binding in member.get("bindings") or []:
            if not of[binding["member"]].publishes_binding:
                raise _refused(f"{member['name']} is bound to {binding['member']}, which publishes no credentials.")
            if not _has(package, binding["path"]):
                raise _refused(f"{member['name']}: {member['package']} has no value {binding['path']} to bind with.")


def _has(package: PackageFacts, path: str) -> bool:
    if find(package.values, path, _MISSING) is not _MISSING:
        return True
    return any(list(keys) == keys_of(path) for keys, _ in properties(package.schema))


def with_bindings(values: Mapping[str, Any], member: Member, secrets: Mapping[str, str]) -> dict[str, Any]:
    """Return the values with the name of the other members' Secrets at the paths of the member's bindings."""
    result = dict(values)
    for binding in member.get("bindings") or []:
        result = put(result, binding["path"], secrets[binding["member"]])
    return result
