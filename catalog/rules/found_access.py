"""Heuristics that find a service's address and login in the rendered objects of a chart without package.yaml.

An uncertain rule returns nothing. No secret is returned: a login only names the objects that hold it.
"""

from __future__ import annotations

import re
from base64 import b64decode
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any

from anywhere.kubernetes.kinds import conventional_pod_spec
from anywhere.kubernetes.objects import is_hook
from catalog.rules import config_files

Object = Mapping[str, Any]
# {value}; {secret, key} or {config_map, key}, plus {entry} for an entry of a configuration file and {part: first} for
# the first item of a list
Place = dict[str, str]

TYPES = {
    5432: "postgresql", 3306: "mysql", 27017: "mongodb", 6379: "redis", 5672: "rabbitmq", 9092: "kafka",
    9042: "cassandra", 4222: "nats", 11211: "memcached", 2181: "zookeeper", 2379: "etcd", 26257: "postgresql",
}  # fmt: skip
_WEB_PORTS = (80, 443, 3000, 5000, 5601, 8000, 8080, 8086, 8443, 8888, 9000, 9090, 9091, 9093, 9200)
_SECURE_PORTS = (443, 8443)
_PASSWORD = re.compile(r"(?i)(pass(word|wd)?|pwd)$")
_USER = re.compile(r"(?i)(user(name)?|login|rootuser|root-user|admin-user)$")
_DATABASE = re.compile(r"(?i)((postgres(ql)?|mysql|mariadb|app|custom)_(db|database)|_initdb_database|^pgdatabase)$")
_INNER_KEY = re.compile(
    r"(?i)(repl|repmgr|sync|metrics|exporter|erlang|cookie|monitor|fernet|core-?secret|jwt|csrf|xsrf|registry|smtp|"
    r"mail|keystore|truststore|ssl|tls|(inter-?broker|controller)|(db|database)[-_]?pass)"
)
_INNER_SERVICE = re.compile(
    r"(?i)(headless|metrics|exporter|webhook|replicas?$|read(only)?$|-r[o]?$|-hl$|agent|operator|applicationset|"
    r"repo-?server|nodes$|gossip|cluster$|peers?$)"
)
_MAIN_SERVICE = re.compile(r"(?i)(server|web|ui|primary|master|proxy|frontend|portal|public)$")
_INNER_PORT = re.compile(
    r"(?i)(metrics|admin|manager|cluster|transport|peer|epmd|grpc|intra|jmx|tls-int|monitor|internal|dist|health)"
)
_WEB_NAME = re.compile(r"(?i)(^|[^a-z])(https?|web|ui|dashboard|console)($|[^a-z])")
_COMMAND = re.compile(  # the command that NOTES.txt gives for reading a password
    r"get\s+secrets?[/\s]++(?P<before>[^|`\n)]{0,300}?)-o\s*=?\s*(?:jsonpath|go-template)=?"
    r"\s*[\"'{ ]*\.data\.(?P<key>[\w.\\-]+)"
)
_NOTES_USER = re.compile(
    r"(?im)^[^\w\n]*(?:echo\W+)?(?:user ?name|user|login)\W*[:=]\s*[\"'`]?([\w.@-]{2,40})[\"'`]?\s*$"
)
_SASL_USER = re.compile(r"(?i)LoginModule required\s+username=\\?[\"']([\w.@-]{2,40})")
_FIRST_OF_LIST = re.compile(r"cut -d ?[\"']?,[\"']? -f ?1")
_CONFIG_PASSWORD = re.compile(r"(?i)(^|[._-])((default|admin|root|super)[._-]?(user[._-]?)?)?pass(word|wd)?$")
_CONFIG_USER = re.compile(r"(?i)(^|[._-])(default|admin|root|super)?[._-]?(user([._-]?name)?|login)$")
_INNER_SECTION = re.compile(
    r"(?i)(database|db|sql|redis|cache|session|ldap|oauth|proxy|remote|client|backup|storage|s3)"
)
_FIRST_USERS = {"postgresql": "postgres", "mysql": "root", "redis": "default"}
NOT_LOGINS = ("kubernetes.io/", "helm.sh/", "bootstrap.kubernetes.io/")


@dataclass
class FoundAccess:
    """A service's main address, protocol and login; uncertain parts are left empty."""

    service: str = ""
    port: int = 0
    type: str = ""
    login: dict[str, Place] = field(default_factory=dict)  # username, password, database


