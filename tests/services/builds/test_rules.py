"""What a build makes of a source, what it says about a failure, and which container gets which credentials."""

from __future__ import annotations

import gzip
import json
import os
import re
import subprocess
import sys
from base64 import b64decode
from importlib.resources import files
from pathlib import Path

import pytest

from anywhere.cli.apps import source_folder
from services.builds.operations import failures
from services.builds.rules import jobs, pushes, reports, variables
from services.builds.rules.planning import tree
from services.builds.rules.planning.plan import BuildPlan, Pick
from services.builds.rules.recipes import Recipe, archive_of
from services.builds.rules.registries import ImageRegistry
from tests.support.build_sources import TOKEN, run, serving_sources


@pytest.fixture
def fetch(tmp_path):
    """Return a function that runs source.sh below a folder, and returns its report, its failing line and its output."""
    script = files("services.builds.rules").joinpath("source.sh").read_text()
    script = re.sub(r"/(app|meta|upload|tmp|dev(?=/term))\b", rf"{tmp_path}/\1", script)
    for name in ("app", "meta", "upload", "tmp", "dev"):
        (tmp_path / name).mkdir()
    (message := tmp_path / "dev/termination-log").touch()

    def fetch(archive=b"", **variables):
        (tmp_path / "upload/part-00").write_bytes(archive)
        env = dict.fromkeys(("GIT_URL", "GIT_REF", "FOLDER", "PRINT"), "")
        env |= {"PATH": os.environ["PATH"], "HOME": str(tmp_path), "DOCKERFILE": "Dockerfile"}
        done = subprocess.run(["sh", "-c", script], env=env | variables, capture_output=True, text=True, check=False)
        (report := reports.BuildReport()).read(message.read_text())
        return report, reports.failing_line(done.stderr.splitlines()), done.stdout.splitlines()

    return fetch


def test_a_job_without_a_plan_prints_what_the_portal_would_have_read(fetch):
    source = {"my app/Procfile": "web: serve", "my app/a.py": "private", "other/Procfile": "web: other"}
    source["my app/package.json"] = " " * (tree.FILE_BYTES + 1)
    source["my app/pnpm-lock.yaml"] = "lockfileVersion: '6.0'" + "\n" * tree.FILE_BYTES
    pattern = tree.read_pattern("my app", "Dockerfile")
    printed = b"".join(b64decode(line[7:]) for line in fetch(archive_of(source), PRINT=pattern)[2] if "files: " in line)
    assert tree.of_archive(printed, pattern) == tree.of_archive(archive_of(source), pattern)
    assert b"private" not in gzip.decompress(printed)


@pytest.mark.parametrize(
    ("variables", "problem"),
    [
        ({}, ""),
        ({"GIT_PASSWORD": "old"}, "access token"),
        ({"GIT_REF": "gone"}, "gone"),
        ({"FOLDER": "x"}, "no folder"),
    ],
)
def test_a_private_commit_is_fetched_or_the_cause_is_named(fetch, tmp_path, variables, problem):
    with serving_sources(tmp_path, "127.0.0.1") as sources:
        first, _ = (sources.commit("private", {"a.py": text}) for text in "12")
        report, line, _ = fetch(
            GIT_URL=sources.url("private"), **{"GIT_PASSWORD": TOKEN, "GIT_REF": first[:8]} | variables
        )
    assert problem in line and report.commit == ("" if problem else first)


def test_an_upload_leaves_out_secrets_and_what_git_ignores(fetch, tmp_path):
    (folder := tmp_path / "work").mkdir()
    for name in ("a.py", ".env", "a.log", ".gitignore"):
        (folder / name).write_text("*.log")
    run("git", "init", cwd=folder)
    fetch(source_folder.pack(folder))
    assert sorted(os.listdir(tmp_path / "app/src")) == [".gitignore", "a.py"]


@pytest.mark.parametrize(
    "log",
    [
        "Collecting x\n>ERROR: No matching distribution found for x\n",
        "npm error code ETARGET\n>npm error notarget No matching version found for x@9.\nnpm error A complete log",
        "# shop\n>./main.go:3:15: undefined: x\n\thave ()",
        "make: compiling\n>Killed",
    ],
)
def test_the_failing_line_is_the_cause_and_not_the_summary(log):
    assert f">{reports.failing_line(log.replace('>', '').splitlines())}" in log.splitlines()


@pytest.mark.parametrize(
    ("log", "way"),
    [
        (["error: [Errno 2] No such file or directory: 'gcc'", *["note"] * 9, "error: failed-wheel"], "no C compiler"),
        (["Kaniko does not support cross-stage bind mounts (from=a) - skipping", "cp: can't stat"], "COPY --from"),
    ],
)
def test_a_cause_above_the_failing_line_gets_its_way_out(log, way):
    assert way in failures.step_failed("pod", "build", "Error", log).detail


