"""The promotions app."""

from django.apps import AppConfig


class PromotionsConfig(AppConfig):
    """Configuration of the promotions app."""

    name = "services.promotions"
    label = api_tag = "promotions"

    def ready(self) -> None:
        """Register the alert source, the operations, and what keeps edits from bypassing a gate."""
        from services.core.actions import service_choices
        from services.core.operations.volumes import restoring
        from services.promotions import guards, observations  # noqa: F401
        from services.promotions.operations import prepare

        service_choices.KEPT_VALUES.append(guards.with_current_models)
        service_choices.GUARDS.append(guards.refusals)
        restoring.BEFORE_APPLY.append(prepare.renew_pull_secret)
