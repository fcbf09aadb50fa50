"""Tests of the configured URLs of the database, the broker and the portal."""

from __future__ import annotations

from typing import Any

import pytest

from anywhere.lib.env import BadEnvironment
from anywhere.web import connections

LENIENT = "ssl_exclude_verify_flags=VERIFY_X509_STRICT"


def test_a_database_url_sends_nothing_that_a_pooler_refuses() -> None:
    found = connections.database_settings("postgres://me:p%40ss@db.example:6432/shop?sslmode=verify-full")
    assert (found["NAME"], found["USER"], found["PASSWORD"], found["PORT"]) == ("shop", "me", "p@ss", "6432")
    assert found["OPTIONS"] == {"connect_timeout": 5, "sslmode": "verify-full"}


def test_custom_options_in_the_database_url_are_kept() -> None:
    found = connections.database_settings("postgresql://db.example/shop?options=-c%20statement_timeout%3D60000")
    assert found["OPTIONS"] == {"connect_timeout": 5, "options": "-c statement_timeout=60000"}


@pytest.mark.parametrize(
    ("given", "expected"),
    [
        ("", ""),
        ("redis://:secret@cache:6379/2", "redis://:secret@cache:6379/2"),
        ("valkey://cache/0", "redis://cache/0"),
        ("unix:///run/valkey.sock?db=1", "unix:///run/valkey.sock?db=1"),
        ("rediss://cache/0", f"rediss://cache/0?{LENIENT}&ssl_cert_reqs=required"),
        (
            "valkeys://cache/0?ssl_ca_certs=/ca.pem",
            f"rediss://cache/0?ssl_ca_certs=%2Fca.pem&{LENIENT}&ssl_cert_reqs=required",
        ),
        ("rediss://cache/0?ssl_cert_reqs=CERT_NONE", f"rediss://cache/0?ssl_cert_reqs=none&{LENIENT}"),
        ("rediss://cache/0?ssl_cert_reqs=none", f"rediss://cache/0?ssl_cert_reqs=none&{LENIENT}"),
    ],
)
def test_the_broker_url_is_normalized(given: str, expected: str) -> None:
    assert connections.broker_url(given) == expected


def test_a_broker_without_tls_gets_no_options_for_it() -> None:
    assert connections.celery_broker("redis://127.0.0.1:1/0") == ("redis://127.0.0.1:1/0", None)


@pytest.mark.parametrize("given", ["https://Portal.example/", "https://portal.example", " https://portal.example "])
def test_the_public_address_is_an_origin(given: str) -> None:
    assert connections.public_url(given) == "https://portal.example"


@pytest.mark.parametrize(
    ("read", "given", "named"),
    [
        (connections.public_url, "portal.example", "ANYWHERE_PUBLIC_URL"),
        (connections.public_url, "https://example.org/anywhere", "ANYWHERE_PUBLIC_URL"),
        (connections.broker_url, "amqp://rabbit", "REDIS_URL"),
        (connections.broker_url, "rediss://cache?ssl_cert_reqs=sometimes", "ssl_cert_reqs"),
        (connections.database_settings, "mysql://db/x", "DATABASE_URL"),
        (connections.database_settings, "postgresql://db:port/x", "DATABASE_URL"),
    ],
)
def test_an_invalid_setting_stops_the_start_and_names_the_variable(read: Any, given: str, named: str) -> None:
    with pytest.raises(BadEnvironment, match=named):
        read(given)
