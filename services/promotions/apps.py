"""The promotions app."""

from django.apps import AppConfig


class PromotionsConfig(AppConfig):
    """Configuration of the promotions app."""

    name = "services.promotions"
    label = api_tag = "promotions"

    def ready(self) -> None:
        """Register the alert source and the operations."""
        from anywhere.operations.access import PLACED_SUBJECTS
        from services.core.models import Service
        from services.promotions import observations  # noqa: F401
        from services.promotions.operations import prepare

        PLACED_SUBJECTS[prepare.SUBJECT] = Service.objects.all()
