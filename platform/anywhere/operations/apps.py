"""The operations app."""

from django.apps import AppConfig


class OperationsConfig(AppConfig):
    """Configuration of the operations app."""

    name = "anywhere.operations"
    label = "operations"
    default_auto_field = "django.db.models.BigAutoField"

    def ready(self) -> None:
        """Limit how long an SQL statement may block a request or an operation."""
        from anywhere.lib import statements

        statements.install()
