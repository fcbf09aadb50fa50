"""The approvals app."""

from django.apps import AppConfig
from django.db.models.signals import post_delete, post_save


class ApprovalsConfig(AppConfig):
    """Configuration of the approvals app."""

    name = "services.approvals"
    label = api_tag = "approvals"

    def ready(self) -> None:
        """Register the alert source, and the signals from which a request's plan is read."""
        from services.approvals import actions, observations, plans  # noqa: F401

        post_delete.connect(actions.withdraw_with_token, sender="accounts.ApiToken")
        for model in ("accounts.AuditEntry", "operations.Operation", "services.Service"):
            post_save.connect(plans.on_save, sender=model)
