"""Tests of validating a stack's file, and of the install order of its members."""

from __future__ import annotations

import pytest
import yaml
from django.conf import settings

from catalog.charts.reading import stack_schema
from catalog.rules import application
from catalog.rules import stack as rules
from catalog.rules.faults import ArchiveRefused
from catalog.rules.stack import PackageFacts, PackagesMissing
from tests.catalog.stacks import STACK, file_of, stack

FACTS = {
    "store": PackageFacts(("small", "large"), publishes_binding=True, values={"replicas": 1}),
    "app": PackageFacts(("small",), False, {"bindings": {"first": "", "second": ""}}),
}


def read(document, name="pair.yaml"):
    return rules.read(file_of(document), name, stack_schema())


def member(name, *bound_to):
    return {"name": name, "bindings": [{"path": "bindings.x", "member": other} for other in bound_to]}


def names(members):
    return [each["name"] for each in members]


def test_a_member_comes_after_those_it_is_bound_to_else_in_the_order_of_the_file():
    assert names(rules.install_order(STACK["members"])) == ["first", "second", "app"]
    order = rules.install_order([member("d", "c"), member("b"), member("c", "a", "b"), member("a"), member("e")])
    assert names(order) == ["b", "a", "c", "d", "e"]


@pytest.mark.parametrize(
    ("members", "named"),
    [
        ([member("a", "a"), member("b")], r"^a\b"),
        ([member("a", "x"), member("b")], r"^a\b.*\bx\b.*: a, b\b"),
        ([member("a", "b"), member("b", "a")], "a → b → a"),
        (
            [member("z", "a"), member("a", "b"), member("b", "c"), member("c", "a")],
            "a → b → c → a",
        ),
    ],
)
def test_invalid_bindings_are_refused_and_name_the_members(members, named):
    with pytest.raises(ArchiveRefused, match=named):
        rules.install_order(members)


def two(name):
    return [{"name": name, "package": "store", "title": "One"}, {"name": name, "package": "store", "title": "Two"}]


@pytest.mark.parametrize(
    ("changes", "words"),
    [
        ({"apiVersion": "v2"}, "apiVersion"),
        ({"kind": "Package"}, "kind"),
        ({"name": "Pair"}, "name"),
        ({"name": "other"}, "pair.yaml"),
        ({"version": "latest"}, "version"),
        ({"summary": "No full stop"}, "summary"),
        ({"category": "things"}, "category"),
        ({"keywords": []}, "keywords"),
        ({"readme": ""}, "readme"),
        ({"plans": []}, "plans"),
        ({"plans": [{"name": "huge", "title": "Huge", "summary": "Much."}]}, "plans.0.name"),
        ({"plans": [{"name": "small", "title": "A", "summary": "A."}] * 2}, "small"),
        ({"members": [STACK["members"][1]]}, "members"),
        ({"members": two("a")}, " a"),
        ({"members": two("Not_a_name")}, "members.0.name"),
        ({"members": [{**m, "replicas": 3} for m in two("a")]}, "members.0.replicas"),
        ({"members": [{**m, "bindings": [{"path": "a b", "member": "a"}]} for m in two("a")]}, "members.0.bindings"),
        ({"surprise": 1}, "surprise"),
    ],
)
def test_an_invalid_stack_file_is_refused_with_the_location(changes, words):
    with pytest.raises(ArchiveRefused) as refused:
        read(stack(**changes))
    assert refused.value.code == "stack.invalid"
    assert words in refused.value.detail


@pytest.mark.parametrize("data", [b"- a", b"a: &a [*a]", b"\xff", b""])
def test_a_file_that_is_not_a_yaml_mapping_is_refused(data):
    with pytest.raises(ArchiveRefused):
        rules.read(data, "pair.yaml", stack_schema())


def test_a_stack_that_fits_its_packages_passes():
    rules.check(read(STACK), FACTS)


def test_a_stack_whose_packages_are_not_there_is_not_offered():
    with pytest.raises(PackagesMissing, match="^app, store "):
        rules.check(STACK, {})
    with pytest.raises(PackagesMissing, match="^app "):
        rules.check(STACK, {"store": FACTS["store"]})


@pytest.mark.parametrize(
    ("package", "facts", "named"),
    [
        ("store", PackageFacts(("small",), True), ["first", "store", "large", "small"]),
        ("store", PackageFacts(("small", "large"), False), ["app", "first"]),
        ("app", PackageFacts(("small",), False, {}), ["app", "bindings.first"]),
    ],
)
def test_a_stack_that_does_not_fit_its_packages_is_refused_and_says_where(package, facts, named):
    with pytest.raises(ArchiveRefused) as refused:
        rules.check(STACK, {**FACTS, package: facts})
    assert all(one in refused.value.detail for one in named)


def test_a_value_to_bind_with_may_be_only_in_the_schema():
    text = {"type": "string"}
    schema = {"properties": {"bindings": {"properties": {"first": text, "second": text}}}}
    rules.check(STACK, {**FACTS, "app": PackageFacts(("small",), False, {}, schema)})


def test_omitting_an_optional_member_removes_the_bindings_to_it():
    kept = rules.members_without(STACK["members"], ["second"])
    assert names(kept) == ["first", "app"]
    assert [binding["member"] for binding in kept[1]["bindings"]] == ["first"]
    assert names(rules.members_without(STACK["members"], [])) == ["first", "second", "app"]


@pytest.mark.parametrize(
    ("without", "named"),
    [("first", "^first "), ("x", r"^x .*: app, first, second\b")],
)
def test_other_members_cannot_be_left_out(without, named):
    with pytest.raises(ValueError, match=named):
        rules.members_without(STACK["members"], [without])


def test_the_names_of_secrets_are_put_at_the_paths_of_the_bindings():
    app = STACK["members"][0]
    secrets = {"first": "x-first-binding", "second": "x-second-binding"}
    assert rules.with_bindings({"replicas": 2}, app, secrets) == {
        "replicas": 2, "bindings": {"first": "x-first-binding", "second": "x-second-binding"},
    }  # fmt: skip


@pytest.mark.parametrize("path", sorted((settings.ROOT / "helm-charts/stacks").glob("*.yaml")), ids=lambda p: p.stem)
def test_the_bundled_stacks_are_valid(path):
    parsed = rules.read(path.read_bytes(), path.name, stack_schema())
    sizes = 1 if path.stem == "recommender-stack" else 2 if application.member_of(parsed) else 3
    plans = ["small", "standard", "large"][:sizes]  # an example has one size, and an application is one pod
    assert [plan["name"] for plan in parsed["plans"]] == plans
    assert yaml.safe_load(path.read_text())["members"][-1]["bindings"], "the last one is bound to the others"
