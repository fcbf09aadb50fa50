"""Who may open the console of a service."""

import httpx2 as httpx

from tests.support.console import ConsolePerson
from tests.support.portal import Portal
from tests.support.waiting import PATIENCE


def assert_closed(portal: Portal, viewer: str, service: str, console: str) -> None:
    """Assert that a viewer can see the service but cannot open its console."""
    seen = httpx.get(
        f"{portal.address}/api/v1/services/{service}/", headers={"Authorization": f"Bearer {viewer}"}, timeout=PATIENCE
    )
    assert seen.status_code == 200
    refused = ConsolePerson(portal, viewer, service, console=console).end()
    assert refused["problem"]["code"] == "forbidden"
