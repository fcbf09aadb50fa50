"""The chart that is made of an application's description."""

from __future__ import annotations

import os
import subprocess

import pytest
import yaml

from anywhere.operations.models import Operation
from catalog.charts import bundled
from catalog.models import Version
from catalog.publishing.actions import publish_bundled, publish_bundled_stacks
from catalog.rules import application
from services.backups.rules import copies
from services.core.actions.service_choices import choice_after_change, guard_problems
from services.core.selectors.effective_values import server_version
from services.rollouts.targets import Target, next_target
from tests.support import factories
from tests.support.bundled import CHARTS

pytestmark = pytest.mark.ci

APPLICATIONS = {path.stem: chart[1] for path in bundled.stacks(CHARTS) if (chart := bundled.application_chart(path))}


@pytest.mark.parametrize("name", APPLICATIONS)
def test_an_application_is_short_and_its_scripts_are_valid(name):
    assert len((CHARTS / "stacks" / f"{name}.yaml").read_text().splitlines()) <= 120
    values, package = (yaml.safe_load(APPLICATIONS[name][file]) for file in ("values.yaml", "package.yaml"))
    assert values["image"]["tag"].startswith(values["serverVersion"])
    for script in (values["command"], package["drill"][0]["count"]):
        subprocess.run(["sh", "-n"], input=script, text=True, check=True)


def test_the_set_up_runs_once_for_a_version_and_a_database_and_a_drill_needs_its_mark(tmp_path):
    def start(version="1.0", set_up="echo set up", **variables):
        script = application.COMMAND.format(path=tmp_path, configure="", set_up=set_up, start="echo up")
        env = {"PATH": os.environ["PATH"], "PGHOST": "db", "ANYWHERE_APP_VERSION": version, **variables}
        return subprocess.run(["sh", "-c", script], env=env, capture_output=True, text=True, check=False).stdout.split()

    assert start(ANYWHERE_DRILL="1") == start(set_up="false") == []
    assert [start(), start(), start("1.1")] == [["set", "up", "up"], ["up"], ["set", "up", "up"]]
    assert [start("1.1", PGHOST="other", ANYWHERE_DRILL="1"), start("1.1", PGHOST="other")[0]] == [["up"], "set"]


def publish_gitea(folder, servers):
    """Return the published versions of Gitea's chart, given the server of each version."""
    for name in ("webapp", "common", "kit", "postgresql"):
        (folder / name).symlink_to(CHARTS / name)
    (folder / "stacks").mkdir()
    publish_bundled(folder)
    stack = yaml.safe_load((CHARTS / "stacks/gitea.yaml").read_text())
    for stack["version"], stack["members"][1]["application"]["version"] in servers.items():
        (folder / "stacks/gitea.yaml").write_text(yaml.safe_dump(stack))
        publish_bundled_stacks(folder)
    return Version.objects.filter(package__name="gitea-app").order_by("position")


@pytest.mark.django_db
def test_a_release_that_a_user_chose_stays_until_the_package_has_a_later_one(tmp_path):
    first, behind, ahead = publish_gitea(tmp_path, {"1.0.0": "28.4.0", "1.0.1": "28.4.1", "1.0.2": "28.4.3"})
    service = factories.service(factories.organization("acme"), package=first.package, version=first, plan="small")
    choice = choice_after_change(service, {"values": {"serverVersion": "28.4.2"}})
    assert guard_problems(service, choice) == []
    service.values = choice.values
    service.revisions.update(values=choice.values, plan="small")

    updated = choice_after_change(service, {"version": behind})
    assert (server_version(behind, "small", updated.values), guard_problems(service, updated)) == ("28.4.2", [])
    reset = choice_after_change(service, {"version": behind, "values": {}})
    assert [problem["code"] for problem in guard_problems(service, reset)] == ["guard.no-downgrade"]
    service.version = ahead
    assert next_target(service, "patch")[0] == Target("28.4.3", "serverVersion")


@pytest.mark.django_db
def test_the_update_policy_takes_the_next_version_at_its_level_and_there_is_no_way_back(tmp_path):
    def refused():
        return [one["path"] for one in guard_problems(service, choice_after_change(service, {"version": old}))]

    old, new = publish_gitea(tmp_path, {"1.0.0": "1.25.5", "1.1.0": "1.26.0"})
    service = factories.service(factories.organization("acme"), package=old.package, version=old, plan="small")
    assert (next_target(service, "patch")[0], next_target(service, "minor")[0].row) == (None, new)
    service.version = new
    service.revisions.update(version=new, plan="small")
    assert refused() == ["serverVersion"]

    service.revisions.update(version=old)
    failed = Operation.objects.create(organization=service.organization, kind="change", state="failed")
    service.revisions.create(number=2, version=new, plan="small", status="failed", operation=failed)
    service.verdict = "failed"
    for code, service.health_code, expected in (
        ("container.exited", "", ["serverVersion"]), ("settle.too_slow", "pod.starting", ["serverVersion"]),
        ("image.not_found", "", []), ("settle.too_slow", "image.registry_unreachable", []),
    ):  # fmt: skip
        Operation.objects.filter(pk=failed.pk).update(error={"code": code})
        assert refused() == expected, code


def test_a_copy_of_gitea_is_paused_and_the_plan_warns_about_a_version_that_cannot_be():
    package = yaml.safe_load(APPLICATIONS["gitea"]["package.yaml"])
    (paused,), (earlier,) = (copies.declared(package, version, {}, is_standby=False) for version in ("2.1.0", "2.0.0"))
    assert paused.patch == {"env": {"ANYWHERE_PAUSED": "1"}}
    assert "cannot pause" in earlier.reason and "cannot pause" not in paused.reason
