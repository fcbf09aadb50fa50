"""The backups app."""

from django.apps import AppConfig


class BackupsConfig(AppConfig):
    """Configuration of the backups app."""

    name = "services.backups"
    label = api_tag = "backups"
    default_auto_field = "django.db.models.BigAutoField"

    def ready(self) -> None:
        """Register the alert source, the operations, and the step of an install that restores."""
        from services.backups import observations  # noqa: F401
        from services.backups.operations import back_up, restore  # noqa: F401
        from services.core.operations import restoring

        restoring.BEFORE_APPLY.append(restore.fill_volumes)
