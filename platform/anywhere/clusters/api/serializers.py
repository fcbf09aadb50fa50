"""Serializers of the clusters API."""

from __future__ import annotations

import re
from typing import Any
from urllib.parse import urlsplit

from drf_spectacular.utils import extend_schema_field
from rest_framework import serializers

from anywhere.clusters.models import Cluster, ClusterState, Credential, Join, JoinState
from anywhere.clusters.practice import FAULTS
from anywhere.clusters.rules import access as access_rules
from anywhere.clusters.rules import log_link
from anywhere.lib.api.serializers import DNS_LABEL, In, Out, PartialIn
from anywhere.operations.api.serializers import OperationOut

_NAME = re.compile(r"[A-Za-z0-9](?:[A-Za-z0-9 ._-]{0,61}[A-Za-z0-9])?\Z")
_NAMESPACE = re.compile(rf"{DNS_LABEL}\Z")
_UUID = re.compile(r"[0-9a-fA-F]{8}-(?:[0-9a-fA-F]{4}-){3}[0-9a-fA-F]{12}\Z")
FORBIDDEN_NAMESPACES = frozenset({"kube-system", "kube-public", "kube-node-lease"})


def is_name(value: str) -> None:
    """Raise ValidationError for an invalid cluster name."""
    if not _NAME.match(value) or _UUID.match(value):
        raise serializers.ValidationError(
            "Use 1 to 63 letters, digits, dots, dashes, underscores or spaces, with a letter or digit at both ends."
        )


def is_namespace(value: str) -> None:
    """Raise ValidationError for a namespace that a connection cannot be restricted to."""
    if value and not _NAMESPACE.match(value):
        raise serializers.ValidationError("A namespace has lower-case letters, digits and dashes, at most 63.")
    if value in FORBIDDEN_NAMESPACES:
        raise serializers.ValidationError("This is a system namespace. Choose another.")


class KubeconfigIn(In):
    """A kubeconfig and the context to use."""

    kubeconfig = serializers.CharField(trim_whitespace=False, write_only=True)
    context = serializers.CharField(required=False, allow_null=True, allow_blank=True, max_length=500)  # type: ignore[assignment]


class InspectIn(KubeconfigIn):
    """A kubeconfig to inspect."""

    namespace = serializers.CharField(required=False, allow_blank=True, validators=[is_namespace])
    allow_insecure_tls = serializers.BooleanField(required=False)


class RegisterIn(InspectIn):
    """A cluster to connect."""

    name = serializers.CharField(validators=[is_name])


class AgentOptionsIn(In):
    """Options for the agent's connection to the portal: an HTTP proxy, or a custom CA."""

    proxy = serializers.RegexField(r"^https?://[^\s/]+/?$", required=False, allow_blank=True, max_length=500)
    no_proxy = serializers.CharField(required=False, allow_blank=True, max_length=1000)
    ca = serializers.CharField(required=False, allow_blank=True, max_length=100_000, trim_whitespace=False)


class JoinIn(In):
    """A cluster to connect with a command; set `cluster` to the id of an existing one to replace its credential."""

    name = serializers.CharField(required=False, validators=[is_name])
    namespace = serializers.CharField(required=False, allow_blank=True, validators=[is_namespace])
    cluster = serializers.UUIDField(required=False)
    agent = serializers.BooleanField(required=False)
    agent_options = AgentOptionsIn(required=False)

    def validate(self, attrs: dict[str, Any]) -> dict[str, Any]:
        """Require either `name` or `cluster`."""
        if "name" not in attrs and "cluster" not in attrs:
            raise serializers.ValidationError({"name": ["Enter a name for the cluster."]})
        return attrs


class ContextNamespaceIn(serializers.Serializer[Any]):
    """The fields of a kubectl context that the portal uses."""

    namespace = serializers.CharField(required=False, allow_blank=True, validators=[is_namespace])


class KubectlContextIn(serializers.Serializer[Any]):
    """A kubectl context, as kubectl prints it."""

    name = serializers.CharField(max_length=500)
    context = ContextNamespaceIn()  # type: ignore[assignment]


class PortIn(serializers.Serializer[Any]):
    """A port of a Kubernetes Service."""

    port = serializers.IntegerField(min_value=1, max_value=65535)


class ApiServiceIn(serializers.Serializer[Any]):
    """The Service `kubernetes`, by which pods reach the API server."""

    clusterIP = serializers.IPAddressField()  # noqa: N815  (as Kubernetes calls it)
    ports = PortIn(many=True, allow_empty=False)


