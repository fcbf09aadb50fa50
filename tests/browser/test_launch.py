"""A launch link for notebooks."""

from __future__ import annotations

from collections.abc import Callable

import pytest
from playwright.sync_api import expect

from tests.support.browser import Seat, sign_in

pytestmark = pytest.mark.release("browser")


def test_a_launch_link_fills_in_the_form_after_the_sign_in(sit: Callable[..., Seat]) -> None:
    seat = sit(state=None, width=360)
    page = seat.open("/launch?repo=https://git.example.org/team/course.git&ref=1.10&path=intro.ipynb")
    sign_in(page)
    expect(page.get_by_text("This link launches")).to_contain_text("https://git.example.org/team/course.git")
    expect(page.get_by_label("Branch, tag or commit")).to_have_value("1.10")
    expect(page.get_by_label("Build an image from the repository")).to_be_checked()
    seat.settle()
    assert seat.overflow() <= 0 and seat.violations("dark") == []
