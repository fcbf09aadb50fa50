"""The sharing app."""

from django.apps import AppConfig


class SharingConfig(AppConfig):
    """Configuration of the sharing app."""

    name = "services.sharing"
    label = api_tag = "sharing"

    def ready(self) -> None:
        """Register its operations, and the check of a host's terms before an install."""
        from services.core.actions import service_requests
        from services.core.operations.checks import preflight
        from services.sharing import actions, selectors
        from services.sharing.operations import handlers  # noqa: F401

        service_requests.CHECKS.append(actions.check_operation)
        preflight.INSTALL_REFUSALS.append(selectors.refusal)
