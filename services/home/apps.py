"""The home app."""

from django.apps import AppConfig


class HomeConfig(AppConfig):
    """Configuration of the home app."""

    name = "services.home"
    label = "home"
    api_tag = "services"  # generated clients have the overview there
