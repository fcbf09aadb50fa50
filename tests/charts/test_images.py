"""The list of images is complete and has its sources, and `make check-images` compares it with a registry."""

import hashlib
import json
import re
import socket
from collections.abc import Callable, Iterator
from http.server import BaseHTTPRequestHandler
from pathlib import Path
from urllib.parse import parse_qs, urlsplit

import pytest
import yaml
from django.conf import settings

from scripts import images
from tests.charts.chart import REPOSITORY, ROOT
from tests.support.compose import compose_services
from tests.support.http_server import listening

ENTRIES = yaml.safe_load(images.LIST.read_text())["images"]
INDEX, MANIFEST = (f"application/vnd.oci.image.{kind}.v1+json" for kind in ("index", "manifest"))
STORED: dict[str, dict] = {}
Run = Callable[..., tuple[int, list[str]]]


def stored(document: dict) -> str:
    """Put a document into the registry and return its digest."""
    digest = f"sha256:{hashlib.sha256(json.dumps(document).encode()).hexdigest()}"
    STORED[digest] = document
    return digest


def built(architecture: str, user: str) -> str:
    """Return the digest of an image for one architecture."""
    config = stored({"architecture": architecture, "os": "linux", "config": {"User": user}})
    return stored({"mediaType": MANIFEST, "config": {"digest": config}})


def index(user: str, *architectures: str) -> str:
    """Return the digest of an image for several architectures, with the attestation that BuildKit adds."""
    attestation = {"digest": built("unknown", ""), "platform": {"os": "unknown", "architecture": "unknown"}}
    variants = [{"digest": built(one, user), "platform": {"os": "linux", "architecture": one}} for one in architectures]
    return stored({"mediaType": INDEX, "manifests": [attestation, *variants]})


TAGS = {
    "18.6": index("999:999", "arm64", "amd64"),
    "18.10-alpine": index("70", "amd64", "arm64"),
    "18.10": built("amd64", ""),
    "19.1": index("postgres", "amd64", "arm64"),
}


class Registry(BaseHTTPRequestHandler):
    """Like Docker Hub: a token for each repository, 401 for an unknown one, blobs elsewhere, tags in pages."""

    def do_GET(self) -> None:
        address = urlsplit(self.path)
        query, last = parse_qs(address.query), address.path.rpartition("/")[2]
        if address.path == "/token":
            self.answer(200, {"token": f"{query['service'][0]} {query['scope'][0]}"})
        elif address.path.startswith("/storage/"):
            self.answer(200, STORED[last])
        elif self.headers.get("Authorization") != "Bearer here repository:library/postgres:pull":
            self.answer(
                401, {}, {"WWW-Authenticate": f'Bearer realm="http://{self.headers["Host"]}/token",service="here"'}
            )
        elif "/blobs/" in address.path:
            self.answer(307, {}, {"Location": f"/storage/{last}"})
        elif last == "list" and "last" not in query:
            self.answer(200, {"tags": [*TAGS][:2]}, {"Link": f'<{address.path}?last=18.10-alpine>; rel="next"'})
        elif last == "list":
            self.answer(200, {"tags": [*TAGS][2:]})
        else:
            found = STORED.get(TAGS.get(last, last), {})
            self.answer(*((200, found) if found and found["mediaType"] in self.headers["Accept"] else (404, {})))

    def answer(self, code: int, body: dict, headers: dict[str, str] | None = None) -> None:
        """Send a document."""
        data = json.dumps(body).encode()
        self.send_response(code)
        for name, value in {"Content-Length": str(len(data)), **(headers or {})}.items():
            self.send_header(name, value)
        self.end_headers()
        self.wfile.write(data)

    def log_message(self, *_: object) -> None:
        """Suppress request logging."""


