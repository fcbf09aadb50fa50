"""Models for users, their organizations, their API tokens and the audit trail."""

from __future__ import annotations

from functools import cached_property
from typing import Any
from uuid import UUID

from django.contrib.auth.models import AbstractBaseUser, BaseUserManager, PermissionsMixin
from django.db import models
from django.db.models.functions import Lower
from django.utils import timezone

from anywhere.accounts.limits import Limit, Place
from anywhere.lib.encryption import Sealed, SealedField
from anywhere.lib.models import Row

SECOND_FACTOR = "second_factor"  # a proof; the others name an identity provider
DIRECT = "direct"  # the source of a role that an owner gave to the person


class PlaceLimit(Row):
    """The place of the environment to which an owner has limited a person, if any."""

    cluster_id = models.UUIDField(null=True, blank=True)  # no foreign key: the limit outlives cluster and environment
    namespace = models.CharField(max_length=63, blank=True, default="", db_default="")

    class Meta:
        abstract = True

    @property
    def place(self) -> Place | None:
        """Return the place, or None without a limit."""
        return Place(self.cluster_id, self.namespace) if self.cluster_id else None

    def set_place(self, place: Place | None) -> None:
        """Set or lift the limit, without saving."""
        self.cluster_id, self.namespace = place or (None, "")


def has_limits(user: str) -> models.Exists:
    """Return the annotation that spares `User.limits` its query; `user` is the path to the person."""
    return models.Exists(Membership.objects.filter(user=models.OuterRef(user), limited_at__isnull=False))


class Allowance(Row):
    """The sign-up limits that some people and organizations share; see `sign_up_limits`."""

    mailbox = models.CharField(max_length=254, null=True, blank=True, unique=True)  # the same for all its aliases

    def __str__(self) -> str:
        return str(self.pk)


class AllowanceUse(Row):
    """Mails, invitations or uploads that count against an allowance for some days."""

    allowance = models.ForeignKey(Allowance, on_delete=models.CASCADE, related_name="+")
    kind = models.CharField(max_length=20)
    amount = models.PositiveIntegerField()

    def __str__(self) -> str:
        return f"{self.amount} {self.kind}"


class UserManager(BaseUserManager["User"]):
    """Creates users that are identified by their e-mail address."""

    def create_user(self, email: str, password: str | None = None, **extra: Any) -> User:
        """Return a new saved user."""
        user = self.model(email=email.strip().lower(), **extra)
        user.set_password(password)
        user.save(using=self._db)
        return user

    def get(self, *args: Any, **kwargs: Any) -> User:
        """Return a user with `may_have_limits` known. Django loads the person of a session by this."""
        user = self.annotate(has_limits=has_limits("pk")).get(*args, **kwargs)
        user.may_have_limits = user.has_limits
        return user

    def create_superuser(self, email: str, password: str | None = None, **extra: Any) -> User:
        """Return a new saved administrator."""
        return self.create_user(email, password, is_staff=True, is_superuser=True, **extra)


class User(Row, AbstractBaseUser, PermissionsMixin):
    """A person or a service account, identified by e-mail address; `is_staff` marks an administrator of the portal."""

    email = models.EmailField(unique=True)
    name = models.CharField(max_length=120, blank=True)
    time_zone = models.CharField(max_length=60, blank=True, db_default="")  # an IANA time zone name
    # False if only an organization vouches for the address: the account may belong to somebody else.
    is_address_confirmed = models.BooleanField(default=True, db_default=True)
    last_disabled_at = models.DateTimeField(null=True, blank=True)
    is_active = models.BooleanField(default=True)
    is_staff = models.BooleanField(default=False)
    is_service_account = models.BooleanField(default=False, db_default=False)
    allowance = models.ForeignKey(Allowance, null=True, blank=True, on_delete=models.PROTECT, related_name="+")

    token: ApiToken | None = None  # that authenticated the request; not stored
    proofs: list[str] | None = None  # how the person of the request signed in; None for machines and background work
    may_have_limits = True  # False if the query that authenticated the request saw none

    objects = UserManager()
    USERNAME_FIELD = "email"
    REQUIRED_FIELDS = []

    class Meta:
        constraints = [models.UniqueConstraint(Lower("email"), name="user_email_once")]

    def __str__(self) -> str:
        return self.email

    @cached_property
    def limits(self) -> dict[UUID, Limit]:
        """Return the limits of the person's memberships, by organization."""
        rows = self.memberships.exclude(limited_at=None) if self.may_have_limits else ()
        return {row.organization_id: Limit(row.cluster_id, row.namespace, row.limited_at) for row in rows}

    def get_session_auth_hash(self) -> str:
        """Return what a session must hold to be valid; enabling a person again does not revive their sessions."""
        suffix = f":{self.last_disabled_at.timestamp()}" if self.last_disabled_at else ""
        return super().get_session_auth_hash() + suffix


