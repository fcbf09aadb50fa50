"""What a password reset leaves of an account that somebody else may have created."""

from __future__ import annotations

import pytest

from anywhere.accounts import password_reset
from anywhere.signon.models import IdentityProvider
from anywhere.web.connections import MailServer
from tests.support import factories, receivers

pytestmark = pytest.mark.ci


@pytest.fixture
def person(db):
    user = factories.user(is_address_confirmed=False)
    factories.organization("acme", owner=user)
    return user


def use(link):
    password_reset.reset_password(link.partition("#")[2], factories.PASSWORD)


def reset_by_mail(person, settings):
    with receivers.mailbox() as box:
        settings.MAIL_SERVER = MailServer("127.0.0.1", box.port)
        password_reset.mail_reset_link(person.email)
    use(box.last_link())


def test_the_mailbox_gets_the_account_without_its_factor_and_its_roles(person, visitor, settings):
    creator = visitor(person)
    creator.add_app()
    reset_by_mail(person, settings)
    assert (creator.email, visitor(person).read("account/")["organizations"]) == (None, [])


def test_the_mailbox_gets_the_account_without_its_identities(person, settings):
    provider = IdentityProvider.objects.create(organization=person.memberships.get().organization)
    provider.identities.create(user=person, subject="creator")
    reset_by_mail(person, settings)
    assert (person.identities.count(), person.memberships.count()) == (0, 0)


def test_an_account_with_only_a_password_keeps_its_roles(person, settings):
    reset_by_mail(person, settings)
    assert person.memberships.count() == 1


@pytest.mark.parametrize("flag", ["is_address_confirmed", "is_staff", None])
def test_other_resets_keep_the_factor_and_the_roles(person, visitor, settings, flag):
    visitor(person).add_app()
    person.refresh_from_db()
    if flag:
        setattr(person, flag, True)
        person.save()
        reset_by_mail(person, settings)
    else:
        use(password_reset.create_reset_link(person, factories.user(is_staff=True)))
    assert visitor().with_password(person).json()["code"] == "auth.second_factor_needed"
    assert person.memberships.count() == 1
