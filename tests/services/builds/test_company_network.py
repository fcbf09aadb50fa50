"""A build's own containers as processes, behind a proxy that inspects TLS, with real git, registries and crane.

Only the proxy knows the names of the servers, and it signs them with the company's authority.
"""

from __future__ import annotations

import io
import json
import os
import re
import shutil
import subprocess
import tarfile
import zipfile
from base64 import b64decode
from contextlib import ExitStack
from dataclasses import replace
from itertools import count
from pathlib import Path
from typing import Any

import httpx2 as httpx
import pytest

from services.builds.operations import failures
from services.builds.rules import jobs, network, reports
from services.builds.rules.planning import planner, tree
from services.builds.rules.recipes import Recipe, archive_of
from services.builds.rules.registries import ImageRegistry, auths_in, auths_of
from tests.support.build_sources import TOKEN, run, serving_sources
from tests.support.company_proxy import company_proxy
from tests.support.image_registry import registry_server
from tests.support.odd_server import make_certificates

pytestmark = [
    pytest.mark.release("upgrades"),
    pytest.mark.skipif(not shutil.which("crane"), reason="needs crane on the PATH"),
]
USERS = {"images": "pusher", "mirror": "reader", "open": ""}
MIRROR_LOGIN = auths_of({"mirror.company.test": {"username": "reader", "password": "hush"}})
FILES = "https://files.company.test"
# Its programs stand in for those of the images, without its settings: npm's `cafile` would replace the build's CAs.
THIS_MACHINE = {"PATH": os.environ["PATH"], "npm_config_globalconfig": os.devnull}
BASES = ("library/python:3.13", "library/node:24", "library/buildpack-deps:trixie-scm")


def zipped(path: Path, files: dict[str, str]) -> None:
    path.parent.mkdir(parents=True, exist_ok=True)
    with zipfile.ZipFile(path, "w") as archive:
        for name, text in files.items():
            archive.writestr(name, text)


def packed(path: Path, name: str, text: str) -> None:
    with tarfile.open(path, "w:gz") as archive:
        (entry := tarfile.TarInfo(name)).size = len(text)
        archive.addfile(entry, io.BytesIO(text.encode()))


class Company:
    """The servers, and a build with all the settings that they need."""

    def __init__(self, root: Path, stack: ExitStack) -> None:
        self.root, self.numbers = root, count()
        self.ports = {name: stack.enter_context(registry_server(root / name, user)) for name, user in USERS.items()}
        self.sources = stack.enter_context(serving_sources(root, "127.0.0.1"))
        ports = self.ports | {"files": int(self.sources.address.rpartition(":")[2])}
        ca, certificate = make_certificates(root, "*.company.test")
        routes = {f"{name}.company.test:443": port for name, port in ports.items()}
        proxy = stack.enter_context(company_proxy("127.0.0.1", routes, certificate))
        indexes = {
            "PIP_INDEX_URL": f"{FILES}/simple/", "PIP_RETRIES": "0", "PIP_CONFIG_FILE": os.devnull, "GOSUMDB": "off",
            "GOPROXY": f"{FILES}/go", "GOFLAGS": "-mod=mod", "GOTOOLCHAIN": "local", "npm_config_registry": FILES,
        }  # fmt: skip
        self.build = jobs.BuildJob(
            "build", "shop", "owner", "shop", Recipe(url=f"{FILES}/git/private", token=TOKEN), None,
            self.registry("images"), variables=network.proxy_variables(proxy, "") | indexes,
            mirror="mirror.company.test", ca=network.certificates_in(ca.decode()), logins=MIRROR_LOGIN,
        )  # fmt: skip
        self._publish()

    def registry(self, name: str) -> ImageRegistry:
        address = f"{name}.company.test/acme"
        return ImageRegistry(address, address, address, "pusher", "hush", must_be_private=True)

    def _publish(self) -> None:
        """Put a base image for each builder into the mirror, and a dependency for each into the indexes."""
        root, mirror = self.root, f"127.0.0.1:{self.ports['mirror']}"
        packed(root / "lib.tgz", "package/package.json", '{"name": "lib", "version": "1.0.0"}')
        login = auths_of({mirror: {"username": "reader", "password": "hush"}})
        (root / "config.json").write_text(json.dumps({"auths": login}))
        for base in BASES:
            crane = ("env", f"DOCKER_CONFIG={root}", "crane", "append", "--oci-empty-base")
            run(*crane, "-f", "lib.tgz", "-t", f"{mirror}/{base}", cwd=root)
        info = {
            "METADATA": "Metadata-Version: 2.1\nName: lib\nVersion: 1\n",
            "WHEEL": "Wheel-Version: 1.0\n",
            "RECORD": "",
        }
        zipped(root / "simple/lib/lib-1-py3-none-any.whl", {f"lib-1.dist-info/{name}": info[name] for name in info})
        module = {"go.mod": "module company.test/lib\n", "lib.go": "package lib\n"}
        zipped(root / "go/company.test/lib/@v/v1.0.0.zip", {f"company.test/lib@v1.0.0/{n}": module[n] for n in module})
        (root / "go/company.test/lib/@v/v1.0.0.mod").write_text(module["go.mod"])
        (root / "go/company.test/lib/@v/v1.0.0.info").write_text('{"Version": "v1.0.0"}')
        source = {
            "requirements.txt": "lib", "package.json": json.dumps({"dependencies": {"lib": f"{FILES}/lib.tgz"}}),
            "go.mod": "module shop\ngo 1.20\nrequire company.test/lib v1.0.0\n",
            "main.go": 'package main\nimport _ "company.test/lib"\nfunc main() {}\n',
        }  # fmt: skip
        self.sources.commit("private", source)
        self.source = tree.of_archive(archive_of(source), ".")

    def run(self, runtime: str = "python", **changes: Any) -> tuple[str, str]:
        """Run a build into a new repository; return the repository, and the failure's detail if there is one."""
        repository = f"shop{next(self.numbers)}"
        recipe, root = replace(self.build.recipe, builder=runtime), self.root / repository
        build = replace(self.build, repository=repository, plan=planner.make(self.source, recipe), **changes)
        pod, secret = jobs.job(build)["spec"]["template"]["spec"], jobs.secrets(build)[0]
        entries = {key: b64decode(value).decode() for key, value in secret["data"].items()}
        for name in ("app", "cache", "meta", "tmp", "dev", "login", "build-trust"):
            (root / name).mkdir(parents=True)
        (root / "login/config.json").write_text(entries[jobs.LOGINS])

        def local(text: str) -> str:
            text = re.sub(r"(?<![\w/}])/(app|cache|meta|tmp|login|build-trust|dev(?=/term))\b", rf"{root}/\1", text)
            return text.replace("$$", "$").replace("tar -C / ", f"tar -C {root} ")

        for container in (*pod["initContainers"], *pod["containers"]):
            env = {
                one["name"]: local(one["value"]) if "value" in one else entries[one["valueFrom"]["secretKeyRef"]["key"]]
                for one in container["env"]
            }
            done = subprocess.run(
                list(map(local, container["command"])), env=env | THIS_MACHINE, text=True, timeout=120,
                cwd=local(container.get("workingDir", "/tmp")), stdout=subprocess.PIPE, stderr=subprocess.STDOUT,
                check=False,
            )  # fmt: skip
            if done.returncode:
                lines = reports.readable(done.stdout.splitlines())
                return repository, failures.step_failed("pod", container["name"], "Error", lines).detail
        return repository, ""

    def tags(self, name: str, repository: str) -> set[str]:
        address = f"http://127.0.0.1:{self.ports[name]}/v2/acme/{repository}/tags/list"
        return set(httpx.get(address, auth=("pusher", "hush"), trust_env=False).json()["tags"])


