"""Applications: the member of a stack that has the key `application` is published as a chart of its own, from webapp.

So it is an ordinary service, with its own versions, secrets, guards and drill.
"""

from __future__ import annotations

import json
from collections.abc import Mapping
from typing import Any

import yaml

from catalog.rules.values import overlay, put

Document = Mapping[str, Any]
PASSWORD = "ADMIN_PASSWORD"
NOT_OFFERED = ("source", "release", "autoscaling", "replicas", "workers", "port", "command")  # the form leaves them out
# The defaults of released charts, which values may repeat, as after Helm's --reuse-values.
EARLIER_TAGS = {
    "apache/airflow": ("3.3.2",),
    "dpage/pgadmin4": ("9.18",),
    "gitea/gitea": ("1.25.5-rootless",),
    "keycloak/keycloak": ("26.7.3",),
    "library/wordpress": ("7.1.0-apache",),
}
# The mark on the volume has what the set-up last ran for. A drill never sets up, so it cannot pass on empty data.
COMMAND = """\
set -e
mark={path}/.set-up
state=$(echo "$ANYWHERE_APP_VERSION $PGHOST $PGDATABASE $MYSQL_HOST $MYSQL_DATABASE" | cksum)
{configure}
if [ "$ANYWHERE_DRILL" ]; then
  [ -s "$mark" ] || {{ echo "The restored volume is empty." >&2; exit 1; }}
elif [ "$(cat "$mark" 2>/dev/null)" != "$state" ]; then
{set_up}
echo "$state" >"$mark"
fi
{start}
"""
PAUSED = {
    "path": "env.ANYWHERE_PAUSED", "set": "1",
    "reason": "Its scheduled work would run twice. Remove this variable to let the copy replace the original.",
}  # fmt: skip
NOT_PAUSED = (
    "Its version cannot pause, so its scheduled work would run twice. Update the original to {}, and back it up."
)
ONE_POD = {
    "component": "server", "title": "Replicas", "path": "replicas", "minimum": 1, "maximum": 1, "out": "refused",
    "in": "refused", "reason": "An application runs as a single pod with a volume. Choose a larger plan instead.",
}  # fmt: skip
REFUSED = f"Sign-in failed. If you changed the password in the application, set the variable {PASSWORD} to it."


def member_of(stack: Document) -> Document | None:
    """Return the member that is an application."""
    return next((one for one in stack["members"] if "application" in one), None)


def chart_name(stack: Document) -> str:
    """Return the name of the application's chart."""
    return f"{stack['name']}-app"


def as_published(stack: Document) -> dict[str, Any]:
    """Return the stack with the application's chart in place of its description."""
    own = member_of(stack)
    described = {key: value for key, value in (own or {}).items() if key not in ("application", "values")}
    members = [{**described, "package": chart_name(stack)} if one is own else one for one in stack["members"]]
    return {**stack, "members": members}


def chart_files(stack: Document, member: Document, webapp: Mapping[str, bytes]) -> dict[str, bytes]:
    """Return the files of the application's chart, given those of webapp."""
    declared, (binding,) = member["application"], member["bindings"]
    loader = getattr(yaml, "CSafeLoader", yaml.SafeLoader)
    chart, values, package = (yaml.load(webapp[name], loader) for name in ("Chart.yaml", "values.yaml", "package.yaml"))
    chart |= {"name": chart_name(stack), "description": stack["summary"], "version": stack["version"]}
    chart |= {"appVersion": declared["version"], "annotations": {"anywhere/needs": binding["path"].split(".")[-1]}}
    documents = {
        "Chart.yaml": chart,
        "values.yaml": overlay([values, _values(member)]),
        "package.yaml": _package(stack, member, package),
        "ci/required-values.yaml": put({}, binding["path"], "database"),
        **{f"plans/{name}.yaml": plan for name, plan in declared["plans"].items()},
    }
    files = {path: data for path, data in webapp.items() if not path.startswith("plans/") and path != "form.yaml"}
    files |= {path: yaml.safe_dump(document, sort_keys=False).encode() for path, document in documents.items()}
    if "icon" in stack:
        files["icon.svg"] = stack["icon"].encode()
    schema = _schema(member, json.loads(webapp["values.schema.json"]))
    return files | {"values.schema.json": json.dumps(schema).encode(), "README.md": stack["readme"].encode()}


def _values(member: Document) -> dict[str, Any]:
    declared, own = member["application"], member["values"]
    command = COMMAND.format(
        path=own["persistence"]["path"], configure=declared.get("configure", ""),
        set_up=declared.get("setUp", ""), start=declared["start"],
    )  # fmt: skip
    made = {
        "serverVersion": declared["version"], "command": command, "persistence": {"enabled": True},
        "env": {"ADMIN_USERNAME": declared["username"]}, "secrets": dict.fromkeys(_secrets(declared), ""),
    }  # fmt: skip
    return overlay([made, own])


