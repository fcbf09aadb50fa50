"""The builds app."""

from django.apps import AppConfig


class BuildsConfig(AppConfig):
    """Configuration of the builds app."""

    name = "services.builds"
    label = api_tag = "builds"
    default_auto_field = "django.db.models.BigAutoField"

    def ready(self) -> None:
        """Add the build to each apply, its check to preflight, and the removal of its objects to each uninstall."""
        from services.builds import selectors
        from services.builds.operations import before_apply, images, preflight
        from services.core.actions import service_requests
        from services.core.operations.checks.preflight import PREREQUISITES
        from services.core.operations.release import desired_release
        from services.core.operations.volumes import restoring

        PREREQUISITES.append(preflight.findings)
        desired_release.VALUE_STEPS.append(before_apply.ensure_built)
        restoring.AFTER_UNINSTALL.append(images.delete_objects)
        service_requests.USERS.append(selectors.users_of_registry)
