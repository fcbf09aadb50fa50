"""The backups app."""

from django.apps import AppConfig


class BackupsConfig(AppConfig):
    """Configuration of the backups app."""

    name = "services.backups"
    label = api_tag = "backups"
    default_auto_field = "django.db.models.BigAutoField"

    def ready(self) -> None:
        """Register the alert source, the operations, and their steps in installs, upgrades and uninstalls."""
        from services.backups import actions, observations  # noqa: F401
        from services.backups.operations import archiving, back_up, before_changes, import_export, restore  # noqa: F401
        from services.core.operations.release import desired_release
        from services.core.operations.volumes import restoring
        from services.policies.kinds import idle

        restoring.BEFORE_APPLY.append(restore.fill_volumes)
        restoring.BEFORE_APPLY.append(before_changes.before_upgrade)
        restoring.BEFORE_APPLY.append(archiving.prepare)
        restoring.AFTER_UNINSTALL.append(archiving.delete_secret)
        desired_release.ADDED_VALUES.append(archiving.added_values)
        restoring.BEFORE_DELETION.append(before_changes.before_deletion)
        restoring.AFTER_SETTLE.append(import_export.import_export)
        idle.LAST_BACKUP.append(actions.backup_if_scheduled)
