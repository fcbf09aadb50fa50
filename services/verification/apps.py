"""The verification app."""

from django.apps import AppConfig


class VerificationConfig(AppConfig):
    """Configuration of the verification app."""

    name = "services.verification"
    label = "verification"
    api_tag = "clusters"

    def ready(self) -> None:
        """Register the operation handler."""
        from services.verification.operations import verify_cluster  # noqa: F401