class ArriveIn(serializers.Serializer[Any]):
    """The join script's report on its cluster."""

    code = serializers.CharField(max_length=100)
    identity = serializers.CharField(allow_blank=True, max_length=64)
    wide = serializers.BooleanField()
    context = KubectlContextIn()  # type: ignore[assignment]
    cluster = serializers.DictField(child=serializers.CharField(allow_blank=True))
    root = serializers.DictField(child=serializers.CharField(), allow_null=True)  # type: ignore[assignment]
    rights = serializers.DictField(allow_null=True)
    service = ApiServiceIn(allow_null=True, required=False, default=None)
    agent = serializers.BooleanField(required=False, default=False)


class JoinTokenIn(serializers.Serializer[Any]):
    """The token that the join script sends, with the `visit` value returned by its first request."""

    code = serializers.CharField(max_length=100)
    token = serializers.CharField()
    visit = serializers.CharField(required=False, allow_blank=True, default="", max_length=64)


class PracticeIn(In):
    """A practice cluster to create."""

    name = serializers.CharField(required=False, allow_blank=True, validators=[is_name])


def is_log_link(value: str) -> None:
    """Raise ValidationError for an invalid log store URL template."""
    if value and (problem := log_link.problem_of(value)):
        raise serializers.ValidationError(problem)


def _index_field(example: str) -> serializers.RegexField:
    return serializers.RegexField(
        r"^https?://[A-Za-z0-9][A-Za-z0-9.:_~/-]*$", required=False, allow_blank=True, max_length=300,
        error_messages={"invalid": f"Begin with https:// or http://, and leave out a login and a query: {example}."},
    )  # fmt: skip


class RenameIn(PartialIn):
    """A cluster's new name or settings; an empty text removes a setting."""

    name = serializers.CharField(required=False, validators=[is_name])
    log_link = serializers.CharField(required=False, allow_blank=True, max_length=2000, validators=[is_log_link])
    app_domain = serializers.RegexField(
        rf"^(\*\.)?{DNS_LABEL}(\.{DNS_LABEL})+$", required=False, allow_blank=True, max_length=180,
        error_messages={"invalid": "Write it in lowercase and without https://, such as apps.example.org."},
    )  # fmt: skip
    app_issuer = serializers.RegexField(
        rf"^{DNS_LABEL}(\.{DNS_LABEL})*$", required=False, allow_blank=True, max_length=253,
        error_messages={"invalid": "Enter the name of a ClusterIssuer, such as letsencrypt."},
    )  # fmt: skip
    dns_domain = serializers.RegexField(
        rf"^{DNS_LABEL}(\.{DNS_LABEL})*$", required=False, allow_blank=True, max_length=180,
        error_messages={"invalid": "Write it like cluster.local, in lowercase and without a final dot."},
    )  # fmt: skip
    image_mirror = serializers.RegexField(
        r"^[a-z0-9][a-z0-9.-]*(:[0-9]{1,5})?(/[a-z0-9][a-z0-9._-]*)*/?$", required=False, allow_blank=True,
        max_length=253, error_messages={
            "invalid": "Write it in lowercase, without https://, a login or a tag: registry.example.org/mirror.",
        },
    )  # fmt: skip
    pypi_mirror = _index_field("https://pypi.example.org/simple")
    maven_mirror = _index_field("https://maven.example.org/maven2")

    def validate_image_mirror(self, text: str) -> str:
        """Return the registry without a final slash; refuse a name that nodes would look for on Docker Hub."""
        host = text.partition("/")[0]
        if text and host != "localhost" and not {".", ":"} & set(host):
            raise serializers.ValidationError("Begin with the registry's full host name, or with its name and port.")
        return text.rstrip("/")

    def validate_dns_domain(self, text: str) -> str:
        """Refuse the whole suffix of a Service's name, since an installed service keeps its domain."""
        if text.startswith("svc."):
            raise serializers.ValidationError(f"Give only {text[4:]}, which follows svc. in a Service's name.")
        return text

    def validate_app_domain(self, text: str) -> str:
        """Return the domain of a wildcard."""
        return text.removeprefix("*.")


class RemoveIn(In):
    """How a cluster is removed: `forget` leaves its services running, unmanaged."""

    forget = serializers.BooleanField(required=False, default=False)