def find_access(objects: Iterable[Object], of_subcharts: Iterable[Object] = (), notes: str = "") -> FoundAccess:
    """Infer how to connect to a service from the chart's own objects and its NOTES.txt.

    The password of a subchart's database is not the service's password. Subchart objects are used only for an
    umbrella chart that has no Service of its own.
    """
    own, others = list(map(_without_hooks, (objects, of_subcharts)))
    if not any(obj.get("kind") == "Service" for obj in own):
        own, others = [*own, *others], []
    found = FoundAccess()
    _find_address(own, found)
    inner = {str(obj["metadata"].get("name")) for obj in others if obj.get("kind") == "Secret"}
    found.login = _find_login(own, notes, inner, found.type)
    return found


def _without_hooks(objects: Iterable[Object]) -> list[Object]:
    return [obj for obj in objects if obj.get("metadata") and not is_hook(obj)]


def _find_address(own: Sequence[Object], found: FoundAccess) -> None:
    services = [obj for obj in own if obj.get("kind") == "Service" and (obj.get("spec") or {}).get("ports")]
    if not services:
        return
    best = min(services, key=_service_rank)
    port = min(best["spec"]["ports"], key=_port_rank)
    found.service, found.port = str(best["metadata"]["name"]), int(port["port"])
    found.type = type_of(port, best)


def type_of(port: Mapping[str, Any], service: Object) -> str:
    """Return a port's protocol: a well-known one, `http` or `https`; "" if unknown."""
    number, name = int(port["port"]), str(port.get("name") or "")
    known = TYPES.get(number) or TYPES.get(_number(port.get("targetPort")))
    if known:
        return known
    if port.get("protocol", "TCP") != "TCP" or re.search(r"(?i)grpc|ssh|tcp-", name):
        return ""
    if number in _SECURE_PORTS or "https" in name:
        return "https"
    return "http" if number in _WEB_PORTS or _WEB_NAME.search(name) else ""


def _number(port: Any) -> int:
    return port if isinstance(port, int) else 0


def _service_rank(obj: Object) -> tuple[Any, ...]:
    """Return a sort key that puts the user-facing Service first, and headless and internal Services last."""
    name, spec = str(obj["metadata"]["name"]), obj["spec"]
    is_main = _MAIN_SERVICE.search(name) or name.count("-") <= 1
    has_known_port = any(type_of(port, obj) for port in spec["ports"])
    is_inner = bool(_INNER_SERVICE.search(name))
    return (is_inner, spec.get("clusterIP") == "None", not has_known_port, not is_main, len(name))


def _port_rank(port: Mapping[str, Any]) -> tuple[bool, bool, bool]:
    name = str(port.get("name") or "")
    return (int(port["port"]) not in TYPES, bool(_INNER_PORT.search(name)), not _WEB_NAME.search(name))


def _find_login(own: Sequence[Object], notes: str, inner: Collection[str], kind: str) -> dict[str, Place]:
    """Find the login in the chart's notes, else in its Secrets and its containers' configuration."""
    in_notes = _login_in_notes(notes, inner)
    seen = _seen_login(own, inner)
    password = in_notes.get("password") or seen.get("password")
    if password is None:
        return _login_in_config_file(own, kind)  # a user alone is mostly a guess
    found = {"password": password}
    if (
        user := in_notes.get("username")
        or _user_for_password(password, own)
        or seen.get("username")
        or _usual_user(password, kind)
    ):
        found = {"username": user, **found}
    if "database" in seen:
        found["database"] = seen["database"]
    return found


def _login_in_notes(notes: str, inner: Collection[str]) -> dict[str, Place]:
    """Return the login named in the chart's notes, which also cover Secrets created at run time."""
    found: dict[str, Place] = {}
    for line in notes.replace("\\\n", " ").splitlines():
        for match in _COMMAND.finditer(line):
            words = re.sub(r"(--namespace|-n)[= ]\S+", "", match["before"]).split()
            key = match["key"].replace("\\", "")
            if not words or words[0] in inner or _INNER_KEY.search(key):
                continue
            is_user = _USER.search(key) and not re.search(r"(?i)pass", line.split("get")[0])
            place = {"secret": words[0], "key": key}
            if _FIRST_OF_LIST.search(line):
                place["part"] = "first"
            found.setdefault("username" if is_user else "password", place)
    if named_user := _NOTES_USER.search(notes) or _SASL_USER.search(notes):
        found.setdefault("username", {"value": named_user[1]})
    return found


def _seen_login(own: Sequence[Object], inner: Collection[str]) -> dict[str, Place]:
    """Return the login that the chart's Secrets and the environment of its containers show."""
    rows = sorted([*_secret_rows(own), *_environment_rows(own)], key=lambda row: row[0])
    found: dict[str, Place] = {}
    for _rank, what, place in rows:
        if place.get("secret") not in inner:
            found.setdefault(what, place)
    return found


