"""Projects and environments."""

from __future__ import annotations

from uuid import UUID

from django.db import models

from anywhere.accounts.models import Organization
from anywhere.clusters.models import Cluster
from anywhere.lib.encryption import Sealed, SealedField
from anywhere.lib.inheritance import TAKEOVERS, Inheritance, Occasion
from anywhere.lib.models import Row
from anywhere.operations.models import Operation
from services.core.models import Service

NAME_LIMIT = 30  # a namespace has room for the names of project and environment


class Project(Row):
    """The environments of one product."""

    organization = models.ForeignKey(Organization, on_delete=models.CASCADE, related_name="projects")
    name = models.CharField(max_length=NAME_LIMIT)
    is_sample = models.BooleanField(default=False)

    PLACE = ("environments__cluster", "environments__namespace")  # for tokens with a limit

    class Meta:
        constraints = [models.UniqueConstraint(fields=["organization", "name"], name="project_name_once")]

    def __str__(self) -> str:
        return self.name


class Environment(Row):
    """A named place. The oldest one of a project is its main environment."""

    project = models.ForeignKey(Project, on_delete=models.CASCADE, related_name="environments")
    name = models.CharField(max_length=NAME_LIMIT)
    cluster = models.ForeignKey(Cluster, on_delete=models.CASCADE, related_name="environments")
    namespace = models.CharField(max_length=63)
    operation = models.ForeignKey(Operation, null=True, on_delete=models.SET_NULL, related_name="+")
    is_copy = models.BooleanField(default=False)
    expires_at = models.DateTimeField(null=True, blank=True)  # only a preview has one
    pending_scrubs = models.JSONField(default=dict, blank=True)  # by service, the commands that have not succeeded yet

    PLACE = ("cluster", "namespace")  # for tokens with a limit

    class Meta:
        constraints = [
            models.UniqueConstraint(fields=["project", "name"], name="environment_name_once"),
            models.UniqueConstraint(fields=["cluster", "namespace"], name="environment_place_once"),
        ]

    def __str__(self) -> str:
        return self.reference

    @property
    def reference(self) -> str:
        """Return "shop/production"."""
        return f"{self.project.name}/{self.name}"

    @property
    def subject(self) -> tuple[str, UUID, str]:
        """Return it as the subject of an operation or an audit entry."""
        return "environment", self.pk, self.reference


class CopiedApp(Row):
    """What an app of a copied environment was given, and what it holds back. The lock of its service guards it."""

    service = models.OneToOneField(Service, on_delete=models.CASCADE, related_name="+")
    given_blob = SealedField()  # the digest of each variable that the portal gave it last
    credentials = models.JSONField(default=list)  # those of them that are its source's, and that nobody has accepted
    held_blob = SealedField()  # its HeldWork; null while nothing waits
    checked_generation = models.PositiveIntegerField(default=0)  # of the service, when it still had those credentials

    given = Sealed("given_blob")
    held = Sealed("held_blob")

    INHERITANCE = Inheritance(
        (Occasion.COPY, Occasion.RESTORE, *TAKEOVERS), by="services.projects.actions.holds.pass_on"
    )

    def __str__(self) -> str:
        return str(self.service_id)