class PracticeSettingsIn(In):
    """The simulation settings of a practice cluster."""

    fail = serializers.ChoiceField(choices=FAULTS, required=False, allow_null=True)  # type: ignore[assignment]
    ready_seconds = serializers.FloatField(required=False, min_value=0, max_value=300)
    simulated_storage = serializers.BooleanField(
        required=False, help_text="Back its services up to a simulated storage of its own, from now on."
    )

    def validate_simulated_storage(self, is_on: bool) -> bool:
        """Refuse to take the storage from the backups that are in it."""
        if not is_on:
            raise serializers.ValidationError("It can only be turned on. Add another practice cluster without it.")
        return is_on


class PracticeSettingsOut(Out):
    """The current simulation settings of a practice cluster."""

    fail = serializers.ChoiceField(choices=FAULTS, allow_null=True)  # type: ignore[assignment]
    ready_seconds = serializers.FloatField()


class ContextOut(Out):
    """A context to choose."""

    name = serializers.CharField()
    cluster = serializers.CharField()
    user = serializers.CharField()
    namespace = serializers.CharField()
    server = serializers.CharField()


class ChosenOut(Out):
    """The settings used from a kubeconfig, without secrets."""

    context = serializers.CharField()  # type: ignore[assignment]
    server = serializers.CharField()
    host = serializers.CharField()
    ca_fingerprint = serializers.CharField(allow_null=True)
    credential = serializers.ChoiceField(choices=["token", "client-certificate"])
    expires_at = serializers.DateTimeField(allow_null=True)
    namespace = serializers.CharField(allow_null=True)


class RuleOut(Out):
    """One permission, with the reason for it."""

    api_groups = serializers.ListField(child=serializers.CharField())
    resources = serializers.ListField(child=serializers.CharField())
    verbs = serializers.ListField(child=serializers.CharField())
    resource_names = serializers.ListField(child=serializers.CharField())
    why = serializers.CharField()


class WillCreateOut(Out):
    """What connecting creates in the cluster."""

    mode = serializers.ChoiceField(choices=["cluster", "namespace"])
    namespace = serializers.CharField()
    service_account = serializers.CharField()
    rules = RuleOut(many=True)
    manifest = serializers.CharField()


class FindingOut(Out):
    """An error, warning or note reported before an action."""

    level = serializers.ChoiceField(choices=["error", "warning", "note"])
    code = serializers.CharField()
    title = serializers.CharField()
    detail = serializers.CharField()
    fix = serializers.CharField()
    field = serializers.CharField(required=False)
    manifest = serializers.CharField(required=False, help_text="Kubernetes objects that fix it when they are applied.")


class InspectOut(Out):
    """What a kubeconfig holds, and what connecting would create."""

    contexts = ContextOut(many=True)
    current_context = serializers.CharField(allow_null=True)
    chosen = ChosenOut(allow_null=True)
    dropped = serializers.ListField(child=serializers.CharField())
    will_create = WillCreateOut()
    findings = FindingOut(many=True)


class JoinRefusalOut(Out):
    """Why the last attempt of a join was refused; `cluster` is the id of the existing connection, if any."""

    code = serializers.CharField()
    title = serializers.CharField()
    detail = serializers.CharField()
    cluster = serializers.UUIDField(required=False)


class JoinOut(Out):
    """A request to connect a cluster with a command, and its status."""

    id = serializers.UUIDField()
    name = serializers.CharField()
    namespace = serializers.CharField()
    state = serializers.ChoiceField(choices=JoinState.choices)
    expires_at = serializers.DateTimeField()
    kubectl_context = serializers.SerializerMethodField(help_text="The context of the last attempt.")
    refusal = JoinRefusalOut(allow_null=True)
    cluster = serializers.UUIDField(source="cluster_id", allow_null=True)
    operation = serializers.UUIDField(source="operation_id", allow_null=True)

    def get_kubectl_context(self, join: Join) -> str:
        """Return the kubectl context that the script ran with."""
        return str(join.seen.get("context", ""))


class NewJoinOut(JoinOut):
    """A new join with its command, which is shown only once."""

    command = serializers.SerializerMethodField()
    will_create = serializers.SerializerMethodField()

    def get_command(self, join: Join) -> str:
        """Return the command to run where kubectl works."""
        return str(self.context["command"])

    @extend_schema_field(WillCreateOut)
    def get_will_create(self, join: Join) -> dict[str, Any]:
        """Return the preview of what the command creates."""
        return access_rules.plan(join.account, join.namespace).as_dict()