@pytest.fixture(scope="module")
def company(helm, tmp_path_factory):
    with ExitStack() as stack, pytest.MonkeyPatch.context() as patch:
        patch.setenv("PATH", str(helm.parent), prepend=os.pathsep)  # bootstrap puts docker-registry there
        yield Company(tmp_path_factory.mktemp("company"), stack)


@pytest.mark.parametrize(
    ("runtime", "program", "installed"),
    [("python", "pip", "app/venv/lib/*/*/lib-1*"), ("node", "npm", "app/src/*/lib"), ("go", "go", "app/bin/shop")],
)
def test_source_dependencies_and_images_pass_the_proxy(company, runtime, program, installed):
    assert shutil.which(program), f"needs {program} on the PATH"
    repository, problem = company.run(runtime)
    assert not problem and "build" in company.tags("images", repository)
    layers = [tarfile.open(path) for path in (company.root / repository / "tmp").glob("*.tar")]  # noqa: SIM115
    assert any(Path(name).match(installed) for layer in layers for name in layer.getnames())
    for layer in layers:
        layer.close()


def test_without_the_authority_the_failure_names_the_setting(company):
    assert "--ca FILE" in company.run(ca="")[1]


def test_a_base_image_needs_a_login_of_the_organization_or_of_a_pull_secret(company):
    assert "--login USER@HOST" in company.run(logins={})[1]
    config = json.dumps({"auths": {"https://mirror.company.test": {"username": "reader", "password": "hush"}}})
    assert company.run("node", logins={}, pull_secrets=auths_in(config))[1] == ""


def test_a_login_for_pulling_does_not_replace_that_for_pushing_to_the_same_host(company):
    logins = MIRROR_LOGIN | auths_of({"images.company.test": {"username": "reader", "password": "hush"}})
    assert company.run("node", logins=logins)[1] == ""


def test_a_repository_that_anybody_can_pull_gets_no_source_unless_that_is_allowed(company):
    repository, problem = company.run("node", registry=company.registry("open"))
    assert "--allow-public" in problem and company.tags("open", repository) == {"empty"}
    repository, problem = company.run("node", registry=replace(company.registry("open"), must_be_private=False))
    assert not problem and "build" in company.tags("open", repository)
