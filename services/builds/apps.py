"""The builds app."""

from django.apps import AppConfig


class BuildsConfig(AppConfig):
    """Configuration of the builds app."""

    name = "services.builds"
    label = api_tag = "builds"
    default_auto_field = "django.db.models.BigAutoField"
