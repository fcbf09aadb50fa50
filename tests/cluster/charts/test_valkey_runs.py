"""Tests of Valkey on a real cluster with a real client. The tests run in order on one release."""

import urllib.request
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import replace

import pytest
import redis

from tests.cluster.charts.postgresql_client import chart_at
from tests.cluster.charts.release import Release, eventually

pytestmark = [pytest.mark.cluster, pytest.mark.release("valkey")]


def containers_of(release: Release) -> list[str]:
    """Return the IDs of all containers, which a restart changes."""
    return [state.container_id for pod in release.pods() for state in pod.status.container_statuses]


@pytest.fixture(scope="module")
def sessions(release: Callable[[str, str], Release]) -> Release:
    """Return the shared release, installed with the small plan in the earlier series."""
    made = release("sessions", "valkey")
    made.install({"serverVersion": "8.1.11"})
    return made


@contextmanager
def connected(release: Release, **login: str | None) -> Iterator[redis.Redis]:
    """Return a real client, through a port-forward, with the credentials of the binding."""
    binding = release.binding()
    known = {"username": binding["username"], "password": binding["password"], **login}
    with release.forwarded(6379) as port:
        store = redis.Redis(port=port, decode_responses=True, socket_timeout=10, **known)
        try:
            yield store
        finally:
            store.close()


def test_a_password_without_a_username_is_accepted(sessions: Release) -> None:
    with connected(sessions, username=None) as store:
        store.set("word", "first")
        assert store.get("word") == "first"
        assert store.config_get("appendonly") == {"appendonly": "yes"}
        assert store.config_get("maxmemory") == {"maxmemory": str(96 * 1024 * 1024)}


def test_access_without_the_password_is_refused(sessions: Release) -> None:
    with connected(sessions, password="wrong-password") as store, pytest.raises(redis.AuthenticationError):
        store.get("word")
    with connected(sessions, username=None, password=None) as store, pytest.raises(redis.AuthenticationError):
        store.get("word")


def test_an_upgrade_keeps_the_data_and_a_downgrade_is_refused(sessions: Release) -> None:
    sessions.install({"settings": {"evictionPolicy": "allkeys-lru"}})
    with connected(sessions) as store:
        assert store.info("server")["valkey_version"].startswith("9.1.")  # a stand-in may lag behind its tag
        assert store.get("word") == "first"
        assert store.config_get("maxmemory-policy") == {"maxmemory-policy": "allkeys-lru"}
    message = sessions.refused({"serverVersion": "8.1.11"})
    assert "Valkey 8.1.11 cannot read data written by Valkey 9.1.4" in message


def test_a_version_that_never_ran_does_not_block_a_downgrade(sessions: Release) -> None:
    assert sessions.apply({"serverVersion": "9.9.99"}).returncode == 0
    eventually(
        lambda: not sessions.ready(), "the pod of the version that does not exist takes the place of the old one"
    )
    sessions.install()
    with connected(sessions) as store:
        assert store.get("word") == "first"


def test_declared_users_may_do_what_is_declared_and_a_change_restarts_nothing(sessions: Release) -> None:
    sessions.install()
    before = containers_of(sessions)
    users = [
        {"name": "web", "keys": ["web:*"]},
        {"name": "reports", "keys": ["web:*"], "commands": "read"},
        {"name": "news", "channels": ["news.*"], "commands": "+@pubsub +ping"},
    ]
    sessions.bring_up({"users": users})
    login = {name: sessions.secret(f"binding-{name}") for name in ("web", "reports", "news")}
    with connected(sessions, username="web", password=login["web"]["password"]) as web:
        assert web.set("web:1", "page")
        assert web.eval("return redis.call('GET', KEYS[1])", 1, "web:1") == "page"
        for forbidden in (lambda: web.set("word", "x"), lambda: web.get("word"), web.flushall):
            with pytest.raises(redis.exceptions.NoPermissionError):
                forbidden()
    with connected(sessions, username="reports", password=login["reports"]["password"]) as reports:
        assert reports.get("web:1") == "page"
        with pytest.raises(redis.exceptions.NoPermissionError):
            reports.set("web:1", "x")
    with connected(sessions, username="news", password=login["news"]["password"]) as news:
        assert news.publish("news.today", "x") == 0
        with pytest.raises(redis.exceptions.NoPermissionError):
            news.publish("other", "x")
    sessions.bring_up({"users": [{"name": "web", "keys": ["web:*", "word"]}]})
    assert sessions.secret("binding-web")["password"] == login["web"]["password"]
    with connected(sessions, username="web", password=login["web"]["password"]) as web:
        assert web.get("word") == "first"
    with connected(sessions, **{key: login["news"][key] for key in ("username", "password")}) as news:
        with pytest.raises(redis.AuthenticationError):
            news.ping()
    assert before == containers_of(sessions)


def test_metrics_come_from_a_user_that_can_read_no_key(sessions: Release) -> None:
    sessions.install({"metrics": {"enabled": True}})
    with (
        sessions.forwarded(9121, "pod/sessions-0") as port,
        urllib.request.urlopen(f"http://127.0.0.1:{port}/metrics", timeout=10) as answer,
    ):
        lines = answer.read().decode().splitlines()
    assert "redis_up 1" in lines
    assert any(line.startswith("redis_memory_max_bytes 1.00663296e+08") for line in lines)
    assert any(line.startswith("redis_instance_info{") and 'role="master"' in line for line in lines)
    assert 'redis_exporter_last_scrape_error{err=""} 0' in lines
    with connected(sessions, username="anywhere-watch", password=sessions.secret("auth")["watch-password"]) as watch:
        for forbidden in (lambda: watch.get("word"), lambda: watch.config_get("*"), watch.client_list):
            with pytest.raises(redis.exceptions.NoPermissionError):
                forbidden()


def test_a_reinstall_keeps_the_data_and_password(sessions: Release) -> None:
    password = sessions.binding()["password"]
    sessions.uninstall()
    assert sessions.claims() == {"data-sessions-0"}
    sessions.install()
    assert sessions.binding()["password"] == password
    with connected(sessions) as store:
        assert store.get("word") == "first"


def test_with_another_user_the_default_one_is_switched_off(sessions: Release) -> None:
    sessions.install({"auth": {"username": "shop", "password": "Chosen,by-a-person"}})
    with connected(sessions) as store:
        assert store.acl_whoami() == "shop"
        assert store.get("word") == "first"
    with connected(sessions, username="default") as store, pytest.raises(redis.AuthenticationError):
        store.get("word")


@pytest.mark.parametrize("commit", ["9e4c5da", "9e9de19f"])
def test_a_released_service_takes_tls_and_users(release, tmp_path, commit: str) -> None:
    cache = release(f"cache-{commit}", "valkey")
    replace(cache, chart=chart_at(commit, tmp_path, "valkey")).bring_up()
    with connected(cache) as store:
        store.set("word", "kept")
    before = cache.binding()
    cache.bring_up({"tls": {"enabled": True}, "users": [{"name": "bi", "keys": ["*"], "commands": "read"}]})
    assert before.items() <= cache.binding().items()
    with connected(cache) as store:
        assert store.get("word") == "kept"
    login = cache.secret("binding-bi")
    verified = {"ssl": True, "ssl_ca_data": login["ca.crt"], "ssl_check_hostname": False}
    with (
        cache.forwarded(6380, f"pod/{cache.name}-0") as port,
        redis.Redis(port=port, username="bi", password=login["password"], **verified) as store,
    ):
        assert store.get("word") == b"kept"
    cache.uninstall()
