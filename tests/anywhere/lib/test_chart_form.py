"""Tests of the groups of a generated form."""

from __future__ import annotations

import pytest

from anywhere.lib import chart_form

pytestmark = pytest.mark.ci


def order_in(group: str) -> int:
    form = {"properties": {"model": {"type": "string", "title": "Model", "form": {"group": group}}}}
    return int(chart_form.schema(form, {}, {"model": ""})["properties"]["model"]["x-form"]["order"])


def test_a_renamed_group_keeps_its_place_under_its_former_name() -> None:
    assert order_in("Go-live rules") == order_in("Promotion rules") > order_in("Advanced")


def test_an_unknown_group_is_refused() -> None:
    with pytest.raises(ValueError, match="there is no group"):
        order_in("Other")
