"""A page's addresses of itself lead to its origin in the browser; all other addresses stay as they are."""

from __future__ import annotations

import pytest

from services.pages.rules.redirects import OwnAddresses, names_in_cluster

PAGE = "https://wiki-abc.apps.example.org"
OWN = OwnAddresses(PAGE, names_in_cluster("wiki", "team", "wiki-0", "10.1.2.3"), (80, 3000))


@pytest.mark.parametrize(
    "origin",
    [
        "http://wiki-abc.apps.example.org:3000", "http://WIKI-abc.apps.example.org", "//wiki-abc.apps.example.org:81",
        "http://wiki", "http://wiki.team.svc:3000", "http://wiki.team.svc.cluster.local.", "http://wiki-0:3000",
        "http://wiki-0.wiki.team.svc.corp:3000", "http://10.1.2.3:3000", "http://localhost:3000", "http://[::]:3000",
    ],
)  # fmt: skip
@pytest.mark.parametrize(
    ("header", "value"),
    [
        ("Location", "{}/a%2Fb/?next=http://wiki/#c"),
        ("content-location", "{}"),
        ("Refresh", "0; URL='{}/a'"),
        ("Link", '<{0}/a>; rel="next", <{0}/b>; rel="last"'),
    ],
)
def test_an_address_of_the_page_itself_is_corrected(header: str, value: str, origin: str) -> None:
    assert OWN.corrected(header, value.format(origin)) == value.format(PAGE)


@pytest.mark.parametrize(
    "address",
    [
        "/a?next=http://wiki/", "https://login.example.org/?back=http://wiki:3000/", "http://localhost:8250/callback",
        "http://wiki.other.svc.cluster.local/", "http://wiki.example.org/", "http://wiki:9000/", "http://wiki:x/",
        "http://[/", "http://wiki@login.example.org/", "app://wiki/",
    ],
)  # fmt: skip
def test_another_address_stays(address: str) -> None:
    assert OWN.corrected("Location", address) == address


def test_another_header_stays() -> None:
    assert OWN.corrected("X-Backend", "http://wiki/") == "http://wiki/"
