"""The approvals app."""

from django.apps import AppConfig
from django.db.models.signals import post_delete, post_save


class ApprovalsConfig(AppConfig):
    """Configuration of the approvals app."""

    name = "services.approvals"
    label = api_tag = "approvals"

    def ready(self) -> None:
        """Register the alert source, and the checks of writes and of access to credentials."""
        from anywhere.lib.api import views
        from services.approvals import actions, credentials, observations, plans  # noqa: F401
        from services.approvals.api.holding import hold_back
        from services.core.live import connection

        views.AROUND_WRITES.append(hold_back)
        connection.BEFORE_REVEAL.append(credentials.require)
        post_delete.connect(actions.withdraw_with_token, sender="accounts.ApiToken")
        for model in ("accounts.AuditEntry", "operations.Operation", "services.Service"):
            post_save.connect(plans.on_save, sender=model)
