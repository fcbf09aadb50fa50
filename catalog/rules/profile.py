"""Expands `profile: server` of a package.yaml into the keys that every server has. Nothing else sees the profile."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from typing import Any

from catalog.rules import documents, validation
from catalog.rules.archive import ChartFiles
from catalog.rules.faults import ArchiveRefused
from catalog.rules.values import find, merge

SCRIPTS = {"sh": "verbs.sh", "bash": "verbs.sh", "python3": "verbs.py"}
VERBS = ("probe", "role", "declare", "export", "import", "count", "write", "read", "leader")
PARTNERS = {"export": "import", "import": "export", "count": "export", "write": "read", "read": "write"}
PLANS = ("small", "standard", "large")
_TEXT = {"type": "string", "minLength": 1}
_ENTRIES = {"type": "array", "items": {"type": "object"}}
SCHEMA = {
    "properties": {
        "profile": {"enum": ["server"]},
        "server": {
            "type": "object",
            "additionalProperties": False,
            "properties": {
                "verbs": {"type": "array", "items": {"enum": list(VERBS)}},
                "shell": {"enum": list(SCRIPTS)},
                **dict.fromkeys(("type", "holds", "unit", "note", "member"), _TEXT),
            },
        },
        "conformance": {"type": "object"},
        "guards": {"type": "array", "items": {"type": "object", "properties": {"path": _TEXT, "rule": _TEXT}}},
        **dict.fromkeys(("costs", "snippets", "volumeBackups"), _ENTRIES),
    }
}
BINDING_SNIPPET = """\
env:
  - {name: SERVICE_BINDING_ROOT, value: /bindings}
volumeMounts:
  - {name: TYPE, mountPath: /bindings/TYPE, readOnly: true}
volumes:
  - {name: TYPE, secret: {secretName: "{service}-binding"}}
