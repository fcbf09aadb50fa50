"""Which environments have previews, and the pull requests that are known."""

from __future__ import annotations

from django.db import models

from anywhere.lib.encryption import Sealed, SealedField
from anywhere.lib.models import Row
from services.projects.models import Environment


class PreviewSettings(Row):
    """How an environment is copied for pull requests. `options` are those of a copy, with the id of its cluster."""

    source = models.OneToOneField(Environment, on_delete=models.CASCADE, related_name="+")
    enabled = models.BooleanField(default=False)
    requested_by = models.ForeignKey("accounts.User", null=True, on_delete=models.SET_NULL, related_name="+")
    options = models.JSONField(default=dict)
    source_cluster = models.UUIDField(null=True)  # when they were saved: an approval holds for that cluster only
    limit = models.PositiveSmallIntegerField(default=5)
    hours = models.PositiveSmallIntegerField(default=72)
    secret_blob = SealedField()
    tokens_blob = SealedField()  # for commit statuses, by the origin of the git host that it was given for
    variables_blob = SealedField()  # the previews' own: {"plain": {name: text}, "secret": {name: text}}
    fork_variables = models.JSONField(default=list)  # the names of those that a preview gets without being trusted
    repositories = models.JSONField(default=dict)  # the paths that each has had, by its identity on the git host

    variables = Sealed("variables_blob")
    secret = Sealed("secret_blob")
    tokens = Sealed("tokens_blob")

    def __str__(self) -> str:
        return str(self.source_id)


class Preview(Row):
    """A pull request. It outlives its settings until its environment is removed."""

    settings = models.ForeignKey(PreviewSettings, null=True, on_delete=models.SET_NULL, related_name="previews")
    organization = models.ForeignKey("accounts.Organization", on_delete=models.CASCADE, related_name="+")
    # as the git host has reported it
    host = models.CharField(max_length=10)
    repository = models.CharField(max_length=300)
    number = models.PositiveIntegerField()
    title = models.CharField(max_length=200)
    url = models.CharField(max_length=500)
    commit = models.CharField(max_length=64)
    is_fork = models.BooleanField()
    is_bot = models.BooleanField(default=False)
    is_open = models.BooleanField()
    changed_at = models.DateTimeField(null=True)
    expires_at = models.DateTimeField()
    # as a member has allowed it, for a fork or a bot
    allowed_commit = models.CharField(max_length=64, blank=True)
    is_trusted = models.BooleanField(default=False)
    # what the portal has done
    environment = models.OneToOneField(Environment, null=True, on_delete=models.SET_NULL, related_name="+")
    deployed_commit = models.CharField(max_length=64, blank=True)
    has_secrets = models.BooleanField(default=False)
    options = models.JSONField(default=dict)  # those of its settings, when its environment was made
    problem = models.TextField(blank=True)
    reported = models.CharField(max_length=80, blank=True)  # the commit and the state that the git host was told
    unfinished_commit = models.CharField(max_length=64, blank=True)  # whose status on the git host has yet to end
    report_problem = models.TextField(blank=True)
    due_at = models.DateTimeField(db_index=True)

    class Meta:
        constraints = [models.UniqueConstraint(fields=["settings", "repository", "number"], name="preview_once")]

    def __str__(self) -> str:
        return f"{self.repository}#{self.number}"

    @property
    def is_unread(self) -> bool:
        """Return whether it brings code that no member has written: that of a fork, or a bot's new dependency."""
        return self.is_fork or self.is_bot

    @property
    def needs_permission(self) -> bool:
        """Return whether it comes from a fork or a bot, and no member has allowed its commit."""
        return self.is_unread and self.allowed_commit != self.commit

    @property
    def paths(self) -> list[str]:
        """Return the present and the former paths of its repository."""
        known = self.settings.repositories.values() if self.settings else ()
        return next((paths for paths in known if self.repository in paths), [self.repository])
