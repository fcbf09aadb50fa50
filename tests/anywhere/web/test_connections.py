"""Tests of the configured URLs of the database, the broker and the portal."""

from __future__ import annotations

import ssl
from typing import Any

import pytest
import redis

from anywhere.lib.env import BadEnvironment
from anywhere.web import connections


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
        ("rediss://cache/0", "rediss://cache/0?ssl_cert_reqs=required"),
        ("valkeys://cache/0?ssl_ca_certs=/ca.pem", "rediss://cache/0?ssl_ca_certs=%2Fca.pem&ssl_cert_reqs=required"),
        ("rediss://cache/0?ssl_cert_reqs=none", "rediss://cache/0?ssl_cert_reqs=none"),
    ],
)
def test_the_broker_url_is_normalized(given: str, expected: str) -> None:
    assert connections.broker_url(given) == expected


def test_the_servers_certificate_is_verified_by_both_clients() -> None:
    url = connections.broker_url("rediss://127.0.0.1:1/0")
    assert connections.celery_tls(url) == {"ssl_cert_reqs": ssl.CERT_REQUIRED}
    connection = redis.Redis.from_url(url).connection_pool.make_connection()
    assert connection.cert_reqs == ssl.CERT_REQUIRED
    assert connections.celery_tls("redis://127.0.0.1:1/0") is None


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
