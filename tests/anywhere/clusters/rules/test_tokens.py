"""Tokens are renewed early, so that a portal that is off for a night keeps its clusters."""

from __future__ import annotations

from datetime import UTC, datetime, timedelta

import pytest

from anywhere.clusters.rules.tokens import renewal_time

NOW = datetime(2026, 3, 1, tzinfo=UTC)


@pytest.mark.parametrize(
    ("life", "renewed_after"),
    [
        (timedelta(days=30), timedelta(days=1)),
        (timedelta(days=1), timedelta(hours=2)),  # AKS and EKS: the portal may be off for 22 hours
        (timedelta(hours=1), timedelta(minutes=5)),
        (timedelta(minutes=10), timedelta(minutes=1)),
        (timedelta(minutes=-1), timedelta(minutes=1)),
    ],
)
def test_a_token_is_renewed_after_a_twelfth_of_its_life_between_a_minute_and_a_day(life, renewed_after):
    assert renewal_time(NOW, NOW + life) == NOW + renewed_after


def test_a_token_that_does_not_expire_is_not_renewed():
    assert renewal_time(NOW, None) is None
