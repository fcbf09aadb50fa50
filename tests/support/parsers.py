"""The parsers that we wrote, for the fuzz tests and the benchmark of their growth."""

from __future__ import annotations

import gzip
import io
import tarfile
import zlib
from collections.abc import Callable
from contextlib import suppress
from dataclasses import dataclass
from datetime import UTC, datetime

from anywhere.clusters.rules import certificates, kubeconfig, log_link
from anywhere.helm import provenance
from anywhere.lib import addresses, chart_findings, helm_set, helm_yaml, outgoing, quantities, redact, text_files, times
from anywhere.lib.api import parsers
from anywhere.lib.errors import AppError
from catalog.rules import (
    archive,
    config_files,
    found_access,
    http_headers,
    icon,
    index,
    kube_versions,
    pattern,
    promql,
    ranges,
    readme,
    release_notes,
    value_comments,
    values,
    versions,
)
from catalog.rules.faults import ArchiveRefused
from services.alerting.rules import annotations
from services.backups.rules import reports
from services.builds.rules.planning import git_objects, planner, summary, tree
from services.builds.rules.recipes import Recipe
from services.core.rules.apply import refused_apply
from services.core.rules.checks import admission
from services.logs.rules import cursor, levels
from tests.catalog.archives import chart, raw_entry


@dataclass(frozen=True)
class Parser:
    """`sample` is an ordinary input; `tokens` are parts of its grammar, where § stands for a changing number."""

    read: Callable[[str], object]
    sample: str
    tokens: tuple[str, ...]
    refusals: tuple[type[Exception], ...] = ()

    def run(self, text: str) -> None:
        """Parse a text; only an exception that the parser does not declare gets out."""
        with suppress(*self.refusals):
            self.read(text)


def _comments(text: str) -> object:
    helm_yaml.load_values(text, warnings=[])
    return value_comments.comments(text)


def _archive(header: str) -> object:
    return archive.scan(gzip.compress(raw_entry(tarfile.XHDTYPE, header.encode()) + gzip.decompress(chart())))


def _planned(file: str, sample: str, tokens: tuple[str, ...], beside: str = "main.py") -> Parser:
    def read(text: str) -> object:
        contents = {beside: b"", file: text.encode(errors="replace")}
        plan = planner.make(tree.SourceTree(frozenset(contents), contents), Recipe())
        return summary.rows(plan, {"release": {}}), summary.notes(plan, {"release": {}})

    return Parser(read, sample, tokens, (tree.BadSource,))


def _pack(delta: str) -> object:
    """Read a pack of one file and a delta against it."""
    base, packed = b"\x34" + zlib.compress(b"base"), delta.encode("latin-1", "replace")
    size = bytes([0xE0 | len(packed) & 15, *(128 | len(packed) >> shift & 127 for shift in (4, 11, 18)), 0])
    return git_objects.objects(b"PACK\0\0\0\2\0\0\0\2" + base + size + bytes([len(base)]) + zlib.compress(packed))


JSON = ('"k§": 1, ', "[", "{", '"', "null", "[]", "1", " ", ">=1 ", "||", " - ")
TOML = ("k§ = 1\n", "[t§]\n", "[", '"', "{", "1", " ", ".")
YAML = ("k§: 1\n", "k: 1\n", "- a\n", "  ", "\n", "[", "{", "&a§ ", "*a ", "<<: ", "---\n", "!!", '"', "? ", "1_")
INDEX = "apiVersion: v1\nentries:\n  web:\n  - name: web\n    version: 1.0.0\n    urls:\n    - web-1.0.0.tgz\n"
ENTRIES = ("  p§:\n  - name: p\n    version: 1.0.§\n", "  - version: 1.0.§\n", *YAML)
KUBECONFIG = (
    "apiVersion: v1\nkind: Config\ncurrent-context: c\nclusters:\n- name: c\n  cluster: {server: 'https://a.example'}\n"
    "users:\n- name: u\n  user: {token: abc}\ncontexts:\n- name: c\n  context: {cluster: c, user: u}\n"
)
URL = ("https://", "a.", "/", ":", "@", "[", "]", "%", "?", "1", "::", "é")
RANGE = (">=1.§", " ", ",", "||", " - ", "^", "~", ".", "x", "1", "-0", "<")
NOW = datetime(2030, 1, 1, tzinfo=UTC)

