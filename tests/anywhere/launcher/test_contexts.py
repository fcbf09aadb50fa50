"""Finding the kubeconfig contexts of a machine, and what is said about them."""

from __future__ import annotations

import base64
import shlex
from pathlib import Path

import pytest
import yaml

from anywhere.clusters.api.serializers import is_name
from anywhere.launcher import contexts
from anywhere.launcher.errors import CannotStart
from anywhere.launcher.welcome import offer

ARN = "arn:aws:eks:eu-central-1:123456789012:cluster/shop"
SECRET = "a-secret-token"


def kubeconfig(*names: str, current: str = "", server: str = "https://127.0.0.1:6443") -> str:
    return yaml.safe_dump({
        "current-context": current,
        "clusters": [{"name": name, "cluster": {"server": server}} for name in names],
        "users": [{"name": "me", "user": {"token": SECRET}}],
        "contexts": [{"name": name, "context": {"cluster": name, "user": "me"}} for name in names],
    })  # fmt: skip


def find(folder: Path, files: dict[str, str | bytes], variable: str = "") -> contexts.Found:
    for name, content in files.items():
        (folder / name).parent.mkdir(exist_ok=True)
        (folder / name).write_bytes(content.encode() if isinstance(content, str) else content)
    named = ":".join(str(folder / name) for name in variable.split())
    return contexts.find({"HOME": str(folder), "KUBECONFIG": named}, folder / "k3s.yaml")


def refusal(found: contexts.Found, name: str) -> str:
    with pytest.raises(CannotStart) as refused:
        found.choose(name)
    return f"{refused.value.what}\n{refused.value.do}"


def test_all_three_places_are_read_and_the_first_of_a_name_wins(tmp_path: Path) -> None:
    files = {
        "named": kubeconfig("a", "b", current="b"),
        ".kube/config": kubeconfig("a", "c", server="https://127.0.0.1:1"),
        "k3s.yaml": kubeconfig("default"),
    }
    found = find(tmp_path, files, "named")
    assert (list(found.contexts), found.problems) == (["b", "a", "c", "default"], [])
    assert found.choose("a").server == "https://127.0.0.1:6443"
    assert found.choose("default").files == (tmp_path / "k3s.yaml",)


def test_the_files_of_the_variable_are_merged_without_those_that_kubectl_cannot_read(tmp_path: Path) -> None:
    files = {"one": "contexts: [{name: x, context: {cluster: a}}]", "broken": "{", "two": kubeconfig("a")}
    found = find(tmp_path, files, "one broken gone two")
    assert found.choose("x").server and found.choose("x").files == (tmp_path / "one", tmp_path / "two")
    assert "not valid YAML" in found.problems[0] and "does not exist" in found.problems[1]


@pytest.mark.parametrize("encoding", ["utf-16", "utf-8-sig"])
def test_what_powershell_writes_is_read(tmp_path: Path, encoding: str) -> None:
    text = kubeconfig("shop").replace("\n", "\r\n")
    assert list(find(tmp_path, {".kube/config": text.encode(encoding)}).contexts) == ["shop"]


@pytest.mark.parametrize(
    ("content", "cause"),
    [
        (f"users:\n- token: {SECRET}: [\n", "not valid YAML at line 2"),
        ("- a list", "not a kubeconfig"),
        ("name: Zürich".encode("cp1252"), "not UTF-8"),
        (base64.b64encode(kubeconfig("a").encode()), "anywhere clusters add"),
        (f"```yaml\n{kubeconfig('a')}```\n", "anywhere clusters add"),
        (f"<<EOT\n{kubeconfig('a')}EOT\n", "anywhere clusters add"),
        (kubeconfig("a").replace("\n  ", "\n\u00a0\u00a0"), "anywhere clusters add"),
    ],
)
def test_a_broken_file_is_named_with_its_cause_and_without_its_secrets(
    tmp_path: Path, content: str | bytes, cause: str
) -> None:
    found = find(tmp_path, {".kube/config": content})
    for text in (offer(found, is_make=False), refusal(found, "a")):
        assert str(tmp_path / ".kube/config") in text and cause in text and SECRET not in text


def test_an_unreadable_file_is_named_and_the_others_are_still_offered(tmp_path: Path) -> None:
    (tmp_path / "k3s.yaml").mkdir()
    text = offer(find(tmp_path, {".kube/config": kubeconfig("a")}), is_make=True)
    assert "k3s.yaml cannot be read: Is a directory" in text and text.endswith("make run CLUSTER=a")


def test_of_130_contexts_the_current_one_is_offered_and_a_mistyped_one_is_found(tmp_path: Path) -> None:
    found = find(tmp_path, {".kube/config": kubeconfig(*(f"edge-{n:03}" for n in range(130)), current="edge-077")})
    text = offer(found, is_make=False)
    assert "and 120 more" in text and text.endswith("anywhere up --cluster edge-077")
    assert found.choose("edge-129").name == "edge-129"
    assert "Choose one of these: edge-129," in refusal(found, "egde-129")


def test_the_offered_command_survives_the_shell(tmp_path: Path) -> None:
    text = offer(find(tmp_path, {".kube/config": kubeconfig("Bob's; cluster")}), is_make=False)
    assert shlex.split(text.splitlines()[-1]) == ["anywhere", "up", "--cluster", "Bob's; cluster"]


@pytest.mark.parametrize("files", [{}, {".kube/config": ""}, {".kube/config": "contexts: null\nclusters: null"}])
def test_without_a_context_one_line_creates_a_cluster(tmp_path: Path, files: dict[str, str | bytes]) -> None:
    assert offer(find(tmp_path, files), is_make=False).splitlines()[-1].split()[0] in ("curl", "k3d")


def test_a_context_that_cannot_work_is_refused(tmp_path: Path) -> None:
    text = """
contexts: [{name: a, context: {cluster: gone}}, {name: b, context: {cluster: b}}]
clusters: [{name: b, cluster: {server: "https://127.0.0.1:1", certificate-authority-data: DATA+OMITTED}}]
"""
    found = find(tmp_path, {".kube/config": text})
    assert "'gone'" in refusal(found, "a") and "--raw" in refusal(found, "b")


@pytest.mark.parametrize(
    ("context", "name"),
    [
        (ARN, "shop"),
        ("bob@shop.eu-central-1.eksctl.io", "shop.eu-central-1.eksctl.io"),
        ("gke_acme_europe-west1_shop", "gke_acme_europe-west1_shop"),
        ("default/api-shop:6443/kube:admin", "default-api-shop-6443-kube-admin"),
        ("生产", "cluster"),
        ("a" * 100, "a" * 58),
    ],
)
def test_a_cluster_gets_a_name_that_the_portal_accepts(context: str, name: str) -> None:
    assert contexts.name_for(context) == name
    is_name(f"{name}-99")
