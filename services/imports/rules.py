"""The address of a source, the Job that runs a verb, and what that prints. Pure."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from typing import Any
from urllib.parse import parse_qsl, unquote, urlsplit

from services.backups.rules import hooks, jobs
from services.backups.rules.jobs import Object

Declared = Mapping[str, Any]  # an entry of a package's `import`
LABEL, FOLDER, FILE = "anywhere/import", "/import", "/pipe/dump"
LEVELS = {"blocker": "error", "warning": "warning", "note": "note"}
RECEIVE = """touch $FILE
while [ "$(wc -c <$FILE)" -lt "$FILE_BYTES" ]; do
  [ -n "$(find $FILE -mmin -15)" ] || { echo "The rest of the file has not arrived." >&2; exit 1; }
  sleep 1
done
"""
# A part may be sent again. It takes the offset and the length.
APPEND = ["sh", "-ec", '[ "$(wc -c <$FILE)" -ge $0 ]; truncate -s $0 $FILE; head -c $1 >>$FILE; wc -c <$FILE']
_HOST = re.compile(r"[\w.:-]+", re.ASCII)
_LINE = re.compile(r"(blocker|warning|note|step|follows|pause|cut-over|finished): (.*)")


def source_of(uri: str, schemes: Sequence[str]) -> dict[str, str]:
    """Return the parts of a URI; raise ValueError with a message that quotes none of them."""
    example = f"It looks like {schemes[0]}://USER:PASSWORD@HOST:PORT/DATABASE."
    try:
        parts = urlsplit(uri.strip().strip("'\""))
        host, port, query = parts.hostname or "", parts.port, dict(parse_qsl(parts.query))
    except ValueError:
        parts = None
    if (
        parts is None
        or "@" in parts.path + parts.fragment
        or ("@" in parts.query and not (parts.username or parts.path))
    ):
        raise ValueError(f"The URI cannot be read. {example} Write / ? # [ ] in a password as %2F %3F %23 %5B %5D.")
    if parts.scheme not in schemes or not _HOST.fullmatch(host):
        raise ValueError(f"This is not the URI of one server that this service imports from. {example}")
    if parts.username and parts.password is None and "password" not in query:  # some clients take it for the password
        raise ValueError("The URI needs a colon before its @: USER:PASSWORD@, or :PASSWORD@ without a user.")
    found = {
        "scheme": parts.scheme, "host": host, "port": str(port or ""), "database": unquote(parts.path[1:]),
        "user": unquote(parts.username or "") or query.get("user", ""), "sslmode": query.get("sslmode", ""),
        "password": unquote(parts.password or "") or query.get("password", ""),
    }  # fmt: skip
    if not "".join(found.values()).isprintable():
        raise ValueError("The URI has a control character.")
    return found


def address(login: Mapping[str, str]) -> str:
    """Return the source as it may be shown."""
    host = f"[{login['host']}]" if ":" in login["host"] else login["host"]
    user, port = login["user"] and f"{login['user']}@", login["port"] and f":{login['port']}"
    return f"{login['scheme']}://{user}{host}{port}/{login['database']}"[:600]


def pod(name: str, declared: Declared, client: hooks.HookClient, verb: str) -> Object:
    """Return the pod of a verb. Its variables are in the Secret `name`, and the package's files in `name`-files."""
    command = f"{RECEIVE if verb == 'file' else ''}exec {declared['command']} {verb}"
    spec = hooks.count_pod(name, {**declared, "count": command}, client)
    (container,) = spec["containers"]
    container["envFrom"] = [*container["envFrom"], {"secretRef": {"name": name}}]
    container["volumeMounts"] = [*container["volumeMounts"], {"name": "import", "mountPath": FOLDER}]
    volumes = [*spec["volumes"], {"name": "import", "secret": {"secretName": f"{name}-files"}}]
    return {**spec, "volumes": volumes, "terminationGracePeriodSeconds": 1}


def job(metadata: Object, spec: Object, verb: str) -> Object:
    """Return the Job of a verb. A pod that is killed is replaced, unless it had the file; one that fails is not."""
    made = jobs.job(metadata, spec, retries=0 if verb == "file" else 3)
    failed = {"action": "FailJob", "onExitCodes": {"operator": "In", "values": [1]}}
    made["spec"]["podFailurePolicy"] = {"rules": [failed]}
    return made


def read(line: str) -> tuple[str, str]:
    """Return the kind and the text of a line that a verb has printed. Any other line has no kind."""
    match = _LINE.fullmatch(line)
    return (match[1], match[2][:1000]) if match else ("", line[:1000])


def finding(kind: str, text: str) -> dict[str, str]:
    """Return a line as a finding."""
    return {"level": LEVELS[kind], "code": "import", "title": text, "detail": "", "fix": ""}


def seconds(text: str) -> float | None:
    """Return a number of seconds that a verb has printed."""
    return float(text) if re.fullmatch(r"[0-9]{1,9}(\.[0-9]+)?", text) else None


def cause(lines: Sequence[str]) -> str:
    """Return why a verb has failed: its blockers, else its last errors."""
    found = [read(line) for line in lines if line.strip()]
    blockers = [text for kind, text in found if kind == "blocker"]
    return " ".join(blockers or [text.strip() for kind, text in found if not kind][-4:])[:1500]