class RoomOut(Out):
    """Resource amounts: CPU in cores, memory in bytes, and numbers of pods and GPUs."""

    cpu = serializers.FloatField()
    memory = serializers.IntegerField()
    pods = serializers.IntegerField()
    gpu = serializers.IntegerField()


class NodeOut(Out):
    """A node; `requested` is null when the portal cannot list pods."""

    name = serializers.CharField()
    zone = serializers.CharField()
    ready = serializers.BooleanField()
    unschedulable = serializers.BooleanField()
    roles = serializers.ListField(child=serializers.CharField())
    allocatable = RoomOut()
    requested = RoomOut(allow_null=True)


class TotalsOut(Out):
    """The sums over the nodes that ordinary pods may use."""

    allocatable = RoomOut()
    requested = RoomOut(allow_null=True)


class LargestPodOut(Out):
    """The largest single pod that fits now."""

    cpu = serializers.FloatField()
    memory = serializers.IntegerField()
    node = serializers.CharField()


class StorageClassOut(Out):
    """A storage class."""

    name = serializers.CharField()
    is_default = serializers.BooleanField()
    expandable = serializers.BooleanField()
    provisioner = serializers.CharField()
    binding = serializers.CharField()


class IngressClassOut(Out):
    """An ingress class."""

    name = serializers.CharField()
    is_default = serializers.BooleanField()


class LoadBalancerOut(Out):
    """Whether Services of type LoadBalancer get an address, judging by existing ones."""

    supported = serializers.BooleanField(allow_null=True)
    evidence = serializers.CharField()


class NamespaceOut(Out):
    """A namespace and the Pod Security level it enforces."""

    name = serializers.CharField()
    pod_security = serializers.CharField(allow_blank=True)


class OptionsOut(Out):
    """The choices offered by the install form."""

    namespaces = NamespaceOut(many=True)
    storage_classes = StorageClassOut(many=True)
    ingress_classes = IngressClassOut(many=True)


class InventoryOut(Out):
    """The cluster's last inventory; lists that the portal may not read are empty and named in `unseen`."""

    observed_at = serializers.DateTimeField()
    version = serializers.CharField()
    platform = serializers.CharField(allow_blank=True)
    dns_domain = serializers.CharField(
        default="", allow_blank=True, help_text="Empty if the cluster does not report it."
    )
    ip_family = serializers.CharField(
        default="", allow_blank=True, help_text="The IP family of Services: IPv4, IPv6, or empty."
    )
    openshift = serializers.BooleanField(default=False)
    selinux = serializers.BooleanField(default=False, help_text="A node's operating system includes SELinux.")
    nodes = NodeOut(many=True)
    totals = TotalsOut(allow_null=True)
    largest_pod = LargestPodOut(allow_null=True)
    storage_classes = StorageClassOut(many=True)
    ingress_classes = IngressClassOut(many=True)
    load_balancer = LoadBalancerOut()
    metrics_api = serializers.BooleanField(allow_null=True)
    snapshots = serializers.BooleanField(allow_null=True)
    namespaces = NamespaceOut(many=True)
    unseen = serializers.ListField(child=serializers.CharField())


class AccessOut(Out):
    """The scope of the portal's permissions, and what will not work."""

    mode = serializers.ChoiceField(choices=["cluster", "namespace"])
    namespace = serializers.CharField(allow_null=True)
    limits = serializers.ListField(child=serializers.CharField())
    outdated = serializers.BooleanField(
        help_text="The account was created by an earlier portal, with other permissions; a new credential updates them."
    )


class ReachabilityOut(Out):
    """Whether the cluster answers, and since when."""

    reachable = serializers.BooleanField(allow_null=True)
    since = serializers.DateTimeField(allow_null=True)
    checked_at = serializers.DateTimeField(allow_null=True)
    code = serializers.CharField(allow_blank=True)
    reason = serializers.CharField(allow_blank=True)


class CredentialOut(Out):
    """The kind, expiry and last renewal of the portal's credential; never the secret itself."""

    kind = serializers.CharField()
    expires_at = serializers.DateTimeField(allow_null=True)
    renewed_at = serializers.DateTimeField(allow_null=True)


class RegistrationOut(Out):
    """Another connection of the same cluster."""

    id = serializers.UUIDField()
    name = serializers.CharField()


class SharedOut(Out):
    """The organization's other connections to the same physical cluster, and whether other organizations use it."""

    registrations = RegistrationOut(many=True)
    by_others = serializers.BooleanField()