def _secrets(declared: Document) -> dict[str, str]:
    return {PASSWORD: "password", **dict.fromkeys(declared.get("secrets", ()), "seed")}


def _schema(member: Document, schema: dict[str, Any]) -> dict[str, Any]:
    declared, fields = member["application"], schema["properties"]
    for name in NOT_OFFERED:
        fields[name] = _without_form(fields[name])
    fields["serverVersion"] = _version_field(declared["version"])
    # The chart puts serverVersion into this tag. A tag of the user's would skip the set-up, the backups and the guard.
    image = member["values"]["image"]
    tag = {"enum": sorted({image["tag"], *EARLIER_TAGS.get(image["repository"], ())})}
    fields["image"]["properties"]["tag"] = _with_message(tag, "left as it is: serverVersion chooses the version")
    fields["secrets"]["properties"] = {
        name: {"type": "string", "writeOnly": True, "x-form": {"generate": kind, "hidden": True}}
        for name, kind in _secrets(declared).items()
    }
    return {**schema, "title": member["title"]}


def _version_field(default: str) -> dict[str, Any]:
    """Return the schema of serverVersion. It needs all its numbers, because a shorter tag moves without a set-up."""
    pattern = r"\.".join("[0-9]{1,4}" for _ in default.split("."))
    return {
        "type": "string",
        "title": "Version",
        "description": "A published release. A later one migrates the database, so it cannot be rolled back.",
        "default": default,
        "examples": [default],
        "x-form": {"group": "Basics", "level": "advanced", "widget": "list"},
        **_with_message({"pattern": f"^{pattern}$"}, f"a whole version, such as {default}"),
    }


def _with_message(condition: Document, expected: str) -> dict[str, Any]:
    """Return a schema of the condition for which validators say "must be EXPECTED"."""
    return {"if": condition, "else": {"const": expected, "not": {"const": expected}}}


def _without_form(field: Any) -> Any:
    if not isinstance(field, Mapping):
        return field
    return {key: _without_form(part) for key, part in field.items() if key != "x-form"}


def _pauses(declared: Document) -> list[dict[str, str]]:
    """Return what a copy gets. Earlier versions without a `carry` take the latest one's, so their plan has to warn."""
    if since := declared.get("pausesSince"):
        earlier = {"versions": f"<{since}", "reason": NOT_PAUSED.format(since)}
        return [PAUSED | {"versions": f">={since}"}, PAUSED | earlier]
    return [PAUSED]


def _package(stack: Document, member: Document, webapp: Document) -> dict[str, Any]:
    declared, title, (binding,) = member["application"], member["title"], member["bindings"]
    drill = {
        "values": {
            "env": {"ANYWHERE_DRILL": "1", "ANYWHERE_PAUSED": "1"}, "bindings": None, "workers": None, "cron": None,
            "service": None, "ingress": None, "metrics": None, "sleep": None,
        },
        "count": f"trap '[ $? = 0 ] || echo \"{REFUSED}\" >&2' EXIT\n{declared['signIn']}",
        "unit": declared["unit"],
        **({"database": binding["path"]} if declared.get("keepsDataInDatabase", True) else {}),
    }  # fmt: skip
    downgrade = {
        "path": "serverVersion", "rule": "no-downgrade", "reason": f"{title} cannot read the data of a later version.",
        "way": "Restore backups from before the update.",
    }  # fmt: skip
    probe = [{"command": ["sh", "-ec", declared["probe"]]}] if "probe" in declared else []
    dropped = ("rank", "ownLogins", "snippets", "notes")
    return {
        **{key: value for key, value in webapp.items() if key not in dropped},
        **{key: stack[key] for key in ("summary", "category", "keywords", "license", "maintainer") if key in stack},
        "title": title, "partOf": stack["name"], "links": [], "requires": {**webapp["requires"], "storage": True},
        "plans": [{**plan, "values": f"plans/{plan['name']}.yaml"} for plan in stack["plans"]],
        "guards": [*webapp["guards"], downgrade], "drill": [drill], "credentials": ["username", "password"],
        "upgrades": [{"path": "serverVersion", "from": "*", "to": "*", "how": "rolling"}],
        "scaling": [ONE_POD], "failover": [{"mode": "none", "summary": "Single replica: a crash causes downtime."}],
        "binding": {**webapp["binding"], "type": "login"}, "probe": [*probe, *webapp["probe"]],
        **({"carry": {"values": _pauses(declared)}} if declared.get("hasScheduledWork") else {}),
        "pages": [{"name": "app", "title": title, "endpoint": "http"}],
    }  # fmt: skip
