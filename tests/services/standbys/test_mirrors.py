"""A standby with a mirror needs no backup, gets the source's address, and is awaited while it makes progress."""

import pytest

from anywhere.lib.errors import UserFault
from catalog.publishing.actions import publish_archive
from services.backups.models import PendingRestore
from services.core.models import Service
from services.standbys import actions, selectors
from services.standbys.operations.servers import ReplayState, Servers
from tests.catalog.archives import chart
from tests.services.core.operations import conftest as core
from tests.services.core.operations.conftest import cell, world
from tests.services.standbys.pair import FILES, Pair

__all__ = ["cell", "world"]
pytestmark = [pytest.mark.ci, pytest.mark.django_db(transaction=True)]
STANDBY = """\
standby:
  enabled: follow
  component: node
  command: [standby]
  mirror: {when: {path: open, equals: true}, values: {source: host}, component: node, command: [mirror]}
"""


def test_the_source_must_be_reachable_and_the_standby_gets_its_address(world):
    files = {
        "package.yaml": core.PACKAGE + STANDBY,
        "values.yaml": FILES["values.yaml"] + "open: false\nhost: ''\nsource: ''\n",
    }
    archive = chart(FILES | files, "store", core.CHART.replace("1.0.0", "1.1.0"))
    world.version = publish_archive(world.version.package.provider, archive)
    assert "Set open=true, host first" in selectors.why_no_standby(world.installed("closed"))

    source = world.installed("db", values={"open": True, "host": "db.example.org"})
    install = actions.request_standby(source, world.owner, cluster=world.cluster, name="copy", namespace="copy")
    values = Service.objects.get(pk=install.subject_id).values
    assert (values["follow"], values["source"], PendingRestore.objects.exists()) == (True, "db.example.org", False)


@pytest.mark.parametrize(
    ("values", "words"),
    [({"encrypted": True}, "after a change of encrypted"), ({"logins": {"app": {"slot": "b"}}}, "rotated passwords")],
)
def test_a_source_takes_no_change_that_its_mirror_could_not_follow(world, values, words):
    pair = Pair(world)
    world.version.definition["standby"]["mirror"] = {"fixed": ["encrypted"]}
    world.version.save()
    with pytest.raises(UserFault) as refusal:
        world.change(pair.source, values=values)
    assert words in refusal.value.detail
    assert world.change(pair.source, values={"encrypted": False})
    assert world.change(world.installed("alone"), values=values)


@pytest.mark.parametrize(("step", "state"), [(1, "succeeded"), (0, "failed")])
def test_a_first_copy_may_take_long_while_what_is_left_shrinks(world, monkeypatch, step, state):
    pair, asked = Pair(world), iter(range(200))

    def replay(*_):
        number = next(asked, None)
        return ReplayState(number is None, None, f"{200 - step * (number or 0)} records left")

    monkeypatch.setattr(Servers, "replay", replay)
    assert pair.end(pair.promote()).state == state