def _secret_rows(own: Sequence[Object]) -> Iterator[tuple[int, str, Place]]:
    for obj in own:
        if obj.get("kind") != "Secret" or str(obj.get("type") or "").startswith(NOT_LOGINS):
            continue
        name = str(obj["metadata"]["name"])
        for key in [*(obj.get("data") or {}), *(obj.get("stringData") or {})]:
            is_usual = re.search(r"(?i)(admin|root|postgres|^password$)", key)
            rank = 2 * bool(_INNER_KEY.search(key)) + (not is_usual)
            if _PASSWORD.search(key) and rank < 2:
                yield rank, "password", {"secret": name, "key": key}
            elif _USER.search(key) and rank < 2:
                yield rank, "username", {"secret": name, "key": key}


def _environment_rows(own: Sequence[Object]) -> Iterator[tuple[int, str, Place]]:
    """Yield (rank, field, location) for login details in the containers' environment; passwords only from Secrets."""
    for name, value in _environment(own):
        place: Place | None = None
        if isinstance(value, Mapping) and value.get("name") and value.get("key"):
            place = {"secret": str(value["name"]), "key": str(value["key"])}
        elif isinstance(value, str) and value:
            place = {"value": value}
        if place is None or _INNER_KEY.search(name):
            continue
        if _DATABASE.search(name):
            yield 4, "database", place
        elif re.search(r"(?i)(_|^)(user|username|admin_user)$", name):
            yield 4, "username", place
        elif _PASSWORD.search(name) and "secret" in place:
            yield 4, "password", place


def _environment(own: Sequence[Object]) -> Iterator[tuple[str, Any]]:
    for obj in own:
        for container in conventional_pod_spec(obj).get("containers") or []:
            for entry in container.get("env") or []:
                reference = (entry.get("valueFrom") or {}).get("secretKeyRef")
                yield str(entry.get("name")), reference or entry.get("value")


def _login_in_config_file(own: Sequence[Object], kind: str) -> dict[str, Place]:
    """Return the login found in a configuration file of the chart, such as `default_user` and `default_pass`."""
    for place, text in _config_files(own):
        found = {name: name.rpartition(".")[0] for name in config_files.entries(text) if not _is_inner_entry(name)}
        password = next((name for name in found if _CONFIG_PASSWORD.search(name)), None)
        if password is None:
            continue
        login = {"password": {**place, "entry": password}}
        users = [name for name in found if _CONFIG_USER.search(name) and found[name] == found[password]]
        if user := {**place, "entry": users[0]} if users else _usual_user(login["password"], kind):
            login = {"username": user, **login}
        return login
    return {}


def _is_inner_entry(name: str) -> bool:
    return bool(_INNER_KEY.search(name) or _INNER_SECTION.search(name))


def _config_files(own: Sequence[Object]) -> Iterator[tuple[Place, str]]:
    for obj in own:
        kind, name = obj.get("kind"), str(obj["metadata"].get("name"))
        if kind == "ConfigMap":
            files = [({"config_map": name}, key, str(text)) for key, text in (obj.get("data") or {}).items()]
        elif kind == "Secret":
            files = [({"secret": name}, key, str(text)) for key, text in (obj.get("stringData") or {}).items()]
            files += [({"secret": name}, key, _decoded(text)) for key, text in (obj.get("data") or {}).items()]
        else:
            continue
        yield from (({**place, "key": key}, text) for place, key, text in files if config_files.is_config_file(key))


def _decoded(text: Any) -> str:
    try:
        return b64decode(str(text)).decode(errors="replace")
    except ValueError:
        return ""


def _user_for_password(password: Place, own: Sequence[Object]) -> Place | None:
    """Return the user that the containers are configured with beside this password, such as POSTGRES_USER."""
    variables = list(_environment(own))
    for name, value in variables:
        if not isinstance(value, Mapping) or (value.get("name"), value.get("key")) != tuple(password.values()):
            continue
        stem = re.sub(r"(?i)_?(password|passwd|pass|pwd)(_file)?$", "", name)
        names = {f"{stem}_{end}".strip("_").upper() for end in ("USER", "USERNAME", "ADMIN_USER")}
        for other, user in variables:
            if other.upper() in names and user:
                if isinstance(user, Mapping):
                    return {"secret": str(user.get("name")), "key": str(user.get("key"))}
                return {"value": str(user)}
    return None


def _usual_user(password: Place, kind: str) -> Place | None:
    """Return the default user: the server's built-in first user, else the user that the key names."""
    key = (password.get("entry") or password.get("key", "")).lower()
    name = _FIRST_USERS.get(kind) or next((user for user in ("postgres", "root", "admin") if user in key), None)
    return {"value": name} if name else None