@pytest.mark.ci
@pytest.mark.parametrize(("added", "warnings"), [("", 0), ('"flask"', 1)])
def test_a_build_warns_of_a_lock_file_of_uv_that_is_out_of_date(tmp_path, added, warnings):
    script = files("services.builds.rules").joinpath("build.sh").read_text()
    script = re.sub(r"/(app|tmp)\b", rf"{tmp_path}/\1", script)
    for name in ("app", "tmp", "bin"):
        (tmp_path / name).mkdir()
    (tmp_path / "bin/pip").symlink_to("/bin/true")  # uv is on the path already
    env = dict.fromkeys(("PLAN_BUILD", "PLAN_START"), "") | {"PLAN_MANAGER": "uv", "PLAN_INSTALL": "uv sync --frozen"}
    env |= {"PATH": f"{tmp_path}/bin:{Path(sys.executable).parent}:/usr/bin:/bin", "HOME": str(tmp_path)}
    project = '[project]\nname = "shop"\nversion = "1"\nrequires-python = ">=3.11"\ndependencies = [{}]\n'
    (tmp_path / "pyproject.toml").write_text(project.format(""))
    subprocess.run(["uv", "lock", "--offline", "-q"], cwd=tmp_path, env=env, check=True)
    (tmp_path / "pyproject.toml").write_text(project.format(added))
    done = subprocess.run(
        ["sh", "-c", script, "sh", "python"], cwd=tmp_path, env=env, capture_output=True, text=True, check=True
    )
    assert done.stdout.count("Warning: uv.lock does not match") == warnings


@pytest.mark.ci
@pytest.mark.parametrize(("given", "seen"), [("/root/.m2", ""), ("-Pproduction", "-Pproduction")])
def test_mavens_wrapper_gets_the_users_arguments_but_not_the_images_folder(tmp_path, given, seen):
    script = files("services.builds.rules").joinpath("build.sh").read_text()
    script = re.sub(r"/(app|tmp|cache)\b", rf"{tmp_path}/\1", script)
    (tmp_path / "app/src").mkdir(parents=True)
    env = {"PATH": "/usr/bin:/bin", "MAVEN_CONFIG": given, "PLAN_BUILD": 'printf %s "$MAVEN_CONFIG" >arguments'}
    env |= dict.fromkeys(("PLAN_INSTALL", "PLAN_START"), "")
    subprocess.run(["sh", "-c", script, "sh", "java"], cwd=tmp_path, env=env, capture_output=True, check=True)
    assert (tmp_path / "arguments").read_text() == seen


def test_an_annotated_tag_stands_for_its_commit():
    listing = f"003f{'a' * 40} refs/tags/v1\n0041{'b' * 40} refs/tags/v1^{{}}\n0000"
    assert [pushes.listed_commit(listing, ref) for ref in ("v1", "v")] == ["b" * 40, ""]


@pytest.mark.parametrize("runtime", ["python", "dockerfile"])
def test_the_code_of_the_source_runs_without_credentials(runtime):
    registry = ImageRegistry("", "r.example", "r.example", "ci", TOKEN)
    recipe = Recipe(url="https://g.example/a", token=TOKEN)
    job = jobs.job(jobs.BuildJob("b", "n", "o", "r", recipe, BuildPlan(Pick(runtime)), registry))
    (build,) = (one for one in job["spec"]["template"]["spec"]["initContainers"] if one["name"] == "build")
    assert {mount["name"] for mount in build["volumeMounts"]} <= {"app", "cache", "tmp-build"}
    assert "secretKeyRef" not in json.dumps(build) and TOKEN not in json.dumps(job)


def test_a_dockerfile_can_mount_a_chosen_secret_but_not_bake_it_in():
    build = jobs.BuildJob(
        "b", "n", "o", "r", Recipe(), BuildPlan(Pick("dockerfile")), ImageRegistry("", "r.example", "r.example"),
        variables={"KEY": TOKEN, "MODE": "fast"}, secret_names=("KEY",),
    )  # fmt: skip
    command = jobs.job(build)["spec"]["template"]["spec"]["initContainers"][-1]["command"]
    assert [word for word in command if "KEY" in word or "MODE" in word] == [
        "--build-arg=MODE",
        "--secret=id=KEY,env=KEY",
    ]


def test_the_repository_of_a_notebook_gets_no_secret_variable():
    shared = {"NPM_TOKEN": TOKEN, "PIP_INDEX_URL": f"https://ci:{TOKEN}@pypi.example", "PIP_RETRIES": "1"}
    assert variables.of_build(Recipe(url="https://g.example/a", builder="script"), shared, {}) == {"PIP_RETRIES": "1"}


def test_a_build_knows_the_url_of_its_app():
    values = {"env": {"SITE": "${ANYWHERE_APP_URL}/a"}, "ingress": {"enabled": True, "host": "a.test", "tls": "b"}}
    assert variables.of_build(Recipe(), {}, values)["SITE"] == "https://a.test/a"


def test_the_log_of_a_dockerfile_has_its_instructions_and_their_output():
    log = [f'time="now" level=info msg={json.dumps(text)}' for text in ('RUN x "y"', "Cmd: /bin/sh")]
    log += ["/bin/sh: x: not found", "error building image: failed to execute command: exit status 127"]
    assert reports.readable(log) == ['RUN x "y"', *log[2:]]
    assert reports.failing_line(reports.readable(log)) == 'RUN x "y": /bin/sh: x: not found'