@pytest.fixture
def run(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> Iterator[Run]:
    """Return a function that runs a command for one image of the registry, and returns its status and lines."""

    def command(name: str, *tags: str, image: str = "docker.io/library/postgres") -> tuple[int, list[str]]:
        entry = {"image": image, "tags": tags, "architectures": ["amd64", "arm64"], "user": 999}
        (tmp_path / "images.yaml").write_text(json.dumps({"images": [entry]}))
        status = images.main([name, "--registry", address], tmp_path / "images.yaml")
        return status, capsys.readouterr().out.splitlines()

    with listening(Registry) as address:
        yield command


def test_a_check_prints_the_digest_of_the_index_the_architectures_and_the_user(run: Run) -> None:
    assert run("check", "18.6", "19.1") == (0, [
        f"✓ docker.io/library/postgres:18.6@{TAGS['18.6']} amd64,arm64; user 999:999",
        f"✓ docker.io/library/postgres:19.1@{TAGS['19.1']} amd64,arm64; user postgres",
    ])  # fmt: skip


@pytest.mark.parametrize(
    ("image", "tag", "fault"),
    [
        ("docker.io/library/postgres", "18.7", "18.7 is not published"),
        ("docker.io/prom/jmx-exporter", "1.5.0", "1.5.0 is not published"),
        ("docker.io/library/postgres", "18.10", "amd64; user root; not built for arm64"),
        ("docker.io/library/postgres", "18.10-alpine", "user 70; its user is not 999"),
    ],
)
def test_a_check_fails_for_an_image_that_is_not_as_listed(run: Run, image: str, tag: str, fault: str) -> None:
    status, lines = run("check", tag, "18.6", image=image)
    assert (status, len(lines)) == (1, 2)
    assert lines[0].startswith(f"✗ {image}:") and lines[0].endswith(fault)


def test_a_registry_that_is_not_reached_is_reported_once_and_no_image_is_called_missing(
    capsys: pytest.CaptureFixture[str],
) -> None:
    with socket.socket() as closed:
        closed.bind(("127.0.0.1", 0))
        address = f"http://127.0.0.1:{closed.getsockname()[1]}"
        assert images.main(["check", "--registry", address]) == 2
    printed = capsys.readouterr()
    failure, advice = printed.err.splitlines()
    assert failure.startswith(f"{address} could not be queried") and failure.endswith(f"not checked: {len(ENTRIES)}.")
    assert "internet access" in advice and not printed.out


def test_newer_tags_are_read_from_all_pages(run: Run) -> None:
    assert run("newer", "18.6") == (1, ["docker.io/library/postgres:18.6 newer: 19.1, 18.10"])
    assert run("newer", "19.1") == (0, ["docker.io/library/postgres:19.1 is the newest"])


def test_the_latest_patch_of_each_listed_series_is_reported(run: Run, monkeypatch: pytest.MonkeyPatch) -> None:
    for tag in ("19.2", "19.3", "17.12", "17.13", "17.14"):
        monkeypatch.setitem(TAGS, tag, TAGS["19.1"])
    name = "docker.io/library/postgres"
    assert run("newer", "18.6") == (1, [f"{name}:18.6 newer: 19.3, 19.2, 19.1, 18.10"])
    assert run("newer", "19.3", "19.1", "17.12") == (1, [f"{name}:19.3 is the newest", f"{name}:17.12 newer: 17.14"])


def test_no_tag_is_called_the_newest_from_a_part_of_the_list(run: Run, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(images, "PAGES", 1)
    assert run("newer", "18.6") == (2, [])


def test_a_stand_in_carries_every_listed_tag_of_its_image() -> None:
    files = (REPOSITORY / "tests/cluster/images").glob("*/tags")
    carried = {line.split()[0] for file in files for line in file.read_text().splitlines()}
    repositories = {name.rpartition(":")[0] for name in carried}
    entries = [
        entry for entry in ENTRIES if entry["image"] in repositories and entry["used_by"] != ["docker-compose.yml"]
    ]
    listed = {f"{entry['image']}:{tag}" for entry in entries for tag in entry["tags"]}
    assert listed - carried == {"docker.io/library/python:3.13-slim"}  # the test cluster's tool builds that


def test_newer_tags_have_the_same_shape() -> None:
    there = ["18.6", "18.10", "18.10-alpine", "19.1", "17.99", "latest", "18", "v18.11"]
    assert images.newer("18.6", there) == ["19.1", "18.10"]
    assert images.newer("v3.5.3", ["v3.5.3", "3.6.0", "v3.5.10"]) == ["v3.5.10"]
    assert images.newer("2026-10-05", ["2026-11-02", "2026-10-05"]) == ["2026-11-02"]


def test_every_tag_is_listed_once_with_its_registry_and_its_sources() -> None:
    names = [f"{entry['image']}:{tag}" for entry in ENTRIES for tag in entry["tags"]]
    assert len(set(names)) == len(names)
    for entry in ENTRIES:
        assert "." in entry["image"].partition("/")[0] and entry["tags"] and entry["architectures"]
        assert entry["published"].startswith("https://") and entry["dockerfile"].startswith("https://")


def test_the_stand_in_of_a_listed_image_names_its_dockerfile() -> None:
    dockerfiles = {f"{entry['image']}:{tag}": entry["dockerfile"] for entry in ENTRIES for tag in entry["tags"]}
    folder = REPOSITORY / "tests/cluster/images"
    texts = dict.fromkeys(dockerfiles, (folder / "README.md").read_text())  # for those that are not built here
    for tags in folder.glob("*/tags"):
        names = {line.split()[0] for line in tags.read_text().splitlines()} & texts.keys()
        texts |= dict.fromkeys(names, tags.with_name("Containerfile").read_text())
    only_compose = {one["image"] for one in compose_services().values()}  # its test runs the charts' images
    assert [name for name, text in texts.items() if dockerfiles[name] not in text and name not in only_compose] == []


def image_values(values: object) -> Iterator[dict]:
    """Yield the maps among these values that name an image."""
    if isinstance(values, dict) and values.get("repository") and "tag" in values:
        yield values
    elif isinstance(values, dict | list):
        for inner in values.values() if isinstance(values, dict) else values:
            yield from image_values(inner)


def test_every_image_that_the_project_names_is_listed() -> None:
    listed = {f"{entry['image']}:{tag}" for entry in ENTRIES for tag in entry["tags"]}
    named = {one["image"] for one in compose_services().values() if one.get("pull_policy") != "never"}
    named |= {settings.AGENT_IMAGE, *re.findall(r"ARG \w*BASE=(\S+)", (REPOSITORY / "Dockerfile").read_text())}
    assert named <= listed
    files = [*(one.with_name("values.yaml") for one in ROOT.glob("*/package.yaml")), *ROOT.glob("*/plans/*.yaml")]
    for file in [*files, *ROOT.glob("stacks/*.yaml")]:
        for image in image_values(yaml.load(file.read_text(), yaml.CSafeLoader)):
            name = f"{image.get('registry', '')}/{image['repository']}:{image['tag']}"  # no tag: the server's version
            name = name.replace("/nginxinc/", "/nginx/")  # as the templates do for later releases
            assert any(one.endswith(name) if image["tag"] else one.startswith(name) for one in listed), (file, name)
