"""`manage.py recover_sign_in`: the way back in when no administrator can sign in."""

from __future__ import annotations

from typing import Any

from django.core.management.base import BaseCommand, CommandError, CommandParser

from anywhere.accounts.models import User
from anywhere.signon import actions, factors, selectors


class Command(BaseCommand):
    """Lets one administrator sign in with a password alone."""

    help = "Remove an administrator's second factors, and stop requiring single sign-on for the portal."

    def add_arguments(self, parser: CommandParser) -> None:
        """Add the administrator's address."""
        parser.add_argument("email")

    def handle(self, *args: Any, **options: Any) -> None:
        """Recover the account; raise CommandError if it is not an administrator's."""
        user = User.objects.filter(email=options["email"].lower(), is_staff=True, is_active=True).first()
        if user is None:
            raise CommandError("No active administrator has this address.")
        factors.reset(user, None)
        if provider := selectors.required_provider():
            actions.require_sso(provider, None, False)
            self.stdout.write("The portal no longer requires single sign-on.")
        self.stdout.write(f"{user.email} can sign in with a password alone.")
