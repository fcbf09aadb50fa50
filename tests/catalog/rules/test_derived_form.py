"""Tests of the form derived for third-party charts, across publishers' styles of writing values."""

from __future__ import annotations

from typing import Any

import yaml

from catalog.rules.derived_form import ask_required, schema_of, with_form
from catalog.rules.required_values import required_by_templates
from catalog.rules.schema import likely_secret_paths, properties, secret_paths
from catalog.rules.validation import problems
from catalog.rules.value_comments import comments, with_commented_keys

VALUES = """\
## @param auth.rootPassword Password for the `root` user. Ignored if an existing secret is given
auth:
  rootPassword: ""
  username: app   # who may sign in
# -- (int) How many copies run
replicaCount: 1
persistence:
  ## Size of the volume
  ## ref: https://example.com/volumes
  size: 8Gi
  storageClass:
settings:
  # The password of the owner
  ownerPassword:
  #  secretKey:
  #  value:
readinessProbe: {initialDelaySeconds: 5}
resources: {requests: {memory: 256Mi}}
metrics: {password: x, resources: {requests: {memory: 1Mi}}}
db: {auth: {password: ""}}
"""


def form_of(text: str, **more: Any) -> tuple[dict[str, dict[str, Any]], dict[str, Any]]:
    values = with_commented_keys(yaml.safe_load(text), text)
    schema = with_form(more.pop("schema", schema_of(values)), values, likely_secret_paths(values), text, **more)
    return {".".join(keys): node for keys, node in properties(schema) if "x-form" in node}, schema


def test_the_form_has_the_essential_values_with_descriptions_from_the_chart():
    form, schema = form_of(VALUES, subcharts={"db"})
    assert {path: node["title"] for path, node in form.items()} == {
        "auth.rootPassword": "Root password",
        "auth.username": "Username",
        "replicaCount": "Replicas",
        "persistence.size": "Disk",
        "persistence.storageClass": "Storage class",
        "settings.ownerPassword.value": "Owner password",
        "resources.requests.memory": "Memory",
    }
    assert form["auth.rootPassword"]["description"].startswith("Password for the `root` user.")
    assert form["auth.username"]["description"] == "who may sign in"
    assert form["replicaCount"]["description"] == "How many copies run"
    assert form["persistence.size"]["description"] == "Size of the volume"
    assert {"auth.rootPassword", "settings.ownerPassword.value", "db.auth.password"} <= set(secret_paths(schema))


def test_guessed_types_refuse_nothing():
    _, schema = form_of(VALUES)
    for value in (None, "{{ .Values.copies }}", 3, True, ["a"]):
        assert problems(schema, {"auth": {"username": value}, "persistence": {"size": value}}) == []


QUESTIONS = [
    {"variable": "shop.name", "label": "Name of the shop", "description": "Shown on every page", "required": True},
    {"variable": "mail.enabled", "label": "Send mail", "type": "boolean", "group": "Mail", "show_subquestion_if": True,
     "subquestions": [{"variable": "mail.secret", "label": "Mail password", "type": "password"}]},
    "not a question",
]  # fmt: skip


def test_the_questions_of_rancher_are_the_form():
    form, schema = form_of("mail: {enabled: false}\n", questions=QUESTIONS)
    assert [(node["title"], node["x-form"]["group"]) for _, node in sorted(form.items())] == [
        ("Send mail", "Mail"),
        ("Mail password", "Basics"),
        ("Name of the shop", "Basics"),
    ]
    assert form["mail.secret"]["x-form"]["showIf"] == {"path": "mail.enabled", "equals": True}
    assert secret_paths(schema) == ["mail.secret"]


def test_what_a_schema_marks_for_a_form_of_onyxia_or_kubeapps_is_the_form():
    onyxia = {"properties": {"git": {"properties": {
        "name": {"title": "Name", "type": "string"},
        "cache": {"title": "Cache", "type": "string", "x-onyxia": {"hidden": True}},
    }}}}  # fmt: skip
    assert list(form_of("git: {name: a}\n", schema=onyxia)[0]) == ["git.name"]
    kubeapps = {"properties": {"size": {"type": "string", "form": True}, "image": {"type": "string"}}}
    assert list(form_of("size: 1Gi\n", schema=kubeapps)[0]) == ["size"]


def test_values_that_templates_require_are_asked_for_first():
    template = b"""{{ required "A licence is needed" .Values.licence }} {{ required "b" .Values.given }}"""
    required = required_by_templates({"templates/a.yaml": template, "README.md": template}, {"given": 1})
    assert required == {"licence": "A licence is needed"}
    schema: dict[str, Any] = {}
    ask_required(schema, required)
    assert schema["properties"]["licence"]["description"] == "A licence is needed"
    schema = {"properties": {"licence": {"type": "string", "description": "It came by mail."}}}
    ask_required(schema, required)
    assert schema["properties"]["licence"]["description"] == "It came by mail."


def test_comments_of_several_documents_are_left_out():
    assert comments("a: 1 # one\n---\nb: 2\n") == {}
