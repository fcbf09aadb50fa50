"""What a month costs when plans and prices change in between."""

from dataclasses import replace
from datetime import UTC, datetime
from decimal import Decimal

import pytest

from services.metering.rules import bill

GIB = 2**30


def at(day, hour=0):
    return datetime(2026, 11, day, hour, tzinfo=UTC)


def span(start, end, plan="small", **fields):
    facts = {"key": "db", "package": "pg", "is_installed": True, "cpu": 0, "memory": 0, "storage": 0}
    return bill.Span(start=start, end=end, plan=plan, **(facts | fields))


def tariff(since, plan="", currency="EUR", **fields):
    facts = dict.fromkeys(("per_hour", "per_cpu_hour", "per_memory_hour", "per_storage_month"), Decimal(0))
    given = {name: Decimal(value) for name, value in fields.items()}
    return bill.Tariff(package="pg", plan=plan, currency=currency, since=since, **(facts | given))


def costs(spans, tariffs):
    start, end = at(1), datetime(2026, 12, 1, tzinfo=UTC)
    return {key: line.costs for key, line in bill.make_lines(spans, tariffs, start, end).items()}


LONG_AGO = datetime(2026, 1, 1, tzinfo=UTC)


@pytest.mark.parametrize(
    ("spans", "tariffs", "expected"),
    [
        ([span(at(1), at(2))], [tariff(LONG_AGO, per_hour="0.5")], {"EUR": Decimal("12.00")}),
        # the part before the month is in the bill of the month before
        ([span(LONG_AGO, at(1, 2))], [tariff(LONG_AGO, per_hour="1")], {"EUR": Decimal("2.00")}),
        # a plan's own price takes precedence over the price for all plans
        ([span(at(1), at(1, 1))], [tariff(LONG_AGO, per_hour="1"), tariff(LONG_AGO, "small", per_hour="3")],
         {"EUR": Decimal("3.00")}),
        # a new price applies from its start time, even in the middle of a span
        ([span(at(1), at(1, 10))], [tariff(LONG_AGO, per_hour="1"), tariff(at(1, 4), per_hour="2")],
         {"EUR": Decimal("16.00")}),
        ([span(at(1), at(1, 10))], [tariff(at(1, 4), per_hour="1")], {"EUR": Decimal("6.00")}),
        ([span(at(1), at(1, 2), cpu=1.5, memory=4 * GIB, storage=730 * GIB)],
         [tariff(LONG_AGO, per_cpu_hour="1", per_memory_hour="0.25", per_storage_month="0.1")],
         {"EUR": Decimal("5.20")}),
        # only the storage of kept data is billed
        ([span(at(1), at(1, 1), "", is_installed=False, storage=730 * GIB)],
         [tariff(LONG_AGO, per_hour="9", per_storage_month="1")], {"EUR": Decimal("1.00")}),
        ([span(at(1), at(2), is_free=True)], [tariff(LONG_AGO, per_hour="1")], {}),
        ([span(at(1), at(2))], [], {}),
        ([span(at(1), at(1, 2))], [tariff(LONG_AGO, per_hour="1"), tariff(at(1, 1), currency="USD", per_hour="2")],
         {"EUR": Decimal("1.00"), "USD": Decimal("2.00")}),
    ],
)  # fmt: skip
def test_costs_are_computed_from_spans_and_tariffs(spans, tariffs, expected):
    assert costs(spans, tariffs) == {"db": expected}


def test_usage_is_summed_in_resource_hours():
    used = [span(at(1), at(1, 3), cpu=2, memory=GIB, storage=10 * GIB), span(at(1, 3), at(1, 4), cpu=4)]
    line = bill.make_lines(used, [], at(1), at(2))["db"]
    assert (line.hours, line.cpu_hours, line.memory_hours, line.storage_hours) == (4, 10, 3, 30)


def test_the_total_is_the_sum_of_what_is_shown():
    used = [span(at(1), at(1, 1), key=number) for number in range(3)]
    lines = bill.make_lines(used, [tariff(LONG_AGO, per_hour="0.005")], at(1), at(2))
    assert bill.total(lines.values()).costs == {"EUR": Decimal("0.03")}  # three times a cent, not 0.015


def test_a_month_ends_where_the_next_begins():
    assert bill.month_of("2026-12") == (datetime(2026, 12, 1, tzinfo=UTC), datetime(2027, 1, 1, tzinfo=UTC))


def announced(day, until, per_hour, **fields):
    return replace(tariff(at(day), per_hour=per_hour, **fields), notice_until=at(until))


TWO = tariff(LONG_AGO, per_hour="2")


@pytest.mark.parametrize(
    ("tariffs", "daily"),
    [
        pytest.param([TWO, announced(3, 8, "5")], {"EUR": 7 * 2 + 3 * 5}, id="rise"),
        pytest.param([TWO, announced(3, 8, "1")], {"EUR": 2 * 2 + 8 * 1}, id="cut"),
        pytest.param([announced(3, 8, "5")], {"EUR": 3 * 5}, id="first price"),
        pytest.param([TWO, announced(3, 8, "1", currency="USD")], {"EUR": 7 * 2, "USD": 3}, id="other currency"),
        pytest.param([TWO, announced(3, 8, "5", plan="small")], {"EUR": 7 * 2 + 3 * 5}, id="own price of the plan"),
        pytest.param([TWO, announced(3, 8, "1", per_cpu_hour="1")], {"EUR": 7 * 2 + 3}, id="one amount rises"),
        pytest.param([TWO, announced(3, 8, "900"), announced(4, 9, "5")], {"EUR": 8 * 2 + 2 * 5}, id="lesser rise"),
        pytest.param([TWO, announced(3, 8, "900"), announced(4, 9, "2")], {"EUR": 10 * 2}, id="taken back"),
        pytest.param([TWO, announced(1, 8, "5")], {"EUR": 10 * 5}, id="installed at the new price"),
    ],
)
def test_only_a_rise_waits_for_its_notice(tariffs, daily):
    assert costs([span(at(1), at(11))], tariffs)["db"] == {currency: 24 * cost for currency, cost in daily.items()}
