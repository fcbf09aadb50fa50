"""The previews app."""

from django.apps import AppConfig


class PreviewsConfig(AppConfig):
    """Configuration of the previews app."""

    name = "services.previews"
    label = api_tag = "previews"
