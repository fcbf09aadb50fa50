"""Which slices are owed, in which order, and what a run records; in a real repository."""

import math
import time

import pytest

from scripts import checks, owed
from scripts.slices import DATA_SAFETY, SLICES

MOVE, WEBAPP, KAFKA = "services/moves/move.py", "helm-charts/webapp/values.yaml", "helm-charts/kafka/values.yaml"
OF_APPLICATIONS = ["applications", "applications-large", "application-changes"]
OF_MOVES = [
    "moves",
    "path-standby",
    "kafka-standby",
    "path-killed-operations",
    "practice-kills",
    "upgrades",
    "application-changes",
    "portal",
    "sets",
]


class Checkout:
    def __init__(self, root, monkeypatch):
        self.root, self.monkeypatch, self.clock = root, monkeypatch, 1_800_000_000
        owed.git(root, "init", "-q")
        self.commit(owed.RECORD, MOVE)

    def edit(self, *files):
        for file in files:
            (path := self.root / file).parent.mkdir(parents=True, exist_ok=True)
            with path.open("a") as opened:
                opened.write("\n")

    def commit(self, *files):
        self.edit(*files)
        self.clock += 1
        self.monkeypatch.setenv("GIT_COMMITTER_DATE", f"{self.clock} +0000")
        owed.git(self.root, "add", "-A")
        owed.git(self.root, "-c", "user.name=Test", "-c", "user.email=test@example.com", "commit", "-qm", "Change")

    def record_all(self):
        (commit,) = owed.git(self.root, "rev-parse", "HEAD")
        (self.root / owed.RECORD).write_text("".join(f"{name} {commit}\n" for name in SLICES))

    def owed(self):
        return [entry.slice.name for entry in owed.owed(self.root)]

    def take(self, minutes=math.inf, failing=""):
        def run(one, ends):
            return checks.Outcome(checks.slice_tests(one, 1), int(one.name == failing), "", 60)

        wanted = [SLICES[name] for name in self.owed()]
        return [outcome.check.title for outcome in owed.take(self.root, wanted, minutes, run)]


@pytest.fixture
def checkout(tmp_path, monkeypatch):
    monkeypatch.setenv("KUBECONFIG", "kubeconfig")
    monkeypatch.setenv("ANYWHERE_CLUSTER_TOOL", "true")
    return Checkout(tmp_path, monkeypatch)


def test_without_a_recorded_pass_all_are_owed_and_a_change_comes_before_them(checkout):
    assert checkout.owed() == list(SLICES)
    checkout.commit(WEBAPP)
    of_webapp = [*OF_APPLICATIONS, "portal", "path-deploy", "daily-work", "webapp", "registry"]
    assert checkout.owed()[:9] == [*of_webapp, DATA_SAFETY[0].name]


def test_only_a_covered_change_makes_a_slice_owed_until_it_passes(checkout):
    checkout.record_all()
    checkout.commit("docs/concepts.md", "services/moves/README.md")
    assert checkout.owed() == []
    checkout.commit(MOVE)
    assert checkout.owed() == checkout.take() == OF_MOVES
    assert checkout.owed() == []


def test_a_file_that_is_moved_away_counts(checkout):
    checkout.record_all()
    owed.git(checkout.root, "mv", MOVE, "elsewhere.py")
    checkout.commit()
    assert checkout.owed() == OF_MOVES


def test_data_safety_comes_first_and_then_the_latest_change(checkout):
    checkout.record_all()
    for file in (MOVE, KAFKA, WEBAPP):
        checkout.commit(file)
    of_kafka = ["worst-day", "backup-hooks-java", "kafka-standby", "conformance-kafka", "kafka-failures"]
    assert checkout.owed()[:15] == [*OF_APPLICATIONS, *of_kafka, *OF_MOVES[:2], *OF_MOVES[3:6], "portal", "path-deploy"]


@pytest.mark.parametrize("file", [MOVE, "services/moves/new.py"])
def test_an_uncommitted_change_comes_first_and_its_pass_is_not_recorded(checkout, file):
    checkout.record_all()
    checkout.commit(KAFKA)
    checkout.edit(file)
    assert checkout.take()[0] == "moves"
    assert checkout.owed() == OF_MOVES


def test_a_failure_ends_the_run_and_stays_first_until_the_slice_passes(checkout, monkeypatch):
    checkout.record_all()
    checkout.commit(MOVE)
    assert checkout.take(failing="path-standby") == ["moves", "path-standby"]
    owed.git(checkout.root, "checkout", "HEAD~", "--", MOVE)
    checkout.commit(KAFKA)
    monkeypatch.setattr(checks, "ROOT", checkout.root)
    monkeypatch.setattr(checks, "handle_signals", lambda: None)
    assert owed.main(["--minutes", "0"]) == 1
    assert checkout.take()[0] == "path-standby"
    assert owed.main(["--minutes", "0"]) == 0
    assert checkout.owed() == []


def test_a_pass_at_an_unknown_commit_does_not_count_and_a_merge_hides_no_failure(checkout):
    checkout.record_all()
    (commit,) = owed.git(checkout.root, "rev-parse", "HEAD")
    with (checkout.root / owed.RECORD).open("a") as record:
        record.write(f"webapp {'1' * 40}\nmlflow failed\n=======\nmlflow {commit}\n>>>>>>> other\n")
    assert checkout.owed() == ["mlflow", "webapp"]


def test_nothing_starts_without_time_and_cluster_slices_need_the_tool(checkout, monkeypatch):
    checkout.record_all()
    checkout.commit(MOVE)
    assert checkout.take(minutes=1) == []
    monkeypatch.delenv("ANYWHERE_CLUSTER_TOOL")
    assert checkout.take(minutes=2) == ["practice-kills", "upgrades", "portal", "sets"]
    assert checkout.owed() == [*OF_MOVES[:4], "application-changes"]


def test_images_that_fail_fail_the_slice(monkeypatch):
    monkeypatch.setenv("ANYWHERE_CLUSTER_TOOL", "false")
    assert owed.run_tests(SLICES["moves"], math.inf).code == 1


@pytest.mark.parametrize(
    ("printed", "limit", "left", "is_failed"),
    [("2 passed", 600, 2, False), ("FAILED test_it", 600, 2, True), ("2 passed", 2, 600, True)],
    ids=["the run ends", "after a failure", "the slice's own limit"],
)
def test_a_slice_that_is_cut_off_fails_only_by_its_own_fault(monkeypatch, printed, limit, left, is_failed):
    command = ["sh", "-c", f"echo {printed}; sleep 600 | cat"]
    monkeypatch.setattr(checks, "PYTEST", command)
    monkeypatch.setattr(owed, "MINUTES", limit / 60)
    outcome = owed.run_tests(SLICES["browser"], time.monotonic() + left)
    assert (outcome and outcome.code) == (checks.TIMED_OUT if is_failed else None)


@pytest.mark.parametrize(("name", "message"), [("none", "no slice none"), ("moves", "needs $KUBECONFIG")])
def test_a_named_slice_that_cannot_run_is_refused(monkeypatch, capsys, name, message):
    monkeypatch.delenv("KUBECONFIG", raising=False)
    with pytest.raises(SystemExit, match="2"):
        owed.main([name])
    assert message in capsys.readouterr().err
