"""The rules for the variables, the held work and the queues of a copy."""

from __future__ import annotations

import pytest
import yaml

from services.projects.rules import copied_variables, held_work
from services.projects.rules.copied_values import is_queue
from services.projects.rules.copied_variables import given, read
from tests.support.bundled import CHARTS


@pytest.mark.parametrize(
    ("name", "text", "is_credential"),
    [
        ("MAILGUN_KEY", "key-3c9a71e5b0d4", True),
        ("SUPABASE_SERVICE_ROLE_KEY", "4b7c19e0d2a85f36", True),
        ("DEPLOY_HOOK_URL", "https://deploy.example/a1b2c3", True),
        ("SMTP_URL", "smtp://shop:hunter22@mail.example", True),
        ("SECRET_KEY_BASE", "4b7c19e0d2a85f36", False),
        ("STRIPE_PUBLISHABLE_KEY", "pk_live_4b7c19e0", False),
        ("STORAGE_KEY", "${AWS_SECRET_ACCESS_KEY}", False),
        ("SORT_KEY", "name", False),
        ("MONKEY", "a long enough text", False),
    ],
)
def test_a_plain_variable_is_a_credential_by_its_name_or_text(name, text, is_credential):
    assert copied_variables.credentials(given({name: text}, {})) == [name] * is_credential
    assert given({f"web/{name}": text}, {})[f"web/{name}"].is_secret >= is_credential


def test_a_name_goes_to_the_apps_that_have_it_or_else_to_all():
    present = {"web": read({}, {"secrets.PAY": "live"}), "api": read({"env": {"MODE": "live"}}, {})}
    own = given({"PAY": "test", "NEW": "1", "MODE": "test", "api/MODE": "own"}, {})

    def of_app(app, takes_new=True):
        return copied_variables.patch({}, copied_variables.own_of(app, own, present, takes_new=takes_new))

    assert of_app("web") == {"secrets": {"PAY": "test"}, "env": {"NEW": "1"}}
    assert of_app("api") == {"env": {"MODE": "own", "NEW": "1"}}
    assert of_app("api", takes_new=False) == {"env": {"MODE": "own"}}


def test_the_release_command_of_a_procfile_is_held_and_changes_by_hand_stay():
    workers = [{"name": "mail", "replicas": 2}, {"name": "bills", "replicas": 1}, {"name": "off", "replicas": 0}]
    values = {"release": {"command": ""}, "built": {"processes": {"release": "migrate"}}, "workers": workers}
    work = held_work.of_values(values)
    held = values | held_work.holding(values, work)
    assert held["release"]["command"].startswith("echo") and not any(one["replicas"] for one in held["workers"])
    assert held_work.starting(held, work) == {"release": {"command": None}, "workers": workers}
    edited = {"release": {"command": "seed"}, "workers": [{"name": "mail", "replicas": 5}, held["workers"][1]]}
    assert held_work.starting(edited, work) == {"workers": [{"name": "mail", "replicas": 5}, workers[1]]}
    assert held_work.of_values({"workers": 4, "built": values["built"]}) == {}, "a job has neither"


def test_the_bundled_queues_are_known_by_what_they_declare():
    queues = {path.parent.name for path in CHARTS.glob("*/package.yaml") if is_queue(yaml.safe_load(path.read_text()))}
    assert queues == {"kafka", "nats", "rabbitmq", "valkey"}
