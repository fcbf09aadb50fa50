"""The first start creates missing keys; a later start reports them."""

from __future__ import annotations

from pathlib import Path

import pytest

from anywhere.launcher.errors import CannotStart
from anywhere.launcher.keys import load_keys
from anywhere.launcher.options import read_options
from anywhere.launcher.paths import Home
from anywhere.launcher.run import required_keys


@pytest.fixture
def home(tmp_path: Path) -> Home:
    return Home.of(tmp_path / "home")


def used(home: Home) -> None:
    """Create the files that a first run leaves behind."""
    load_keys(home)
    home.write_json("state.json", {"postgres_port": 5432, "prepared": "abc"})
    (home.postgres / "data").mkdir(parents=True)
    (home.postgres / "data" / "PG_VERSION").write_text("18")


def needed(home: Home, **given: str) -> set[str]:
    return required_keys(read_options({"ANYWHERE_HOME": str(home.path)} | given), home, given)


def test_the_first_start_makes_all_secrets_and_the_second_keeps_them(home: Home) -> None:
    assert needed(home) == set()
    made = load_keys(home)
    assert len({made.secret_key, made.field_keys, made.database_password, made.redis_password}) == 4
    assert load_keys(home) == made


@pytest.mark.parametrize("name", ["field_keys", "database_password"])
def test_a_missing_secret_that_protects_data_is_not_regenerated(home: Home, name: str) -> None:
    used(home)
    kept = home.read_json("secrets.json")
    home.write_json("secrets.json", {key: value for key, value in kept.items() if key != name})
    with pytest.raises(CannotStart, match=name):
        load_keys(home, needed(home))
    assert name not in home.read_json("secrets.json")


def test_a_missing_redis_password_is_regenerated(home: Home) -> None:
    used(home)
    kept = home.read_json("secrets.json")
    home.write_json("secrets.json", {key: value for key, value in kept.items() if key != "redis_password"})
    assert load_keys(home, needed(home)).field_keys == kept["field_keys"]


def test_keys_from_the_environment_need_none_in_the_home(home: Home) -> None:
    used(home)
    assert needed(home, ANYWHERE_FIELD_KEYS="k:x") == {"database_password"}
    assert needed(home, DATABASE_URL="postgresql://db/x") == {"field_keys"}


def test_a_home_without_its_database_is_no_first_start(home: Home) -> None:
    used(home)
    (home.postgres / "data" / "PG_VERSION").unlink()
    with pytest.raises(CannotStart, match=str(home.postgres)):
        needed(home)


@pytest.mark.parametrize("text", ["", "{", "[]", "\x00"])
def test_an_empty_or_damaged_file_is_named(home: Home, text: str) -> None:
    for name in ("secrets.json", "state.json"):
        (home.path / name).write_text(text)
        with pytest.raises(CannotStart, match=name):
            home.read_json(name)
