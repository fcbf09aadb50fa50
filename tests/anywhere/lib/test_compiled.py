"""A compiled queryset returns the same rows as the queryset for each call's parameters, and is built once."""

from __future__ import annotations

from concurrent.futures import ThreadPoolExecutor
from uuid import uuid4

import pytest
from django.db import connection, transaction
from django.db.models.functions import Upper

from anywhere.accounts.models import Membership, Organization
from anywhere.lib.compiled import OneOf, compiled
from anywhere.operations.models import Operation
from tests.support import factories

pytestmark = pytest.mark.django_db


def test_each_call_has_its_own_values_and_the_queryset_is_built_once(django_assert_num_queries):
    first, second, built = factories.organization(), factories.organization(), []

    @compiled
    def members(slug):
        built.append(slug)
        return (
            Membership.objects.select_related("organization")
            .annotate(loud=Upper("organization__slug"))
            .filter(organization__slug=slug)
        )

    for one in (first, second, first):
        Membership.objects.create(organization=one, user=factories.user(), role=10)
        expected = list(Membership.objects.filter(organization=one).order_by("pk"))
        with django_assert_num_queries(2):
            found = members(one.slug).first()
            assert (found, found.organization, found.loud) == (expected[0], one, one.slug.upper())
            assert set(members(one.slug)) == set(expected)
    assert members("' OR '' = '").first() is None
    assert (members(first.slug).exists(), members("%s").exists()) == (True, False)
    assert len(built) == 1


def test_keyword_arguments_choose_the_statement():
    organization = factories.organization()

    @compiled
    def named(wanted, *, by):
        return Organization.objects.filter(**{by: wanted}).values("slug")

    assert (
        list(named(organization.pk, by="pk"))
        == list(named(organization.slug, by="slug"))
        == [{"slug": organization.slug}]
    )


def test_one_of_takes_lists_of_any_length():
    ids = [factories.organization().pk for _ in range(3)]

    @compiled
    def among(wanted, unwanted):
        rows = Organization.objects.filter(OneOf("pk", wanted)).exclude(OneOf("pk", unwanted))
        return rows.values_list("pk", flat=True)

    assert set(among(ids, [])) == set(ids)
    assert set(among([*ids[:2], uuid4()], ids[:1])) == {ids[1]}
    assert list(among([], [])) == []


def test_an_update_writes_only_its_rows_and_json_comes_back_as_it_was():
    organization = factories.organization()
    one, other = (Operation.objects.create(organization=organization, kind="install") for _ in range(2))
    rows = compiled(lambda pk: Operation.objects.filter(pk=pk))

    assert rows(one.pk).update(memory={"text": "100% 'so'"}, started_at=None) == 1
    assert rows(other.pk).update(attempt=3) == 1
    assert rows(uuid4()).update(attempt=4) == 0
    assert [(row.memory, row.attempt) for row in (rows(one.pk).first(), rows(other.pk).first())] == [
        ({"text": "100% 'so'"}, 0),
        ({}, 3),
    ]


@pytest.mark.django_db(transaction=True)
def test_each_thread_uses_its_own_connection():
    organization = factories.organization()
    free = compiled(lambda pk: Organization.objects.select_for_update(skip_locked=True).filter(pk=pk))

    def is_free():
        try:
            with transaction.atomic():
                return free(organization.pk).exists()
        finally:
            connection.close()

    with ThreadPoolExecutor(1) as pool:
        with transaction.atomic():
            assert free(organization.pk).exists()
            assert not pool.submit(is_free).result()
        assert pool.submit(is_free).result()
