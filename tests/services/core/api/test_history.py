"""The revisions that a service can be rolled back to. `anywhere rollback` takes the newest of them."""

from datetime import timedelta

import pytest
from django.utils import timezone

from services.core.models import Revision
from tests.support import factories

pytestmark = pytest.mark.django_db


@pytest.mark.parametrize(
    ("later", "expected"),
    [
        ([], [1]),
        (["change failed"], [2, 1]),
        (["change running"], [2, 1]),
        (["scale failed", "retry failed"], [2, 1]),
        (["change failed", "retry succeeded"], [1]),
        (["rollback queued"], [1]),
        (["rollback failed", "retry failed"], [1]),
        (["change failed", "rollback running"], [2, 1]),
        (["autoscale failed", "back_up failed"], [1]),
    ],
)
@pytest.mark.parametrize("made", ["change succeeded", "change failed"])  # one that became healthy late has failed
def test_the_current_revision_undoes_a_change_that_was_not_applied(made, later, expected):
    """The generation says nothing about it: a failed build does not raise it, and an undone upgrade settles it."""
    user = factories.user()
    organization = factories.organization(owner=user)
    service = factories.service(organization)
    subject = {"subject_type": "service", "subject_id": service.pk}
    operations = [
        factories.operation(
            organization, kind, state=state, created_at=timezone.now() + timedelta(seconds=n), **subject
        )
        for n, (kind, state) in enumerate(map(str.split, [made, *later]))
    ]
    service.revisions.update(status="superseded")
    Revision.objects.create(service=service, number=2, version=service.version, kind="change", operation=operations[0])
    history = factories.client(user).get(f"/api/v1/services/{service.pk}/history/").json()["results"]
    assert [one["revision"] for one in history if one["can_roll_back"]] == expected
