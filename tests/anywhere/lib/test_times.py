"""RFC 3339 times are read and written in one place."""

from __future__ import annotations

from datetime import UTC, datetime, timedelta, timezone

import pytest

from anywhere.lib.times import format_time, parse_time, require_time, second_prefix

WHOLE = datetime(2030, 1, 31, 8, tzinfo=UTC)
FRACTION = WHOLE.replace(microsecond=999_600)


@pytest.mark.parametrize(
    ("moment", "precision", "text"),
    [
        (WHOLE, "auto", "2030-01-31T08:00:00Z"),
        (FRACTION, "auto", "2030-01-31T08:00:00.999600Z"),
        (FRACTION, "seconds", "2030-01-31T08:00:00Z"),
        (FRACTION, "milliseconds", "2030-01-31T08:00:00.999Z"),
        (WHOLE, "microseconds", "2030-01-31T08:00:00.000000Z"),
        (WHOLE.astimezone(timezone(timedelta(hours=2))), "auto", "2030-01-31T08:00:00Z"),
        (WHOLE.timestamp(), "auto", "2030-01-31T08:00:00Z"),
    ],
)
def test_a_time_is_written_in_utc_and_never_rounded_up(moment, precision, text):
    assert format_time(moment, precision) == text


def test_both_utc_formats_round_trip():
    assert format_time(WHOLE, numeric_offset=True) == "2030-01-31T08:00:00+00:00"
    assert require_time(format_time(FRACTION)) == require_time(format_time(FRACTION, numeric_offset=True)) == FRACTION


def test_the_prefix_of_a_second_sorts_before_its_times():
    assert second_prefix(FRACTION) == "2030-01-31T08:00:00" < format_time(WHOLE, "microseconds")


@pytest.mark.parametrize("text", ["", "yesterday", "2030-02-30T08:00:00Z"])
def test_an_invalid_time_is_none_or_an_error(text):
    assert parse_time(text) is None
    with pytest.raises(ValueError):
        require_time(text)
