"""The accounts app."""

from importlib import import_module

from django.apps import AppConfig


class AccountsConfig(AppConfig):
    """Configuration of the accounts app."""

    name = "anywhere.accounts"
    label = "accounts"
    default_auto_field = "django.db.models.BigAutoField"

    def ready(self) -> None:
        """Register the OpenAPI extension for bearer tokens, and the signals of revocations and sign-up limits."""
        import_module("anywhere.accounts.api.schema")
        import_module("anywhere.accounts.revocations")
        import_module("anywhere.accounts.sign_up_limits").connect()