def _portal_credential(cluster: Cluster) -> Credential | None:
    return next((one for one in cluster.credentials.all() if one.purpose == "portal"), None)


class ClusterOut(Out):
    """A cluster."""

    id = serializers.UUIDField()
    name = serializers.CharField()
    organization = serializers.SlugField(source="organization.slug")
    is_practice = serializers.BooleanField()
    has_simulated_storage = serializers.BooleanField(required=False, help_text="Its backups need no bucket.")
    is_guest = serializers.SerializerMethodField()
    needs_approval = serializers.BooleanField(help_text="Whether changes and access to credentials require approval.")
    server_host = serializers.SerializerMethodField()
    state = serializers.ChoiceField(choices=[one.value for one in ClusterState if one != ClusterState.REMOVED])
    access = serializers.SerializerMethodField()
    reachability = serializers.SerializerMethodField()
    credential = serializers.SerializerMethodField()
    insecure_tls = serializers.BooleanField(source="insecure_skip_tls_verify")
    log_link = serializers.CharField(help_text="The URL of an external log store, with placeholders.")
    app_domain = serializers.CharField(allow_blank=True, help_text="The base domain of new apps' host names.")
    app_issuer = serializers.CharField(allow_blank=True, help_text="The ClusterIssuer of their certificates.")
    dns_domain = serializers.CharField(allow_blank=True, help_text="Overrides the DNS domain of the inventory.")
    image_mirror = serializers.CharField(allow_blank=True, help_text="The registry from which new services pull.")
    pypi_mirror = serializers.CharField(allow_blank=True, help_text="What new services use in place of PyPI.")
    maven_mirror = serializers.CharField(allow_blank=True, help_text="The same for Maven Central.")
    inventory = serializers.SerializerMethodField()
    services_count = serializers.IntegerField()
    shared = serializers.SerializerMethodField()
    operation = serializers.SerializerMethodField()
    created_at = serializers.DateTimeField()

    @extend_schema_field(SharedOut(allow_null=True))
    def get_shared(self, cluster: Cluster) -> Any:
        """Return who else uses the physical cluster; set only in the detail view."""
        shared = self.context.get("shared")
        return None if shared is None else SharedOut(shared).data

    def get_is_guest(self, cluster: Cluster) -> bool:
        """Return whether it is a namespace of a shared cluster."""
        return cluster.host_id is not None

    def get_server_host(self, cluster: Cluster) -> str:
        """Return the host and port of the API server."""
        return urlsplit(cluster.server).netloc

    @extend_schema_field(AccessOut)
    def get_access(self, cluster: Cluster) -> dict[str, Any]:
        """Return the scope of the portal's permissions."""
        own = _portal_credential(cluster)
        outdated = own is not None and own.kind == "service-account" and own.rights != access_rules.digest()
        return {
            "mode": cluster.access_mode,
            "namespace": cluster.namespace or None,
            "limits": cluster.limits,
            "outdated": outdated and not cluster.is_practice,
        }

    @extend_schema_field(ReachabilityOut)
    def get_reachability(self, cluster: Cluster) -> Any:
        """Return the cluster's reachability."""
        seen = {
            "reachable": cluster.reachable,
            "since": cluster.reachable_since,
            "checked_at": cluster.checked_at,
            "code": cluster.unreachable_code,
            "reason": cluster.unreachable_reason,
        }
        return ReachabilityOut(seen).data

    @extend_schema_field(CredentialOut(allow_null=True))
    def get_credential(self, cluster: Cluster) -> Any:
        """Return the kind, expiry and last renewal of the portal's credential."""
        own = _portal_credential(cluster)
        return CredentialOut(own).data if own else None

    @extend_schema_field(InventoryOut(allow_null=True))
    def get_inventory(self, cluster: Cluster) -> Any:
        """Return the last inventory."""
        if cluster.inventory is None:
            return None
        lists = {key: cluster.inventory.get(key) or [] for key in ("nodes", "storage_classes", "ingress_classes")}
        return InventoryOut({**cluster.inventory, **lists, "observed_at": cluster.inventory_at}).data

    @extend_schema_field(OperationOut(allow_null=True))
    def get_operation(self, cluster: Cluster) -> Any:
        """Return the active or last operation."""
        operation = self.context.get("operations", {}).get(cluster.pk)
        return OperationOut(operation).data if operation else None
