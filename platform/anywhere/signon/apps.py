"""The sign-on app: passwords, second factors and OpenID Connect."""

from __future__ import annotations

from importlib import import_module

from django.apps import AppConfig


class SignOnConfig(AppConfig):
    """Configuration of the sign-on app."""

    name = "anywhere.signon"
    label = "signon"
    api_tag = "accounts"

    def ready(self) -> None:
        """Listen for password resets and changes of administrators."""
        import_module("anywhere.signon.break_glass")
        import_module("anywhere.signon.handover")
