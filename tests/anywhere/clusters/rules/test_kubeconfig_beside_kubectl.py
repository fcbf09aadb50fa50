"""Generated kubeconfigs, odd but valid, beside `kubectl config view`: the same record, or a refusal on purpose."""

from __future__ import annotations

import base64
import json
import random
import shutil
import subprocess
import textwrap
from collections.abc import Callable
from pathlib import Path
from typing import Any

import pytest
import yaml
from cryptography import x509
from cryptography.hazmat.primitives.serialization import Encoding

from anywhere.clusters.errors import KubeconfigRefused
from anywhere.clusters.rules import kubeconfig
from anywhere.lib import text_files
from tests.anywhere.clusters.kubeconfigs import NOW, b64, certificate
from tests.charts.chart import find_helm

pytestmark = pytest.mark.ci

SEEDS = [*range(15), *(pytest.param(seed, marks=pytest.mark.release("upgrades")) for seed in range(15, 100))]
NAMES = ("prod", "arn:aws:eks:eu-west-1:1234:cluster/a", "admin@k8s", "büro süd", "007", "no", "a: #b", "<<EOT")
SERVERS = {
    "https://k8s.example:6443": "https://k8s.example:6443",
    "https://K8S.example:6443/": "https://k8s.example:6443",
    "10.20.30.40:6443": "https://10.20.30.40:6443",
    "https://[2001:db8::1]:8443": "https://[2001:db8::1]:8443",
    "https://rancher.example:8443/k8s/clusters/c-1": "https://rancher.example:8443/k8s/clusters/c-1",
}
TOKENS = ("abc.def", "kubeconfig-u-1:x9", "sha256~A_b", "K10a::server:b", "p@ss$w0rd!", "0777")
ON_PURPOSE = {
    "exec": ({"apiVersion": "client.authentication.k8s.io/v1beta1", "command": "true"}, "exec_not_allowed"),
    "auth-provider": ({"name": "oidc"}, "auth_provider_not_allowed"),
    "as": ("root", "impersonation_not_allowed"),
}
EMPTY_USER = {"exec": None, "auth-provider": None, "as": "", "as-groups": [], "as-user-extra": {}, "tokenFile": ""}
EMPTY_CLUSTER = {"certificate-authority": "", "proxy-url": "", "insecure-skip-tls-verify": False, "extensions": None}
FORMATS: tuple[Callable[[dict[str, Any]], str], ...] = (
    yaml.safe_dump,  # with anchors and aliases
    lambda data: yaml.safe_dump(data, default_flow_style=True, allow_unicode=True),
    lambda data: yaml.safe_dump(data, canonical=True),
    lambda data: json.dumps(data, indent="\t"),
    lambda data: "---\n" + yaml.safe_dump(data) + "...\n---\nkind: Other\n",
    lambda data: "current-context: overruled\n" + yaml.safe_dump(data) + "---\n",
    lambda data: "# by 👩\u200d💻 ```\n" + textwrap.indent(yaml.safe_dump(data), "   "),
    lambda data: "<<: {kind: Config}\n" + yaml.safe_dump(data).replace("\n", "\r\n"),
)


def some(dice: random.Random, entries: dict[str, Any]) -> dict[str, Any]:
    return {key: value for key, value in entries.items() if dice.random() < 0.3}


def packed(dice: random.Random, pem: str) -> str:
    data = b64(dice.choice([pem, f"# Főtanúsítvány\n{pem}\n\n", pem.replace("\n", "\r\n")]))
    return dice.choice([data, "\n".join(textwrap.wrap(data, 64)) + "\n"])


def generated(dice: random.Random) -> bytes:
    (ca, _), (other, _), (pem, key) = certificate("ca"), certificate("other"), certificate()
    cluster = {"server": dice.choice(list(SERVERS)), **some(dice, {**EMPTY_CLUSTER, "tls-server-name": "kubernetes"})}
    cluster["certificate-authority-data"] = packed(dice, ca + other * dice.choice([0, 1, 140]))
    token = {"token": dice.choice(TOKENS)}
    pair = {
        "client-certificate-data": packed(dice, dice.choice([pem, pem + ca, pem + key])),
        "client-key-data": packed(dice, dice.choice([key, pem + key])),
    }
    user = {**some(dice, EMPTY_USER), **dice.choice([token, pair, token | pair])}
    user |= dice.choice([{}] * 12 + [{name: value} for name, (value, _) in ON_PURPOSE.items()])
    name = dice.choice(NAMES)
    context = {"cluster": name, "user": name, **some(dice, {"namespace": "shop", "unknown": [1]})}
    data: dict[str, Any] = {"current-context": name, **some(dice, {"apiVersion": "v1", "preferences": {}, "x": 1})}
    data |= {"kind": "Config"} if "apiVersion" in data else {}
    others = dice.choice([0, 2, 150])
    for part, body in (("cluster", cluster), ("user", user), ("context", context)):
        odd = [None, {}, {"cluster": "gone"} if part == "context" else {"unknown": 1}]
        entries = [{"name": f"n{number}", part: dice.choice(odd)} for number in range(others)]
        entries += [{"name": "twin", part: body}, {"name": name, part: body}, *dice.choice([[], [None], [{part: {}}]])]
        dice.shuffle(entries)
        data[f"{part}s"] = entries
    return dice.choice(FORMATS)(data).encode(dice.choice(["utf-8", "utf-8", "utf-8-sig", "utf-16"]))


def certificates_in(data: str) -> str:
    found = x509.load_pem_x509_certificates(base64.b64decode(data)) if data else []
    return "".join(one.public_bytes(Encoding.PEM).decode() for one in found)


@pytest.mark.parametrize("seed", SEEDS)
def test_what_kubectl_reads_is_read_alike_or_refused_on_purpose(seed: int, tmp_path: Path) -> None:
    file = tmp_path / "config"
    file.write_bytes(generated(random.Random(seed)))
    program = shutil.which("kubectl") or str(Path(find_helm()).parent / "kubectl")
    command = [program, "--kubeconfig", str(file), "config", "view", "--raw", "--minify", "-o", "json"]
    done = subprocess.run(command, capture_output=True, text=True, check=False, timeout=60)
    assert done.returncode == 0, done.stderr
    seen = json.loads(done.stdout)
    cluster, user, context = (seen[f"{part}s"][0][part] for part in ("cluster", "user", "context"))
    refusals = [f"kubeconfig.{code}" for name, (_, code) in ON_PURPOSE.items() if user.get(name)]
    try:
        record = kubeconfig.parse(text_files.decode(file.read_bytes()), now=NOW)
    except KubeconfigRefused as refused:
        assert [refused.code] == refusals, refused.detail
        return
    assert not refusals
    assert (record.context.name, record.context.namespace) == (seen["current-context"], context.get("namespace", ""))
    assert (record.server.url, record.tls_server_name) == (
        SERVERS[cluster["server"]],
        cluster.get("tls-server-name", ""),
    )
    assert record.authority and record.authority.pem == certificates_in(cluster["certificate-authority-data"])
    assert record.token == user.get("token")
    assert record.secret().get("client_certificate", "") == certificates_in(user.get("client-certificate-data", ""))
