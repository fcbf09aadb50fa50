"""Tests of which parts of a login are stored in plain text."""

from base64 import b64encode
from types import SimpleNamespace

import pytest

from services.core.operations.release.binding import _checked_login

NAMES = ("user", "admin-password", "db_pw", "token", "rootPassword")
SECRET = {"data": {name: b64encode(name.encode()).decode() for name in NAMES}}


@pytest.mark.parametrize(("key", "facts"), [("user", {"username": "user"}), *((name, {}) for name in NAMES[1:])])
def test_a_secret_that_a_publisher_calls_a_user_name_is_kept_nowhere(key, facts):
    gateways = SimpleNamespace(kubernetes=SimpleNamespace(find=lambda _: SECRET))
    service = SimpleNamespace(name="shop", namespace="default", package=SimpleNamespace(name="web"))
    login = {"username": {"secret": "shop", "key": key}, "password": {"secret": "shop", "key": "admin-password"}}
    found, shown = _checked_login(service, gateways, login)
    assert (set(found), shown) == ({"username", "password"}, facts)
