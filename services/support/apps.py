"""The support app."""

from django.apps import AppConfig
from django.db.models.signals import post_delete, post_save


class SupportConfig(AppConfig):
    """Configuration of the support app."""

    name = "services.support"
    label = api_tag = "support"
    default_auto_field = "django.db.models.BigAutoField"

    def ready(self) -> None:
        """Register the alert source for support requests, and end them with the role of their author."""
        from services.support import alert_source  # noqa: F401
        from services.support.actions.requests import end_with_role

        post_delete.connect(end_with_role, sender="accounts.Membership")
        for model in ("accounts.Membership", "accounts.User"):
            post_save.connect(end_with_role, sender=model)
