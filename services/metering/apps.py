"""The metering app."""

from django.apps import AppConfig


class MeteringConfig(AppConfig):
    """Configuration of the metering app."""

    name = "services.metering"
    label = api_tag = "metering"
    default_auto_field = "django.db.models.BigAutoField"
