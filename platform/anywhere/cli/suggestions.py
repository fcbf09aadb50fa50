"""What an unknown command may mean. Only this machine's files are read: the portal is not asked."""

from __future__ import annotations

import re
import shlex
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from difflib import get_close_matches

from anywhere.cli.commands import subcommands
from anywhere.lib.installation import ROOT

Path = tuple[str, ...]
MOST = 6  # suggestions
SIMILAR = 0.75  # of a word with a typing error to the right one

# Only these run when they were guessed: they change nothing. Any other command has to be typed as it is.
READ_ONLY = {"list", "show", "search", "pods", "events", "history", "values", "logs", "metrics", "whoami", "--version"}

# What people type in heroku, fly, kubectl, helm and aws, or read in the browser; and the commands that do it here.
HABITS = {
    "ls, ps, get all": ["list"],
    "pod, get pod, describe pod": ["services pods"],
    "version": ["--version"],
    "create, new, add": ["install", "deploy", "projects create"],
    "launch, init, push": ["deploy", "projects create"],
    "delete, rm, remove, destroy": ["uninstall"],
    "update, edit, set, patch, modify, resize": ["services change"],
    "upgrade": ["services change --version VERSION", "services upgrade", "services updates"],
    "history, rollout history": ["services history"],
    "stop, pause": ["services suspend"],
    "start": ["services resume", "up"],
    "reboot, delete pod, delete pods, rollout restart, ps restart": ["restart"],
    "ps scale, scale count": ["scale"],
    "autoscale": ["policies autoscale"],
    "undo, rollout undo": ["rollback"],
    "rollout status": ["services show"],
    "exec, ssh, ssh console, shell, psql, pg psql, redis cli": ["console"],
    "port-forward, proxy, tunnel": ["connect --forward"],
    "credentials, pg credentials": ["connect --show"],
    "tail": ["logs --follow"],
    "top": ["metrics"],
    "config, secret, secrets, secrets list, variables": ["env list"],
    "config set, secrets set": ["env set"],
    "config unset, secrets unset": ["env unset"],
    "expose, domain, domains, domains add, certs": ["services share", "services public"],
    "backup, snapshot, pg backups": ["backups create", "backups list"],
    "restore": ["backups restore", "services restore"],
    "dump": ["backups download"],
    "failover, switchover": ["standbys promote", "services run"],
    "nodes, get nodes": ["clusters show"],
    "search repo, find, packages, addons, addons services": ["catalog search"],
    "addons create": ["install"],
    "repo update": ["repositories refresh"],
    "auth, auth login, signin, sign-in, configure": ["login"],
    "auth logout, signout, sign-out": ["logout"],
    "auth whoami, sts get-caller-identity": ["whoami"],
    "completion": ["--install-completion"],
    "members": ["organizations people"],
    "admin user, admin users": ["admin people"],
    "sso": ["authentication show"],
    "inbox": ["attention list", "approvals list"],
    "activity": ["audit", "operations list"],
    "billing, costs": ["usage"],
    "test-restore, test restore, backups test-restore, backups test, backups verify": ["backups drill"],
    "maintenance, scheduled-maintenance": ["policies schedule", "services updates"],
    "notifications, alerts notifications, alerts channels list, alerts channels ls": ["alerts channels"],
    "drift, healing drift": ["healing check", "models drift"],
    "listing, edit-listing, catalog edit, catalog edit-listing": ["catalog correct"],
    "retained, retained-volumes, pvc, get pvc": ["volumes list"],
    "conformance": ["clusters verify --conformance"],
    "clusters connect": ["clusters join", "clusters add"],
    "catalog providers": ["catalog publishers"],
    "catalog list, catalog ls": ["catalog search"],
    "policies resume": ["policies continue"],
    "rollouts resume": ["rollouts continue"],
    "import cut-over": ["import finish"],
}
_HABITS = {tuple(typed.split()): meant for spellings, meant in HABITS.items() for typed in spellings.split(", ")}

# Other names of groups, besides their singular.
NOUNS = {
    "svc": "services", "app": "services", "apps": "services", "org": "organizations", "orgs": "organizations",
    "repo": "repositories", "repos": "repositories", "catalogue": "catalog", "package": "catalog",
    "packages": "catalog", "db": "databases", "envs": "environments", "job": "runs", "jobs": "runs",
}  # fmt: skip

# Verbs that mean the same; the first one that a group has is taken.
VERBS = (
    ("list", "ls", "ps"),
    ("show", "describe", "get", "info", "inspect", "view", "status"),
    ("create", "add", "new"),
    ("change", "set", "update", "edit", "modify"),
    ("delete", "remove", "uninstall", "revoke", "unset", "rm", "destroy"),
)
LISTING, SHOWING = VERBS[:2]


@dataclass(frozen=True)
class Guess:
    """A command, its arguments, and whether it was found by known words and not by a similar spelling."""

    path: Path
    arguments: Sequence[str] = ()
    is_exact: bool = True
    summary: str = ""

    @property
    def words(self) -> list[str]:
        """Return the command line after `anywhere`."""
        return [*self.path, *self.arguments]


def guesses(path: Path, words: Sequence[str]) -> list[Guess]:
    """Return what the words may mean in the group at `path`, the most likely first."""
    typed = [*path, *(words[0].split(":") if words[0].strip(":") else words[:1]), *words[1:]]  # heroku's `config:set`
    return _known(typed) or _by_name(path, words)[:MOST]


def runnable(found: Sequence[Guess]) -> Guess | None:
    """Return the guess that may run without being typed: the only one, exact, and read-only."""
    return found[0] if len(found) == 1 and found[0].is_exact and found[0].path[-1] in READ_ONLY else None


