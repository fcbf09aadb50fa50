"""The revisions that a service can be rolled back to. `anywhere rollback` takes the newest of them."""

import pytest

from services.core.models import Revision
from tests.support import factories

pytestmark = pytest.mark.django_db


@pytest.mark.parametrize(
    ("later", "expected"),
    [
        ([], [1]),
        ([("change", "failed", 3)], [2, 1]),
        ([("scale", "failed", 3), ("retry", "failed", 3)], [2, 1]),
        ([("rollback", "queued", 3)], [1]),
        ([("rollback", "failed", 3), ("retry", "failed", 3)], [1]),
        ([("change", "failed", 3), ("rollback", "running", 4)], [2, 1]),
        ([("autoscale", "failed", 3), ("back_up", "failed", 3)], [1]),
    ],
)
def test_the_current_revision_undoes_a_change_that_was_not_applied(later, expected):
    user = factories.user()
    organization = factories.organization(owner=user)
    service = factories.service(organization, applied_generation=2)
    service.revisions.update(status="superseded")
    Revision.objects.create(service=service, number=2, version=service.version, kind="change")
    subject = {"subject_type": "service", "subject_id": service.pk}
    for kind, state, generation in [("change", "succeeded", 2), *later]:
        factories.operation(organization, kind, state=state, generation=generation, **subject)
    history = factories.client(user).get(f"/api/v1/services/{service.pk}/history/").json()["results"]
    assert [one["revision"] for one in history if one["can_roll_back"]] == expected
