"""The revision that `anywhere rollback` chooses when none is named."""

from types import SimpleNamespace

import pytest

from anywhere.cli.services.services import _before_last_change

HISTORY = [
    {"revision": 2, "status": "current", "can_roll_back": False, "operation_id": "made-2"},
    {"revision": 1, "status": "superseded", "can_roll_back": True, "operation_id": "made-1"},
]


@pytest.mark.parametrize(
    ("later", "expected"),
    [
        ([], 1),
        (["change failed"], 2),
        (["retry failed", "scale failed"], 2),
        (["rollback queued"], 1),
        (["retry failed", "rollback failed"], 1),
        (["rollback running", "change failed"], 2),
        (["back_up failed", "autoscale failed"], 1),
    ],
)
def test_it_undoes_the_last_change_also_when_it_is_repeated(later, expected):
    operations = [dict(zip(("kind", "state"), text.split(), strict=True), id=text) for text in later]
    operations.append({"id": "made-2", "kind": "change", "state": "succeeded"})
    client = SimpleNamespace(org="", pages=lambda path: HISTORY, get=lambda path, **query: {"results": operations})
    assert _before_last_change(client, {"id": "s", "name": "web"}) == expected