def text(path: Path, word: str, found: Sequence[Guess], options: Sequence[str] = ()) -> str:
    """Return the message for an unknown command; `options` are the global ones that it was given."""
    lines = [f"Error: No such command {' '.join((*path, word))!r}.", ""]
    if found:
        lines.append("Did you mean:")
        for guess in found:
            lines.append(f"  anywhere {' '.join(map(_repeated, [*options, *guess.words]))}")
            if summary := guess.summary or subcommands(guess.path[:-1]).get(guess.path[-1]):
                lines.append(f"      {summary}")
        lines.append("")
    elif not path:
        lines.append(f"To search the catalogue: anywhere catalog search {_repeated(word)}")
    return "\n".join([*lines, f"To list the commands: {' '.join(('anywhere', 'help', *path))}"])


def _repeated(word: str) -> str:
    """Return a word for a suggested command, without the value of a variable, which may be a secret."""
    variable = re.match(r"(--[\w-]+=)?[^=-][^=]*=", word)
    return f"{shlex.quote(variable[0])}..." if variable else shlex.quote(word)


def _known(typed: Sequence[str]) -> list[Guess]:
    """Return the commands that the words name by habit, or with other words for a noun or a verb."""
    first, rest = typed[0], typed[1:]
    if found := _habit(typed, 3) or _habit(typed, 2):
        return found
    group = _group(first)
    if group and rest and (found := _habit([group, *rest], 2) or _in_group((group,), rest)):
        return found
    if rest and (group := _group(rest[0])) and subcommands((group,)) and any(first in verbs for verbs in VERBS):
        found = _in_group((group,), [first, *rest[1:]])  # kubectl's `get clusters`
        return found or [Guess(("help",), (group,), summary=f"List the commands of {group}.")]
    verb, _, noun = first.partition("-")
    if (group := _group(noun)) and (found := _in_group((group,), [verb, *rest])):
        return found  # aws's `describe-clusters`
    if first in (*LISTING, *SHOWING) and rest and not rest[0].startswith("-"):
        return _in_group(("services",), rest) if rest[0] in READ_ONLY else [Guess(("services", "show"), rest)]
    if found := _habit(typed, 1):
        return found
    if first in SHOWING:
        return _in_group(("services",), typed)
    if (group := _group(first)) and group != first:
        is_listed = (not rest or rest[0].startswith("-")) and "list" in subcommands((group,))
        return [Guess((group, "list") if is_listed else (group,), rest)]
    return []


def _habit(typed: Sequence[str], length: int) -> list[Guess]:
    found = []
    for line in _HABITS.get(tuple(typed[:length]), ()) if len(typed) >= length else ():
        command, dashes, options = line.partition(" --")
        rest = [part for word in typed[length:] for part in (word.split("=") if command == "scale" else [word])]
        found.append(Guess(tuple(command.split()), [*rest, *(dashes + options).split()]))
    return found


def _group(word: str) -> str:
    """Return the top-level command that a noun names, in the singular or the plural; "" for none."""
    forms = (word, NOUNS.get(word), f"{word}s", f"{word.removesuffix('y')}ies", word.removesuffix("s"))
    return next((form for form in forms if form and form in subcommands(())), "")


def _in_group(path: Path, words: Sequence[str]) -> list[Guess]:
    """Return the command of a group that a verb names, itself or by a synonym."""
    commands, verb, rest = subcommands(path), words[0], words[1:]
    if not commands:
        return []
    if rest and (inner := next((one for one in (verb, f"{verb}s") if one in commands), "")):
        if found := _in_group((*path, inner), rest):
            return found
        if subcommands((*path, inner)):
            return []
    synonyms: tuple[str, ...] = next((verbs for verbs in VERBS if verb in verbs), ())
    if synonyms == SHOWING:
        has_name = rest and not rest[0].startswith("-")
        synonyms = (*SHOWING, "list") if has_name else ("list", *SHOWING)
    if name := next((one for one in (verb, *synonyms) if one in commands), ""):
        return [Guess((*path, name), rest)]
    if path == ("services",):  # the commands for services that are at the top
        return [Guess((verb,), rest)] if verb in subcommands(()) else _habit(words, 1)
    return []


def _by_name(path: Path, words: Sequence[str]) -> list[Guess]:
    """Return the nested commands and the packages of this name, or else those of a similar one."""
    word, rest = words[0].lower(), words[1:]
    commands = sorted(_below(path), key=len)
    packages = {} if path else _bundled_packages()
    names = {one[-1] for one in commands} | {name for known in packages.values() for name in known}
    name = next(iter(get_close_matches(word, names, 1, SIMILAR)), "")
    if name in subcommands(path):
        return [Guess((*path, name), rest, False)]
    if named := [one for one in commands if one[-1] == name]:
        return [Guess(one, rest, name == words[0]) for one in named]
    matches = [name] if name in packages else [one for one, known in packages.items() if name in known]
    return [Guess(("install",), (one, "NAME"), False, f"Install the package {one}.") for one in matches]


def _below(path: Path) -> Iterator[Path]:
    for name in subcommands(path):
        yield (*path, name)
        yield from _below((*path, name))


def _bundled_packages() -> dict[str, list[str]]:
    """Return each bundled package with its name and keywords; none where only the client is installed."""
    charts = ROOT / "helm-charts"
    files = {file.parent.name: file for file in sorted(charts.glob("*/package.yaml"))}
    files |= {file.stem: file for file in sorted(charts.glob("stacks/*.yaml"))}
    found = {}
    for name, file in files.items():
        keywords = re.search(r"^keywords: \[(.*)]", file.read_text(encoding="utf-8"), re.M)
        found[name] = [name, *(keywords[1].split(", ") if keywords else ())]
    return found
