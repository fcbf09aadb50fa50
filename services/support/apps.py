"""The support app."""

from django.apps import AppConfig
from django.db.models.signals import post_delete, post_save


class SupportConfig(AppConfig):
    """Configuration of the support app."""

    name = "services.support"
    label = api_tag = "support"
    default_auto_field = "django.db.models.BigAutoField"

    def ready(self) -> None:
        """Register the alert sources, follow acknowledgements, and end support requests with their author's role."""
        from services.support import alert_source  # noqa: F401
        from services.support.actions.incidents import acknowledge_with_alert
        from services.support.actions.requests import end_with_role

        post_save.connect(acknowledge_with_alert, sender="alerts.Alert")
        post_delete.connect(end_with_role, sender="accounts.Membership")
        for model in ("accounts.Membership", "accounts.User"):
            post_save.connect(end_with_role, sender=model)