"""


def expanded(written: Any, archive: ChartFiles) -> Any:
    """Return a package.yaml without its profile. Its own keys win; guards, costs and snippets are added to.

    Raise ArchiveRefused when the profile's options are wrong. The result has yet to be checked.
    """
    if not isinstance(written, Mapping) or "profile" not in written:
        return written
    if found := validation.problems(SCHEMA, written):
        raise ArchiveRefused("package.invalid", f"package.yaml: {validation.described(found)}")
    server = _Server(written.get("server", {}), archive)
    own = {key: value for key, value in written.items() if key not in ("profile", "server")}
    made = server.usual() | server.of_verbs() | own
    guarded = {(one.get("path"), one.get("rule")) for one in own.get("guards", ())}
    made["guards"] = [*own.get("guards", ()), *(g for g in server.guards() if (g["path"], g["rule"]) not in guarded)]
    made["costs"] = [*server.costs(), *own.get("costs", ())]
    if all(one.get("id") != "binding" for one in own.get("snippets", ())):
        text = BINDING_SNIPPET.replace("TYPE", server.type)
        in_pod = {"id": "binding", "title": "In a pod", "language": "yaml", "text": text}
        made["snippets"] = [*own.get("snippets", ()), in_pod]
    if "plans" not in made:
        made["plans"] = list(server.plans())
    if any("hooks" in entry for entry in made.get("volumeBackups", ())) and server.has("metrics"):
        made.setdefault("drill", [{"values": {"metrics": {"enabled": False, "operator": False}}}])
    if "write" in server.verbs:
        tested = "standard" if "plans/standard.yaml" in archive.files else "small"
        suite: dict[str, Any] = {"plan": tested, "ledger": server.hooks("write", "read")}
        if "leader" in server.verbs:
            suite["leader"] = {"container": server.container, "command": server.command("leader")}
        made["conformance"] = suite | own.get("conformance", {})
    return made


class _Server:
    """What the options of the profile, the chart's values and its files imply."""

    def __init__(self, options: Mapping[str, Any], archive: ChartFiles) -> None:
        self.options, self.archive = options, archive
        self.name: str = documents.load_metadata(archive.files["Chart.yaml"], [])["name"]
        self.values = documents.load_values(archive.files.get("values.yaml", b""), "values.yaml")
        self.verbs: list[str] = options.get("verbs", [])
        self.type: str = options.get("type", self.name)
        self.member: str = options.get("member", "server")
        self.shell: str = options.get("shell", "sh")
        self.script = f"files/{SCRIPTS[self.shell]}"
        self.container = "tools" if self.has("tools") else self.name
        if self.verbs and self.script not in archive.files:
            raise ArchiveRefused("package.invalid", f"package.yaml: server.verbs needs the file {self.script}.")
        for verb in self.verbs:
            if PARTNERS.get(verb, verb) not in self.verbs:
                raise ArchiveRefused("package.invalid", f"package.yaml: the verb {verb} needs {PARTNERS[verb]}.")

    def has(self, path: str) -> bool:
        return find(self.values, path) is not None

    def command(self, verb: str) -> list[str]:
        return [self.shell, f"/settings/{SCRIPTS[self.shell]}", verb]

    def hooks(self, *verbs: str) -> dict[str, str]:
        commands = {verb: f'{self.shell} -c "$SCRIPT" verbs {verb}' for verb in verbs if verb in self.verbs}
        return {"script": self.script, **commands} | ({"container": "tools"} if self.has("tools") else {})

    def usual(self) -> dict[str, Any]:
        job = ["1 Job that applies the users"] if "declare" in self.verbs else []
        made: dict[str, Any] = {
            "fullname": "{release}",
            "requires": {"kubernetes": ">=1.29.0-0", "storage": True},
            "creates": [
                f"1 StatefulSet with a pod for each {self.member}",
                "1 volume per pod, which is kept when the service is uninstalled",
                "2 Services, one for clients and a headless one",
                "1 Secret with the passwords, and one for each user that applications bind to",
                *job,
                "1 ConfigMap, 1 PodDisruptionBudget and 1 NetworkPolicy",
            ],
            "volumes": [{"path": "persistence.size", "template": "data"}],
            "binding": {"secret": "{fullname}-binding", "type": self.type},
            "credentials": ["username", "password", "uri", *(["database"] if self.has("auth.database") else [])],
        }
        if self.has("tls.authority"):
            made["defaults"] = {"tls": {"enabled": True}}
        if "monitoring/alerts.yaml" in self.archive.files:
            made["monitoring"] = {"alerts": "monitoring/alerts.yaml", "dashboard": "monitoring/dashboard.yaml"}
        return made

    def of_verbs(self) -> dict[str, Any]:
        node = {"component": "server", "title": self.member.title(), "workload": "{fullname}", "container": self.name}
        made: dict[str, Any] = {"nodes": [node]}
        if "role" in self.verbs:
            made["nodes"] = [{**node, "role": {"command": self.command("role")}}]
        if "probe" in self.verbs:
            made["probe"] = [{"container": self.container, "command": self.command("probe")}]
        if "declare" in self.verbs and self.has("logins"):
            made["users"] = {"access": {level: {"access": level} for level in ("read", "write", "owner")}}
        backups: dict[str, Any] = {"note": self.options["note"]} if "note" in self.options else {}
        if "export" in self.verbs:
            unit = {"unit": self.options.get("unit", "records")} if "count" in self.verbs else {}
            backups["hooks"] = self.hooks("export", "import", "count") | unit
        return made | ({"volumeBackups": [backups]} if backups else {})

    def guards(self) -> Iterator[dict[str, str]]:
        copy = f"and copy the {self.options.get('holds', 'data')}."
        for path, rule, reason, way in (
            ("serverVersion", "no-downgrade", "An earlier series may not read the files of a later one.",
             f"Install the earlier version under another name {copy}"),
            ("serverVersion", "no-skip-major", "A version reads the files of the major version before it.",
             "Upgrade to each major version in turn."),
            ("persistence.size", "no-decrease", "A volume can grow but not shrink.",
             f"Install with smaller volumes under another name {copy}"),
            ("persistence.storageClass", "no-change", "The storage class of an existing volume cannot be changed.",
             f"Install with the other storage class under another name {copy}"),
            ("fullnameOverride", "no-change", "Under another name the data would not be found.",
             f"Install under the other name {copy}"),
            ("clusterDomain", "no-change", f"The {self.member}s know each other by their current addresses.",
             f"Install again with the other domain {copy}"),
            *((path, "no-change", "Applications sign in with it.", "Keep the value, and add another.")
              for path in ("auth.username", "auth.database") if self.verbs),
        ):  # fmt: skip
            if self.has(path):
                yield {"path": path, "rule": rule, "reason": reason, "way": way}

    def costs(self) -> Iterator[dict[str, Any]]:
        for part in ("", "tools." if self.has("tools") else "clientProbe.", "metrics.", "tls."):  # tools probe too
            enabled = {"path": f"{part}enabled", "equals": True}
            when: dict[str, Any] = {"when": enabled} if part and self.has(f"{part}enabled") else {}
            if part == "tls." and self.has("tls.secret"):  # a certificate of the user's needs no sidecar
                when = {"when": [enabled, {"path": "tls.secret", "equals": ""}]}
            for unit, path in (("cpu", "resources.cpu"), ("memory", "resources.memory"), ("disk", "persistence.size")):
                if self.has(part + path):
                    yield {"unit": unit, "path": part + path, "times": "replicas", **when}

    def plans(self) -> Iterator[dict[str, Any]]:
        """Yield a plan for each file in plans/, whose summary is its size and the comment on its first line."""
        names = [found[1] for path in self.archive.files if (found := re.fullmatch(r"plans/([^/]+)\.yaml", path))]
        for number, name in enumerate(sorted(names, key=lambda one: ((*PLANS, one).index(one), one))):
            path = f"plans/{name}.yaml"
            values = merge([("chart", self.values), ("plan", documents.load_values(self.archive.files[path], path))])
            count, cpu, memory, disk = (
                find(values.values, key)
                for key in ("replicas", "resources.cpu", "resources.memory", "persistence.size")
            )
            servers = {1: f"One {self.member}:", 3: f"Three {self.member}s, each"}.get(
                count if isinstance(count, int) else 0, f"{count} {self.member}s, each"
            )
            comment = re.match(r"(?:---\s*\n)?#( .*\S)", self.archive.text(path))
            size = f"{_cores(cpu)}, {_amount(memory)} of memory, {_amount(disk)} of disk."
            summary = f"{servers} {size}{comment[1] if comment else ''}"
            yield {"name": name, "title": name.title(), "summary": summary, "values": path} | (
                {} if number else {"recommended": True}
            )


def _cores(cpu: Any) -> str:
    text = re.sub(r"^(\d{1,9})m$", lambda found: f"{int(found[1]) / 1000:g}", str(cpu))
    return f"{text} {'core' if text == '1' else 'cores'}"


def _amount(quantity: Any) -> str:
    return re.sub(r"([MGT]i)$", r" \1B", str(quantity))
