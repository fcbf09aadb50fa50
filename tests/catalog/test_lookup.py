"""Finding a package by its name takes few queries, and a package that the person cannot see changes nothing."""

import pytest

from anywhere.lib.errors import NotFoundFault
from catalog import access
from catalog.models import Listing
from tests.support import factories

pytestmark = pytest.mark.django_db


@pytest.mark.parametrize(("listing", "queries"), [(Listing.PUBLIC, 1), (Listing.ORGANIZATION, 2)])
def test_a_public_or_own_package_is_found_without_loading_all_that_is_visible(
    listing, queries, django_assert_num_queries
):
    person = factories.user()
    package = factories.package("web", factories.provider(factories.organization(owner=person)), listing=listing)
    with django_assert_num_queries(queries):
        assert access.get_package(person, "web") == package


def test_a_hidden_package_is_not_found_and_hides_no_other_of_its_name():
    person = factories.user()
    factories.package("web", listing=Listing.ORGANIZATION)
    with pytest.raises(NotFoundFault):
        access.get_package(person, "web")
    repository = factories.provider()
    repository.is_repository = True
    repository.save()
    farther = factories.package("web", repository, listing=Listing.PUBLIC)
    assert access.get_package(person, "web") == farther
