"""The standbys app."""

from django.apps import AppConfig


class StandbysConfig(AppConfig):
    """Configuration of the standbys app."""

    name = "services.standbys"
    label = api_tag = "standbys"

    def ready(self) -> None:
        """Register the alert source, the operations, and the check that keeps a former primary stopped."""
        from services.core.actions import service_requests
        from services.core.selectors import major_upgrades
        from services.standbys import actions, observations, selectors  # noqa: F401
        from services.standbys.operations import promotion  # noqa: F401

        service_requests.CHECKS.append(actions.check_operation)
        major_upgrades.WARNINGS.append(selectors.upgrade_warnings)