class Role(models.IntegerChoices):
    """A member's role; each role includes the permissions of the lower roles."""

    VIEWER = 10, "viewer"
    OPERATOR = 15, "operator"
    MEMBER = 20, "member"
    OWNER = 30, "owner"


class ConsoleUsers(models.TextChoices):
    """Who may open consoles of an organization's services."""

    MEMBERS = "members", "members and owners"
    OWNERS = "owners", "owners"
    NOBODY = "nobody", "nobody"


class Organization(Row):
    """The tenant: every cluster, service, operation and provider belongs to one."""

    slug = models.SlugField(max_length=40, unique=True)
    name = models.CharField(max_length=80)
    consoles = models.CharField(
        max_length=10, choices=ConsoleUsers.choices, default=ConsoleUsers.MEMBERS, db_default=ConsoleUsers.MEMBERS
    )
    needs_second_person = models.BooleanField(default=False, db_default=False)  # for each approval
    allowance = models.ForeignKey(Allowance, null=True, blank=True, on_delete=models.PROTECT, related_name="+")
    required_proofs = models.JSONField(default=list, db_default=models.Value([], models.JSONField()))

    def __str__(self) -> str:
        return self.slug


class Membership(PlaceLimit):
    """A person's role in an organization: the highest of those that its sources and its teams give.

    With a limit it is at most that of a member.
    """

    organization = models.ForeignKey(Organization, on_delete=models.CASCADE, related_name="memberships")
    user = models.ForeignKey(User, on_delete=models.CASCADE, related_name="memberships")
    role = models.PositiveSmallIntegerField(choices=Role.choices, default=Role.MEMBER)
    sources = models.JSONField(default=dict, db_default={})  # read it through `granted`
    # Its only source, an identity provider, waits for the person to sign in again. Until then it gives no access.
    is_suspended = models.BooleanField(default=False, db_default=False)
    used_at = models.DateTimeField(null=True, blank=True)  # last use, accurate to a few minutes
    limited_at = models.DateTimeField(null=True, blank=True)  # when the present limit was set

    class Meta:
        constraints = [
            models.UniqueConstraint(fields=["organization", "user"], name="membership_once"),
            models.CheckConstraint(
                condition=models.Q(cluster_id=None, limited_at=None)
                | models.Q(cluster_id__isnull=False, limited_at__isnull=False, role__lt=Role.OWNER),
                name="no_limited_owner",
            ),
        ]

    def __str__(self) -> str:
        return f"{self.user_id} in {self.organization_id}"

    @property
    def granted(self) -> dict[str, int]:
        """Return the role that each source gives, without teams; a row that names no source is a direct member."""
        return self.sources or {DIRECT: self.role}

    def set_place(self, place: Place | None) -> None:
        """Set or lift the limit as of now, without saving."""
        super().set_place(place)
        self.limited_at = timezone.now() if place else None


class FormerLimit(PlaceLimit):
    """The limit of a membership that has ended. It holds again if single sign-on brings the person back."""

    organization = models.ForeignKey(Organization, on_delete=models.CASCADE, related_name="former_limits")
    user = models.ForeignKey(User, on_delete=models.CASCADE, related_name="+")

    class Meta:
        constraints = [models.UniqueConstraint(fields=["organization", "user"], name="former_limit_once")]

    def __str__(self) -> str:
        return f"{self.user_id} in {self.organization_id}"


class Team(Row):
    """A named group of an organization's members, who have at least its role."""

    organization = models.ForeignKey(Organization, on_delete=models.CASCADE, related_name="teams")
    name = models.CharField(max_length=80)
    role = models.PositiveSmallIntegerField()  # a Role
    members = models.ManyToManyField(Membership, related_name="teams")

    class Meta:
        constraints = [models.UniqueConstraint("organization", Lower("name"), name="team_name_once")]

    def __str__(self) -> str:
        return self.name


class MailState(models.TextChoices):
    """What became of an invitation's mail."""

    NONE = "none"
    SENDING = "sending"
    SENT = "sent"
    FAILED = "failed"


