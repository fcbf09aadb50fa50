"""The moves app."""

from django.apps import AppConfig


class MovesConfig(AppConfig):
    """Configuration of the moves app."""

    name = "services.moves"
    label = api_tag = "moves"

    def ready(self) -> None:
        """Register the operation handler, and the checks of other operations and of policies."""
        from services.core.actions import service_requests
        from services.moves import actions, selectors
        from services.moves.operations import move  # noqa: F401
        from services.policies import registry

        service_requests.CHECKS.append(actions.check_operation)
        registry.HOLDS.append(selectors.holds_policy)
