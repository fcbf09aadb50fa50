"""The release test's runner, with the real pytest and git, and a cluster tool that only notes its arguments."""

import signal

import pytest

from scripts import release_report, release_test, runner, suite_setup
from scripts.areas import AREAS

pytestmark = pytest.mark.ci
HEAD = "import os, signal, time, pytest\n"
TOOL = '#!/bin/sh\necho "$*" >>"$0.calls"\n[ "$2" != broken ] && echo export KUBECONFIG=/new/cluster\n'


def source(area, body="pass", name="test_it", marks="", alone=True):
    marks += "\n@pytest.mark.alone" * alone
    return f"{HEAD}{marks}\n@pytest.mark.release({area!r})\ndef {name}():\n    {body}\n"


def results(checkout):
    return {area: (run.result, run.counts) for area, run in release_report.read(checkout.root).items()}


@pytest.fixture(autouse=True)
def two_areas(monkeypatch):
    monkeypatch.setattr(release_test, "AREAS", {area: AREAS[area] for area in ("browser", "kafka")})


@pytest.fixture
def interruptible():
    previous = signal.signal(signal.SIGUSR1, lambda *_: runner.interrupted.set())
    yield
    signal.signal(signal.SIGUSR1, previous)
    runner.interrupted.clear()


def test_it_goes_on_after_a_failure_and_does_not_try_it_again(checkout):
    commit = checkout.commit(
        {"tests/test_a.py": source("browser", "assert 1 == 2"), "tests/test_b.py": source("kafka")}
    )
    assert release_test.run_areas(checkout.root, []) == 1
    assert results(checkout) == {"browser": ("failed", "1 failed"), "kafka": ("passed", "1 passed")}
    report = (checkout.root / release_report.FILE).read_text()
    assert f"| kafka | {commit} | passed |" in report
    assert "- **browser:** `tests.test_a.test_it` has failed." in report
    assert "| spark | | not run |" in report

    checkout.commit({})  # the report
    assert release_test.remaining(checkout.root) == []
    assert release_test.run_areas(checkout.root, []) == 1
    checkout.commit({"tests/test_a.py": source("browser")})
    assert release_test.remaining(checkout.root) == ["browser", "kafka"]
    assert release_test.run_areas(checkout.root, ["browser"]) == 0
    assert release_report.read(checkout.root)["kafka"].commit == commit
    assert "has failed" not in (checkout.root / release_report.FILE).read_text()


def test_areas_name_one_commit_although_results_are_committed_between_them(checkout):
    commit = checkout.commit({"tests/test_a.py": source("browser"), "tests/test_b.py": source("kafka")})
    assert release_test.run_areas(checkout.root, ["browser"]) == 0
    checkout.commit({"docs/reference/measurements.md": "A new figure."})

    assert release_test.remaining(checkout.root) == ["kafka"]
    assert release_test.run_areas(checkout.root, []) == 0
    assert {run.commit for run in release_report.read(checkout.root).values()} == {commit}


def test_two_files_run_at_a_time_and_then_what_must_be_alone_even_after_a_failure(checkout, tmp_path):
    def meeting(own, other):
        return f"os.mkdir('{tmp_path / own}')\n    while not os.path.exists('{tmp_path / other}'): time.sleep(0.1)"

    limit = "@pytest.mark.timeout(60)"
    last = f"assert os.path.exists('{tmp_path / 'c'}') and 'PYTEST_XDIST_WORKER' not in os.environ"
    checkout.commit(
        {
            "tests/test_a.py": source("kafka", last),
            "tests/test_b.py": source("kafka", meeting("b", "c"), marks=limit, alone=False),
            "tests/test_c.py": source("kafka", meeting("c", "b"), marks=limit, alone=False),
            "tests/test_d.py": source("kafka", "assert 1 == 2", alone=False),
        }
    )
    assert release_test.run_areas(checkout.root, ["kafka"]) == 1
    assert results(checkout) == {"kafka": ("failed", "3 passed, 1 failed")}


def test_an_interrupted_area_gets_no_result_and_is_the_one_to_resume(checkout, interruptible, capsys):
    interrupting = source("kafka", "os.kill(os.getppid(), signal.SIGUSR1); time.sleep(600)")
    checkout.commit({"tests/test_a.py": source("browser"), "tests/test_b.py": interrupting})
    assert release_test.run_areas(checkout.root, []) == 130
    assert results(checkout) == {"browser": ("passed", "1 passed")}
    assert release_test.remaining(checkout.root) == ["kafka"]
    assert "`make release-test` resumes" in capsys.readouterr().out
    runner.interrupted.clear()
    assert release_test.run_areas(checkout.root, ["browser", "kafka"]) == 130
    assert '`make release-test AREA="kafka"` resumes' in capsys.readouterr().out


