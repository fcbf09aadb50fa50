"""The backups app."""

from django.apps import AppConfig


class BackupsConfig(AppConfig):
    """Configuration of the backups app."""

    name = "services.backups"
    label = api_tag = "backups"
    default_auto_field = "django.db.models.BigAutoField"

    def ready(self) -> None:
        """Register the alert source and the operations."""
        from anywhere.operations.access import PLACED_SUBJECTS
        from services.backups import observations  # noqa: F401
        from services.backups.operations import back_up, drill, storage  # noqa: F401
        from services.core.models import Service

        PLACED_SUBJECTS["backups"] = Service.objects.all()
