"""Registered clusters: their endpoints, credentials and last observed state."""

from __future__ import annotations

from django.db import models
from django.db.models import Q

from anywhere.accounts.models import Organization, User
from anywhere.lib.encryption import Sealed, SealedField
from anywhere.lib.models import Row
from anywhere.operations.models import Operation


class ClusterState(models.TextChoices):
    """The state of a cluster's registration."""

    REGISTERING = "registering"
    REGISTERED = "registered"
    FAILED = "failed"
    REMOVING = "removing"
    REMOVED = "removed"


class Cluster(Row):
    """A Kubernetes cluster of an organization.

    Three things are tracked separately: `state` (the registration), reachability (`reachable`, `reachable_since`,
    `checked_at`) and `inventory` (last read at `inventory_at`).
    """

    organization = models.ForeignKey(Organization, on_delete=models.CASCADE, related_name="clusters")
    name = models.CharField(max_length=63)
    state = models.CharField(max_length=12, choices=ClusterState.choices, default=ClusterState.REGISTERING)
    is_practice = models.BooleanField(default=False)
    is_sample = models.BooleanField(default=False, db_default=False)  # the practice cluster of the sample project
    has_simulated_storage = models.BooleanField(default=False, db_default=False)  # for backups, on a practice cluster
    server = models.URLField(max_length=500)
    ca_data = models.BinaryField(null=True, blank=True)
    tls_server_name = models.CharField(max_length=253, blank=True)
    insecure_skip_tls_verify = models.BooleanField(default=False)
    through_agent = models.BooleanField(default=False, db_default=False)  # the portal cannot reach the server itself
    access_mode = models.CharField(max_length=10, default="cluster")
    namespace = models.CharField(max_length=63, blank=True)
    limits = models.JSONField(default=list)
    reachable = models.BooleanField(null=True)
    reachable_since = models.DateTimeField(null=True, blank=True)
    checked_at = models.DateTimeField(null=True, blank=True)
    unreachable_code = models.CharField(max_length=60, blank=True)
    unreachable_reason = models.CharField(max_length=500, blank=True)
    inventory = models.JSONField(null=True, blank=True)
    inventory_at = models.DateTimeField(null=True, blank=True)
    inventory_due_at = models.DateTimeField(null=True, blank=True)
    identity = models.CharField(max_length=64, blank=True)  # the UID of its kube-system namespace, if readable
    practice_id = models.CharField(max_length=64, blank=True)
    log_link = models.CharField(max_length=2000, blank=True, default="", db_default="")  # see rules/log_link.py
    app_domain = models.CharField(max_length=180, blank=True, default="", db_default="")  # new apps get names below it
    app_issuer = models.CharField(max_length=253, blank=True, default="", db_default="")  # of their certificates
    dns_domain = models.CharField(max_length=180, blank=True, default="", db_default="")  # overrides the inventory's
    image_mirror = models.CharField(max_length=253, blank=True, default="", db_default="")
    pypi_mirror = models.CharField(max_length=300, blank=True, default="", db_default="")
    maven_mirror = models.CharField(max_length=300, blank=True, default="", db_default="")
    prometheus = models.JSONField(null=True, blank=True)  # an existing Prometheus: {namespace, service, port}
    needs_approval = models.BooleanField(default=False, db_default=False)  # see services/approvals
    # For a guest of a shared cluster: the registration whose endpoint and agent it uses.
    host = models.ForeignKey("self", null=True, blank=True, on_delete=models.SET_NULL, related_name="guests")

    PLACE = ("pk", None)  # for tokens with a limit

    class Meta:
        indexes = [models.Index(fields=["state", "inventory_due_at"])]
        constraints = [
            models.UniqueConstraint(
                fields=["organization", "name"], condition=~Q(state="removed"), name="cluster_name_once"
            )
        ]

    def __str__(self) -> str:
        return self.name