def test_only_an_optional_test_may_skip_and_the_report_names_it(checkout):
    skip = "pytest.skip('It needs a GPU.')"
    checkout.commit(
        {
            "tests/test_a.py": source("browser") + source("browser", skip, "test_gpu"),
            "tests/test_b.py": source("kafka") + source("kafka", skip, "test_gpu", "@pytest.mark.optional"),
        }
    )
    assert release_test.run_areas(checkout.root, []) == 1
    assert results(checkout) == {
        "browser": ("failed", "1 passed, 1 failed"),
        "kafka": ("passed", "1 passed, 1 skipped"),
    }
    assert release_report.read(checkout.root)["kafka"].notes == (
        "`tests.test_b.test_gpu` was skipped: It needs a GPU.",
    )


@pytest.mark.parametrize(
    ("body", "minutes", "note"),
    [
        ("time.sleep(600)", 0.02, "The tests were not done within 0.02 minutes."),
        ("os.kill(os.getpid(), signal.SIGKILL)", 45, "pytest has ended with the exit code -9."),
    ],
)
def test_an_area_that_hangs_dies_or_has_no_tests_fails(checkout, monkeypatch, body, minutes, note):
    monkeypatch.setattr(release_test, "MINUTES", minutes)
    checkout.commit({"tests/test_a.py": source("browser", body)})
    assert release_test.run_areas(checkout.root, []) == 1
    assert results(checkout) == {"browser": ("failed", "none"), "kafka": ("failed", "none")}
    assert release_report.read(checkout.root)["browser"].notes == (note,)


def test_the_report_says_when_a_run_was_shortened(monkeypatch):
    monkeypatch.setenv("STEPS", "2")
    monkeypatch.delenv("SHORT", raising=False)
    assert release_test.result_of("abcd1234", []).notes == ("It ran with `STEPS=2`.",)


def test_a_pass_with_uncommitted_changes_is_not_one_of_the_commit(checkout):
    commit = checkout.commit({"tests/test_a.py": source("browser", "assert 1 == 2")})
    (checkout.root / "tests/test_a.py").write_text(source("browser"))
    assert release_test.run_areas(checkout.root, ["browser"]) == 0
    assert release_report.read(checkout.root)["browser"].commit == f"{commit}-dirty"
    checkout.git("checkout", "--quiet", "tests")
    assert "browser" in release_test.remaining(checkout.root)


def test_each_area_gets_its_images_and_a_new_cluster(checkout, tmp_path, monkeypatch):
    tool = tmp_path / "tool"
    tool.write_text(TOOL)
    tool.chmod(0o755)
    monkeypatch.setenv("ANYWHERE_CLUSTER_TOOL", str(tool))
    monkeypatch.setenv("KUBECONFIG", "/production")
    on_new_cluster = "assert os.environ['KUBECONFIG'] == '/new/cluster'"
    checkout.commit(
        {
            "tests/cluster/test_a.py": source("browser", marks="@pytest.mark.images('broken')"),
            "tests/cluster/test_b.py": source("kafka", on_new_cluster, marks="@pytest.mark.images('java', 'kafka')"),
            "tests/cluster/test_c.py": f"{HEAD}@pytest.mark.ci\n@pytest.mark.images('pause')\ndef test_it(): pass",
        }
    )
    assert release_test.run_areas(checkout.root, []) == 1
    assert results(checkout) == {"browser": ("not run", "none"), "kafka": ("passed", "1 passed")}
    assert release_report.read(checkout.root)["browser"].notes == ("Building the image broken has failed.",)
    assert release_test.remaining(checkout.root) == ["browser"]
    start = ["down --wipe", "--name second down --wipe", "images pause"]
    calls = (tmp_path / "tool.calls").read_text().splitlines()
    assert calls == [*start, "images broken", *start, "images java", "images kafka", "up --nodes 3"]


@pytest.mark.parametrize(
    ("text", "message"),
    [
        ("def test_it(): pass", "is slow"),
        (f"{HEAD}@pytest.mark.quick\ndef test_it(): pass", "is slow"),
        (source("kafak"), "takes one of the areas"),
        (f"{HEAD}pytest.importorskip('missing')", "Unexpected skip"),
    ],
    ids=["no marker", "quick", "unknown area", "skipped file"],
)
def test_a_test_that_no_command_would_run_fails_the_collection(checkout, tmp_path, capsys, text, message):
    checkout.commit({"tests/cluster/test_a.py": text})
    with pytest.raises(suite_setup.SetupFailed):
        suite_setup.collect(checkout.root, "tests", tmp_path)
    assert message in capsys.readouterr().out
