"""Each application is installed, opened, used, drilled and restored with what was entered.

They are in one file, and so take turns: two that start together overload two cores.
"""

from __future__ import annotations

import json

import pytest

from tests.cluster.path.application_life import AWKWARD, BUNDLED, assert_keeps_what_was_entered
from tests.cluster.path.commands import SMALL, done, first_backup

pytestmark = [pytest.mark.cluster, pytest.mark.release("applications"), pytest.mark.images("mariadb", "wordpress")]


@pytest.mark.parametrize("package", [pytest.param(stack, marks=pytest.mark.images(stack)) for stack in BUNDLED])
def test_an_application_keeps_what_was_entered(aw, kubectl, store, name, forward, tmp_path, package):
    assert_keeps_what_was_entered(aw, kubectl, forward, package=package, name=name, folder=tmp_path)


def test_on_an_existing_database_elsewhere_a_drill_fails_without_its_data(aw, kubectl, store, name, tmp_path):
    app, database = f"{name}-app", f"{name}-orders"
    try:
        done(aw, "install", "mariadb", database, *SMALL)
        first_backup(aw, database)  # of the empty database
        (values := tmp_path / "values.json").write_text(json.dumps({"app": AWKWARD}))
        done(aw, "install", "wordpress", name, "--cluster", "real", "--bind", database, "--values", str(values))
        assert [one["name"] for one in aw.json("stacks", "show", name)["members"]] == [app]
        first_backup(aw, app)
        failed = aw.json("backups", "drill", app, "--wait", code=1, seconds=400)
        assert failed["error"]["code"] == "backup.drill_failed" and "has no site" in failed["error"]["detail"]
        done(aw, "backups", "create", database)
        assert done(aw, "backups", "drill", app) == {"counted": {f"{app}-data": "1 post"}}
    finally:
        kubectl("delete", "namespace", database, "--wait=false", check=False)