class Credential(Row):
    """A credential for a cluster. `uploaded` credentials are kept only until the registration ends.

    `secret` holds {"token": …} or {"client_certificate": …, "client_key": …}, encrypted and bound to this row; an
    uploaded credential also holds the endpoint it came with ("server", "ca_data", …).
    """

    cluster = models.ForeignKey(Cluster, on_delete=models.CASCADE, related_name="credentials")
    purpose = models.CharField(max_length=10, default="portal")  # portal | uploaded
    kind = models.CharField(max_length=20)  # service-account | token | client-certificate
    namespace = models.CharField(max_length=63, blank=True)
    service_account = models.CharField(max_length=253, blank=True)
    # UID of the owner of the account's objects: its ClusterRole, or the ServiceAccount in namespace mode.
    # "" when an earlier version made the account.
    account_uid = models.CharField(max_length=64, blank=True, default="", db_default="")
    secret_blob = SealedField()
    expires_at = models.DateTimeField(null=True, blank=True)
    renewed_at = models.DateTimeField(null=True, blank=True)
    renew_at = models.DateTimeField(null=True, blank=True)  # when to request a new token; None: never
    rights = models.CharField(max_length=16, blank=True, default="", db_default="")  # digest of the RBAC rules used

    secret = Sealed("secret_blob")

    class Meta:
        constraints = [models.UniqueConstraint(fields=["cluster", "purpose"], name="credential_once_a_purpose")]

    def __str__(self) -> str:
        return f"{self.purpose} of {self.cluster_id}"


class ClusterShare(Row):
    """A namespace that the organization of `host` offers to `guest`, whose own cluster becomes `registration`."""

    host = models.ForeignKey(Cluster, on_delete=models.CASCADE, related_name="shares")
    guest = models.ForeignKey(Organization, null=True, on_delete=models.SET_NULL, related_name="+")
    registration = models.OneToOneField(Cluster, null=True, on_delete=models.SET_NULL, related_name="+")
    namespace = models.CharField(max_length=63)
    quota = models.JSONField()  # {cpu, memory, storage, scratch, gpu, services}
    packages = models.JSONField(default=list)  # as provider/name; empty allows all
    pod_security = models.CharField(max_length=10, default="restricted")
    domain = models.CharField(max_length=200, blank=True)  # of its ingresses
    networks = models.JSONField(default=list)  # the private ones that its pods may reach
    offered_by = models.ForeignKey(User, null=True, on_delete=models.SET_NULL, related_name="+")  # who set the terms
    is_ready = models.BooleanField(default=False)  # the namespace was created and confined
    is_ending = models.BooleanField(default=False)
    operation = models.ForeignKey(Operation, null=True, on_delete=models.SET_NULL, related_name="+")

    class Meta:
        constraints = [models.UniqueConstraint(fields=["host", "namespace"], name="share_namespace_once")]

    def __str__(self) -> str:
        return self.namespace


class JoinState(models.TextChoices):
    """The state of a join."""

    WAITING = "waiting"
    JOINED = "joined"
    CANCELLED = "cancelled"
    EXPIRED = "expired"


class Join(Row):
    """A request to connect a cluster by running a command with a one-time code where kubectl works.

    `seen` is what the script reported: {context, identity, namespace, account, cluster, agent}, and finally the digest
    of its token; it holds no secrets.
    `refusal` is why the last attempt was refused, {code, title, detail}; the one-time code stays valid after a refusal.
    """

    organization = models.ForeignKey(Organization, on_delete=models.CASCADE, related_name="joins")
    requested_by = models.ForeignKey(User, on_delete=models.CASCADE, related_name="+")
    name = models.CharField(max_length=63)
    namespace = models.CharField(max_length=63, blank=True)
    account = models.CharField(max_length=63)
    state = models.CharField(max_length=10, choices=JoinState.choices, default=JoinState.WAITING)
    code_digest = models.CharField(max_length=64, unique=True)
    expires_at = models.DateTimeField()
    cluster = models.ForeignKey(Cluster, null=True, on_delete=models.CASCADE, related_name="joins")
    renews = models.BooleanField(default=False)  # replaces the credential of the existing `cluster`
    operation = models.ForeignKey(Operation, null=True, on_delete=models.SET_NULL, related_name="+")
    with_agent = models.BooleanField(default=False, db_default=False)  # even if the server is directly reachable
    agent_blob = SealedField()  # {proxy, no_proxy, ca} of the agent; the proxy may have a password
    seen = models.JSONField(default=dict)
    refusal = models.JSONField(null=True)

    agent_options = Sealed("agent_blob")

    class Meta:
        indexes = [models.Index(fields=["state", "expires_at"])]

    def __str__(self) -> str:
        return self.name
