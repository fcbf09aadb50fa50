"""The clusters app."""

from django.apps import AppConfig


class ClustersConfig(AppConfig):
    """Configuration of the clusters app; `ready` registers its operation handlers."""

    name = "anywhere.clusters"
    label = "clusters"
    default_auto_field = "django.db.models.BigAutoField"

    def ready(self) -> None:
        """Register the operation handlers and the alert source for clusters."""
        from anywhere.clusters import observations  # noqa: F401
        from anywhere.clusters.operations import refresh, register, remove  # noqa: F401