class Invitation(PlaceLimit):
    """An offer of a role in an organization, to the person with this address.

    It has two one-time links, stored as digests: the inviter sees one, and the other is only mailed, so that using it
    proves the address.

    The resulting membership has the same id. An invitation that was declined or withdrawn is deleted.
    """

    organization = models.ForeignKey(Organization, on_delete=models.CASCADE, related_name="invitations")
    email = models.EmailField(db_default="", db_index=True)
    role = models.PositiveSmallIntegerField(choices=Role.choices, default=Role.MEMBER)
    invited_by = models.ForeignKey(User, null=True, on_delete=models.SET_NULL, related_name="+")
    shown_digest = models.CharField(max_length=64, default="", db_default="", db_index=True)
    mailed_digest = models.CharField(max_length=64, default="", db_default="", db_index=True)
    link_expires_at = models.DateTimeField(null=True, blank=True)
    mail_state = models.CharField(max_length=10, choices=MailState.choices, default="none", db_default="none")
    mail_error = models.TextField(default="", db_default="")

    class Meta:
        constraints = [models.UniqueConstraint(fields=["organization", "email"], name="invitation_address_once")]

    def __str__(self) -> str:
        return f"{self.email} to {self.organization_id}"


class TokenScope(models.TextChoices):
    """What a service account's token may do; every scope includes `read`, and `deploy` includes `operate`."""

    READ = "read"
    OPERATE = "operate"
    DEPLOY = "deploy"
    CREDENTIALS = "credentials"


class TokenRights(Row):
    """The scopes of a service account's token, and the cluster and namespace that it is limited to, if any."""

    scopes = models.JSONField(default=list, db_default=models.Value([], models.JSONField()))
    cluster_id = models.UUIDField(null=True, blank=True)  # no foreign key: the limit outlives its cluster
    namespace = models.CharField(max_length=63, blank=True, default="", db_default="")

    class Meta:
        abstract = True


class ApiToken(TokenRights):
    """A token for automation: only its SHA-256 digest is kept; `prefix` identifies a token in lists."""

    user = models.ForeignKey(User, on_delete=models.CASCADE, related_name="api_tokens")
    name = models.CharField(max_length=80)
    prefix = models.CharField(max_length=12)
    proofs = models.JSONField(default=list, db_default=models.Value([], models.JSONField()))  # of its creator
    # The proofs of the identity providers that wait for its person to sign in again. Until then it is refused.
    suspended_by = models.JSONField(default=list, db_default=models.Value([], models.JSONField()))
    digest = models.CharField(max_length=64, unique=True)
    expires_at = models.DateTimeField(null=True, blank=True)
    last_used_at = models.DateTimeField(null=True, blank=True)

    def __str__(self) -> str:
        return self.prefix


class AuditEntry(Row):
    """Who did what to which object; written in the action's transaction and never changed."""

    organization = models.ForeignKey(Organization, null=True, on_delete=models.CASCADE, related_name="audit_entries")
    actor = models.ForeignKey(User, null=True, on_delete=models.SET_NULL)
    action = models.CharField(max_length=60)
    subject_type = models.CharField(max_length=30)
    subject_id = models.UUIDField(null=True)
    subject_name = models.CharField(max_length=120, blank=True)
    detail = models.JSONField(default=dict)

    class Meta:
        indexes = [models.Index(fields=["organization", "-created_at"])]

    def __str__(self) -> str:
        return self.action


class MailSecurity(models.TextChoices):
    """How the connection to a mail server is encrypted."""

    STARTTLS = "starttls"
    TLS = "tls"
    OFF = "off"


class MailSettings(Row):
    """The mail server that an administrator set. There is at most one row."""

    host = models.CharField(max_length=253)
    port = models.PositiveIntegerField()
    security = models.CharField(max_length=10, choices=MailSecurity.choices)
    username = models.CharField(max_length=254, blank=True)
    password_blob = SealedField()
    password = Sealed("password_blob")
    sender = models.CharField(max_length=254)

    def __str__(self) -> str:
        return self.host


class IdempotencyRecord(Row):
    """The first response to a request with an Idempotency-Key, kept for 24 hours."""

    user = models.ForeignKey(User, on_delete=models.CASCADE)
    route = models.CharField(max_length=300)
    key = models.CharField(max_length=200)
    body_digest = models.CharField(max_length=64)
    status = models.PositiveSmallIntegerField(null=True)
    answer = models.JSONField(null=True)
    headers = models.JSONField(default=dict)

    class Meta:
        constraints = [models.UniqueConstraint(fields=["user", "route", "key"], name="idempotency_key_once")]

    def __str__(self) -> str:
        return self.key