PARSERS = {
    "JSON body": Parser(
        parsers.loads,
        '{"a": [1, "b"], "c": 1, "c": 2}',
        ('"k§": 1, ', '"k": 1, ', "[", '{"a":', "1", "\\", '"'),
        (parsers.BadJson,),
    ),
    "values file": Parser(
        lambda text: helm_yaml.load_values(text, warnings=[]),
        "a: &a {b: 1}\nc: [*a, 0x1f]\n",
        YAML,
        (helm_yaml.BadYaml,),
    ),
    "comments of values": Parser(
        _comments,
        "# -- The size\nsize: 1\nimage:\n  ## @param image.tag Its tag\n  tag: a # inline\n",
        ("# \n", "#", "@param ", "-- ", *YAML),
        (helm_yaml.BadYaml,),
    ),
    "--set": Parser(
        lambda text: helm_set.put({}, text),
        "a.b[0]=1,c={x,y}",
        ("k§=1,", "a.", "[0]", "[", "\\", "{", ",", "=", "1"),
        (helm_set.BadSet,),
    ),
    "--set-json": Parser(
        lambda text: helm_set.put_json({}, text),
        'a.b=[1],c={"d":2}',
        ("k§=1,", "a.", "[", "{", '"', ",", "=", " ", "1"),
        (helm_set.BadSet,),
    ),
    "path of a value": Parser(values.keys_of, "a.b\\.c", (".", "\\", "a")),
    "kubeconfig": Parser(
        kubeconfig.read,
        KUBECONFIG,
        ("- name: c§\n  context: {cluster: c, user: u}\n", "```\n", "<<E", *YAML),
        (AppError,),
    ),
    "certificates": Parser(
        lambda text: certificates.read_authority(text, "ca", NOW),
        "-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----\n",
        ("-----BEGIN CERTIFICATE-----\n", "-----BEGIN ", "-", "A", "\n"),
        (AppError,),
    ),
    "PGP keys": Parser(
        provenance.keyring_of,
        "-----BEGIN PGP PUBLIC KEY BLOCK-----\n\nmQAA\n=AAAA\n-----END PGP PUBLIC KEY BLOCK-----\n",
        ("-----BEGIN PGP PUBLIC KEY BLOCK-----\n", "a: b\n", "A", "=", "\n", " "),
        (ValueError,),
    ),
    "header of an archive": Parser(
        _archive, "11 mtime=1\n", ("1", "2 ", "6 a=b\n", "=", "\n", "11 size=-9\n", "hdrcharset="), (ArchiveRefused,)
    ),
    "index, streamed": Parser(
        lambda text: list(index.entries(io.BytesIO(text.encode()).read)),
        INDEX,
        ENTRIES,
        (index.UnexpectedLayout, index.Unreadable),
    ),
    "index, whole": Parser(lambda text: list(index.read_whole(text.encode())), INDEX, ENTRIES, (index.Unreadable,)),
    "index, aliases": Parser(
        lambda text: index.check_no_aliases(text.encode()), "a: &b 1\nc: *b\n", YAML, (index.UnexpectedLayout,)
    ),
    "WWW-Authenticate": Parser(
        http_headers.challenges, 'Bearer realm="https://a.example",service=b', ("a§", "=", '"', "\\", " ", ",")
    ),
    "Link": Parser(http_headers.next_link, '</v2/a/tags/list?last=b>; rel="next"', ("<", ">", "a", ";", " ", "rel=")),
    "Retry-After": Parser(
        lambda text: http_headers.retry_after(text, NOW), "Thu, 01 Jan 2026 00:00:00 GMT", ("9", " ", ":", ",", "+")
    ),
    "fetched icon": Parser(
        lambda text: icon.framed(b"\xff\xd8\xff" + text.encode()), "a\0\2", ("\0", "a", "\2", "<svg")
    ),
    "version": Parser(versions.is_version, "v1.2.3-rc.1+b5", ("1", ".", "-", "+", "a", "0", ".1")),
    "kubeVersion": Parser(lambda text: kube_versions.nearest_allowed("1.33.0", text), ">=1.25.0-0 <1.30 || ^2", RANGE),
    "range of versions": Parser(lambda text: ranges.is_in_range("17.2", text), ">=17 <18 || 19", RANGE, (ValueError,)),
    "README": Parser(
        readme.html.__wrapped__,
        "A *b* [c](https://d.example)\n\n| a |\n|---|\n| b |\n",
        ("*a", "[", "](", "> ", "- ", "`", "<!--", "<!--\n", "<", "|", "\n", " "),
    ),
    "changelog": Parser(
        lambda text: release_notes.of_chart({"version": "1.2.3"}, text),
        "## [1.2.3] - 2030-01-01\n- a\n## 1.2.2\n",
        ("#", " ", "\n", "1.", "[", "- a\n"),
    ),
    "icon": Parser(
        icon.safe,
        '<svg xmlns="http://www.w3.org/2000/svg"><path d="M0 0"/></svg>',
        ("<g>", "<", " ", "on", "url(", "<!--", "&", '"'),
    ),
    "configuration file": Parser(
        config_files.entries, "[security]\nuser = admin ; me\n[ a\n", ("k§ = 1\n", "[", " ", "=", "a", '"', ";", "\n")
    ),
    "notes of a chart": Parser(
        lambda text: found_access.find_access([], notes=text),
        'Username: admin\nkubectl get secret -n a b -o jsonpath="{.data.password}"\n',
        ("\n", " ", ":", "a", "user", "get secret ", "kubectl ", "-n ", "{"),
    ),
    "place in a message": Parser(
        lambda text: chart_findings.located("error", text),
        "web/templates/a.yaml: error converting: yaml: line 12",
        ("a", "a/", ".", "a.yaml", "a.yaml ", " ", ":", "/"),
    ),
    "refusal of Helm": Parser(
        lambda text: refused_apply.explain("", "", text),
        'cannot patch "a" with kind Job: Job.batch "a" is invalid: spec.template',
        ("a", "a.", 'a "', '"', " ", "-"),
    ),
    "pattern of a field": Parser(
        pattern.describe_pattern, "^[a-z0-9-]{1,20}$", ("[", "a-z", "\\", "{", "1", "(", "-", "]")
    ),
    "PromQL": Parser(
        lambda text: promql.check(promql.confine(text, "n"), "n"),
        'sum(rate(up{job="a"}[5m])) by (pod) > 0',
        ("(", "up + ", "up or ", "-", '"', "{", "`", "[5m]", "\\", " offset 1m"),
        (promql.ExpressionRefused,),
    ),
    "annotation of an alert": Parser(
        lambda text: annotations.render(text, {"pod": "a"}, 0.5),
        '{{ $labels.pod }} {{ $value | printf "%.2f" }}',
        ("{{", "}}", "{{ $value }}", " ", "|", "| humanize ", '"', "%", "9", "printf ", "("),
    ),
    "quantity": Parser(quantities.exact, "1.5Gi", ("9", "e", ".", "E9", "m", "-"), (ValueError,)),
    "time": Parser(times.parse_time, "2030-01-31T08:00:00.123456789Z", ("9", ".", ":", "+", "-", "T")),
    "text file": Parser(
        lambda text: text_files.decode(text.encode()),
        "a: 1\r\n",
        ("\0", "a\0", "\ufeff", "é", "\r"),
        (text_files.NotText,),
    ),
    "server address": Parser(addresses.parse_server, "https://a.example:6443/k8s", URL, (AppError,)),
    "outgoing address": Parser(outgoing.parse, "https://a.example:8443/b?c=d", URL, (AppError,)),
    "link to a log store": Parser(log_link.problem_of, "https://a.example/?q={namespace}", ("{", "}", "{pod}", *URL)),
    "redaction": Parser(
        lambda text: redact.text(text, ("marked",)),
        "password=abc https://u:p@a.example Bearer abcdefghij",
        (
            "password",
            "token: ",
            " ",
            "://",
            "a:",
            "@",
            "eyJ",
            "bearer ",
            "-----BEGIN ",
            "PRIVATE KEY-----",
            "\x1b[",
            "1;",
            "%41",
        ),
    ),
    "level of a log line": Parser(
        levels.level_of, '2030-01-31 08:00:00 [WARN] {"level":"info"}', ("level", "=", " ", "[", '"', "1", "{", "a.")
    ),
    "listing of backups": Parser(
        lambda text: reports.snapshots(text.splitlines()),
        f"snapshot {'a' * 64} 2030-01-31T08:00:00.5+01:00 20",
        ("snapshot ", "a", "9", ".", " ", "\n"),
    ),
    "Procfile": _planned("Procfile", "web: serve\n", ("p§: a\n", ":", " ", "\n", "a", "#")),
    "Dockerfile": _planned("Dockerfile", "FROM a\nEXPOSE 80\n", ("FROM a\n", "EXPOSE ", "9", "--mount=", "from=", " ")),
    "package.json": _planned(
        "package.json", '{"engines": {"node": "22"}, "packageManager": "yarn@4.1.0", "scripts": {"start": "a"}}', JSON
    ),
    "app.json": _planned("app.json", '{"addons": ["heroku-redis"], "env": {"A": {"value": 1}, "B": "b"}}', JSON),
    "railway.json": _planned("railway.json", '{"deploy": {"startCommand": "a", "preDeployCommand": ["b"]}}', JSON),
    "render.yaml": _planned(
        "render.yaml", "services:\n- {type: web, rootDir: ., envVars: [{key: A, value: 1}]}\n", YAML
    ),
    "Compose file": _planned(
        "compose.yaml", "services:\n  a: {build: {context: a}, image: redis}\n", YAML, "a/Dockerfile"
    ),
    "pyproject.toml": _planned("pyproject.toml", '[project]\nrequires-python = ">=3.9"\ndependencies = ["a"]\n', TOML),
    "Python program": _planned(
        "app.py", "app = Flask()\n", ("a", " ", "\n", ":", "= ", "port=", "1", "if __name__ ==")
    ),
    "go.mod": _planned("go.mod", "module a/v2\ngo 1.30\nrequire b v1\n", ("\tm§ v1\n", " ", "\n", "a", "/v1", "9")),
    "Dockerfile COPY": _planned(
        "Dockerfile", "FROM a\nCOPY . b\n", ("COPY a b\n", "ADD ", "a/", "--link ", "\\\n", " ")
    ),
    "build.gradle": _planned("build.gradle", "application { a = 'b:c:1' }", ("'", "a", "a:", "spring", "task ", " ")),
    "Gemfile": _planned("Gemfile", "ruby '~> 3.2'\ngem 'pg'\n", ("gem 'a§'\n", "ruby ", " ", "9", "a", "~>")),
    "settings.py": _planned(
        "a/settings.py", "ALLOWED_HOSTS = ['a']\n", ("'a',", " ", "\n", "ALLOWED_HOSTS = [", "#"), "a.py"
    ),
    "config.yaml": _planned("config.yaml", "http:\n  port: 80\n", ("http:\n", " a\n", " ", "9"), "a.py"),
    "mise.toml": _planned("mise.toml", '[tools]\npython = "3.12"\n', TOML),
    ".env.example": _planned(".env.example", "A=\nB=b\n", ("A§=\n", "A", "=", " ", "#", '"')),
    "requirements.txt": _planned("requirements.txt", "numpy==1.2\n", ("a§==1\n", "a", "==", "1.", "[", '"')),
    "pom.xml": _planned("pom.xml", "<java.version>17</java.version>", ("<artifactId>", "a", "9", " ", "<")),
    "delta of a pack": Parser(
        _pack, "\x04\x05\x90\x04\x01!", ("\x90\x04", "\xff", "\x80", "\x00", "\x01a"), (tree.NotRead,)
    ),
    "cursor of a log": Parser(cursor.parse_cursor, "1700000000.abcdef01-1700000000-2", (".", "-", "9", "a", "~", "_")),
    "denial of a cluster": Parser(
        admission.denied_permission,
        'User "u" cannot create resource "pods" in API group "" in the namespace "n"',
        ("cannot ", 'cannot get resource "', '"', "a", " "),
    ),
}
