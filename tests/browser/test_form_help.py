"""The help of a form field is one line until it is expanded; only a real layout can show that."""

from collections.abc import Callable

from playwright.sync_api import expect

from tests.browser.conftest import Api
from tests.support.browser import Seat
from tests.support.wording import exported


def test_long_help_is_one_line_until_more_is_pressed(sit: Callable[..., Seat], api: Api) -> None:
    page = sit().open(f"/o/{api.organization('form-help')}/catalogue/postgresql/install")
    short, long = (page.locator(f'[data-path="{path}"] .help') for path in ("auth.database", "replicas"))
    more = long.get_by_role("button", name=exported("lib/form/texts", "formTexts.more"))
    more.wait_for()
    line = short.evaluate("(help) => help.offsetHeight")
    expect(short.get_by_role("button")).to_have_count(0)
    assert long.evaluate("(help) => help.offsetHeight") < 2 * line
    more.press("Enter")
    expect(long.get_by_role("button")).to_have_attribute("aria-expanded", "true")
    assert long.evaluate("(help) => help.offsetHeight") > 1.9 * line
