"""Steps shared by registration and credential replacement: use the uploaded credential to create our own account."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from datetime import datetime
from typing import Any

from django.utils import timezone

from anywhere.clusters import errors, practice, selectors
from anywhere.clusters.connection import PORTAL, UPLOADED, access_of, save_uploaded_credential, uploaded_access_of
from anywhere.clusters.models import Cluster, ClusterState, Credential
from anywhere.clusters.operations import account, agent, failures, inventory
from anywhere.clusters.rules import access as rules
from anywhere.clusters.rules import tokens
from anywhere.kubernetes.access import ClusterAccess
from anywhere.kubernetes.errors import AgentDisconnected, GatewayError, Unauthorized
from anywhere.kubernetes.gateway import AccountToken, KubernetesGateway
from anywhere.lib.times import parse_time
from anywhere.operations.run import Run

SHARED_WITH_OTHERS = (
    "Another organization uses this cluster too. Neither sees the services of the other; a name can be used once in a "
    "namespace."
)
STEPS = (
    ("connect", "Connect"),
    ("inspect", "Read version and permissions"),
    ("create", "Create the account"),
    ("token", "Request a token"),
    ("verify", "Check the token"),
    ("forget", "Keep only the portal's credential"),
    ("inventory", "Read the cluster inventory"),
)
AGENT_SECONDS = 300.0  # the agent's image may have to be pulled first
SETTLE_SECONDS = 10.0  # new permissions may take a moment to take effect


@dataclass
class Establishment:
    """State shared between the steps."""

    version: str = ""
    identity: str = ""
    plan: rules.AccessRequest = field(default_factory=lambda: rules.plan(""))
    adopted: bool = False  # the given account is not ours, and is used itself
    joined: bool = False  # the given account is ours: kubectl created it
    secret: dict[str, str] = field(default_factory=dict, repr=False)
    expires_at: datetime | None = None
    namespace: str = ""
    service_account: str = ""
    account_uid: str = ""
    limits: list[str] = field(default_factory=list)


def establish(run: Run, cluster: Cluster) -> None:
    """Create or renew our account with the uploaded credential, save its token, delete the upload, read the inventory.

    Each step is idempotent. Once the token is saved, a second attempt only reads the inventory.
    """
    if not run.checkpoint.get("kept"):
        _make_account(run, cluster)
    with run.step("inventory"):
        cluster.refresh_from_db()
        with run.connect(access_of(cluster)) as gateways:
            document = inventory.read(gateways.kubernetes, cluster.namespace)
        with run.fenced(cluster):
            inventory.save(cluster, document)
        _log_other_registrations(run, cluster)
    nodes = document["nodes"]
    run.result = {
        "version": document["version"],
        "nodes": None if nodes is None else len(nodes),
        "limits": cluster.limits,
    }


def same_cluster_as(names: list[str]) -> str:
    """Return the log message for a cluster that the organization has also connected under these names."""
    hint = "Each connection has its own account and services; a name can be used once in a namespace."
    return f"This is the same cluster as {', '.join(names)}. {hint}"


def _log_other_registrations(run: Run, cluster: Cluster) -> None:
    shared = selectors.shared(cluster)
    if shared["registrations"]:
        run.log(same_cluster_as([one.name for one in shared["registrations"]]), step="inventory")
    if shared["by_others"]:
        run.log(SHARED_WITH_OTHERS, step="inventory")


def _make_account(run: Run, cluster: Cluster) -> None:
    found = Establishment()
    with run.step("connect"):
        if cluster.is_practice and not cluster.practice_id:
            _make_practice(run, cluster)
        access = uploaded_access_of(cluster)
        run.secrets |= {value for value in (access.token, (access.client_key or b"").decode()) if value}
        if joined := str(run.input.get("account") or ""):  # kubectl has created it, and maybe the agent
            plan = rules.plan(joined, str(run.input.get("namespace") or ""))
            run.save_checkpoint(created=plan.mode, namespace=plan.namespace, account=joined, agent=bool(access.via))
        try:
            if access.via:
                _wait_for_agent(run, access)
            with run.connect(access) as gateways:
                found.version = gateways.kubernetes.version().git_version
                found.identity = account.cluster_uid(gateways.kubernetes)
                gateways.kubernetes.can_i("get", "", "pods", "default")
        except GatewayError as error:
            run.raise_if_cancelled()
            raise failures.connection_failure(error, access.server) from error
        _refuse_another_cluster(cluster, found)
        run.log(f"The cluster runs Kubernetes {found.version.lstrip('v')}.", step="connect")
    with run.connect(access) as gateways:
        kubernetes = gateways.kubernetes
        with run.step("inspect"):
            _choose_access(
                run, kubernetes, found, access, _account_name(cluster, str(run.input.get("namespace") or ""))
            )
        with run.step("create"):
            if not found.adopted:
                run.save_checkpoint(created=found.plan.mode, namespace=found.plan.namespace, account=found.plan.account)
            if not found.adopted and not found.joined:
                found.plan = account.create(kubernetes, found.plan)
        with run.step("token"):
            _issue_token(run, kubernetes, found, access)
    with run.step("verify"):
        _verify(run, cluster, found, access)
    with run.step("forget"):
        _save_credential(run, cluster, found)


def _wait_for_agent(run: Run, access: ClusterAccess) -> None:
    """Wait for the agent, which kubectl may have just created, to connect; raise AgentDisconnected on timeout."""
    run.extend_deadline(AGENT_SECONDS, "agent")
    ends = run.clock.now() + AGENT_SECONDS
    while True:
        try:
            with run.connect(access) as gateways:
                gateways.kubernetes.version()
            return
        except AgentDisconnected:
            if run.clock.now() > ends:
                raise
        run.detail("connect", "Waiting for the agent to connect")
        run.sleep(1)


def _account_name(cluster: Cluster, namespace: str) -> str:
    """Return the name of the registration's existing account, else a name that no other registration uses."""
    known = Credential.objects.filter(purpose=PORTAL, kind="service-account")
    if own := known.filter(cluster=cluster).first():
        return own.service_account
    name = rules.account_name(cluster.organization_id, cluster.server, namespace)
    return rules.account_name(cluster.pk) if known.filter(service_account=name).exists() else name


def _make_practice(run: Run, cluster: Cluster) -> None:
    """Create the simulated cluster and store its kubeconfig as the uploaded credential."""
    made_id, record = practice.create()
    with run.fenced(cluster):
        cluster.practice_id, cluster.server = made_id, record.server.url
        cluster.save(update_fields=["practice_id", "server"])
        save_uploaded_credential(cluster, record)


def _refuse_another_cluster(cluster: Cluster, found: Establishment) -> None:
    if cluster.identity and found.identity and cluster.identity != found.identity:
        raise failures.other_cluster(cluster.name)


def _choose_access(
    run: Run, kubernetes: KubernetesGateway, found: Establishment, access: ClusterAccess, name: str
) -> None:
    """Choose the kind of account: cluster-wide, one namespace, or the given account itself."""
    namespace = str(run.input.get("namespace") or "")
    if joined := str(run.input.get("account") or ""):
        found.plan, found.joined = rules.plan(joined, namespace), True
        run.detail("inspect", f"kubectl created the account {joined}.")
        return
    if not namespace and account.can_create_cluster_wide(kubernetes):
        found.plan = rules.plan(name)
        run.detail("inspect", "The credential may create cluster roles.")
        return
    namespace = namespace or str(run.input.get("context_namespace") or "") or "default"
    found.plan = rules.plan(name, namespace)
    if account.can_create_in_namespace(kubernetes, namespace):
        run.detail("inspect", f"Restricted to the namespace {namespace}.")
        return
    lacking = rules.missing(rules.NAMESPACED, lambda v, g, r: kubernetes.can_i(v, g, r, namespace))
    if access.token and not any(rules.is_required(rule) for rule in lacking):
        found.adopted = True
        run.detail("inspect", f"Restricted to {namespace}; the given account is used, as it may not create another.")
        return
    raise failures.permissions_missing(namespace, lacking)


def _issue_token(run: Run, kubernetes: KubernetesGateway, found: Establishment, access: ClusterAccess) -> None:
    if found.adopted:
        owner = tokens.account_of(access.token or "")
        found.namespace, found.service_account = owner or ("", "")
        token = account.issue_own_token(kubernetes, owner) if owner else None
        found.secret = {"token": token.token if token else access.token or ""}
        found.expires_at = parse_time(token.expires_at) if token else parse_time(str(run.input.get("expires_at") or ""))
        if token is None:
            found.service_account = ""
            found.limits = [rules.TOKEN_NOT_RENEWED]
    else:
        found.namespace, found.service_account = found.plan.namespace, found.plan.account
        if found.joined:
            token = _renewed(run, kubernetes, found, access.token or "")
        else:
            token = account.token(kubernetes, found.plan, run.sleep)
        found.secret, found.expires_at = {"token": token.token}, parse_time(token.expires_at)
    run.secrets.add(found.secret["token"])
    until = f"until {found.expires_at:%d %b %Y %H:%M} UTC" if found.expires_at else "without expiry"
    run.detail("token", f"Valid {until}.")


def _renewed(run: Run, kubernetes: KubernetesGateway, found: Establishment, given: str) -> AccountToken:
    """Use the given token to request a longer-lived one; fall back to the given token only if it never expires."""
    expires_at = str(run.input.get("expires_at") or "")
    ends = run.clock.now() + SETTLE_SECONDS
    while True:
        token = account.issue_own_token(kubernetes, (found.namespace, found.service_account))
        if token is not None:
            return token
        if not expires_at:
            return AccountToken(given, "")
        if run.clock.now() > ends:
            raise failures.token_not_renewed(found.service_account)
        run.sleep(0.5)


def _verify(run: Run, cluster: Cluster, found: Establishment, given: ClusterAccess) -> None:
    """Poll the new token's permissions until they take effect, then claim the account."""
    access = replace(given, client_certificate=None, client_key=None, token=found.secret["token"])
    only_namespace = None if found.plan.mode == "cluster" else found.plan.namespace
    wanted = [*rules.NAMESPACED, *rules.CLUSTER_WIDE]
    ends = run.clock.now() + SETTLE_SECONDS
    while True:
        try:
            with run.connect(access) as gateways:
                lacking = account.missing_rules(gateways.kubernetes, wanted, only_namespace)
        except Unauthorized as error:
            if run.clock.now() > ends:
                raise failures.connection_failure(error, access.server) from error
        else:
            vital = [rule for rule in lacking if rules.is_required(rule)]
            if not vital:
                break
            if run.clock.now() > ends:
                raise failures.permissions_missing(only_namespace or "", vital)
        run.sleep(0.5)
    if not found.adopted:
        with run.connect(access) as gateways:
            found.account_uid = account.claim(gateways.kubernetes, found.plan, cluster.pk)
    found.limits = rules.limits(found.plan.mode, found.plan.namespace, lacking) + found.limits


def _save_credential(run: Run, cluster: Cluster, found: Establishment) -> None:
    """Save the new credential and delete the uploaded one, in one transaction fenced by the operation's lease."""
    now = timezone.now()
    with run.fenced(cluster):
        row = Cluster.objects.select_for_update().get(pk=cluster.pk)
        upload = Credential.objects.filter(cluster=row, purpose=UPLOADED).first()
        if upload is None:
            raise errors.credential_deleted()
        given = upload.secret
        credential = Credential.objects.filter(cluster=row, purpose=PORTAL).first() or Credential(
            cluster=row, purpose=PORTAL
        )
        credential.kind = "token" if found.adopted else "service-account"
        credential.namespace, credential.service_account = found.namespace, found.service_account
        credential.account_uid = found.account_uid
        credential.secret, credential.expires_at, credential.renewed_at = found.secret, found.expires_at, now
        credential.renew_at = tokens.renewal_time(now, found.expires_at) if found.service_account else None
        credential.rights = "" if found.adopted else rules.digest()
        credential.save()
        upload.delete()
        row.server, row.tls_server_name = given["server"], given["tls_server_name"]
        row.ca_data = given["ca_data"].encode() if given["ca_data"] else None
        row.insecure_skip_tls_verify = given["insecure_skip_tls_verify"]
        row.through_agent = row.through_agent or bool(given.get("through_agent"))
        row.access_mode = found.plan.mode
        row.namespace = found.plan.namespace if found.plan.mode == "namespace" else ""
        row.limits, row.state = found.limits, ClusterState.REGISTERED
        row.identity = found.identity or row.identity
        if not row.reachable:
            row.reachable, row.reachable_since = True, now
        row.checked_at, row.unreachable_code, row.unreachable_reason = now, "", ""
        row.save()
        run.save_checkpoint(kept=True)


def abort(run: Run, cluster: Cluster) -> None:
    """Delete the uploaded credential; a cluster that never had a portal credential becomes `failed`."""
    with run.fenced(cluster):
        if Cluster.objects.get(pk=cluster.pk).state == ClusterState.REMOVING:  # a removal is queued next
            Credential.objects.filter(cluster=cluster, purpose=UPLOADED).delete()
        else:
            settle(cluster)


def settle(cluster: Cluster) -> None:
    """Delete the uploaded credential and set the state: registered if there is a portal credential, else failed."""
    Credential.objects.filter(cluster=cluster, purpose=UPLOADED).delete()
    has_own_credential = Credential.objects.filter(cluster=cluster, purpose=PORTAL).exists()
    half = Cluster.objects.filter(pk=cluster.pk, state__in=[ClusterState.REGISTERING, ClusterState.REMOVING])
    half.update(state=ClusterState.REGISTERED if has_own_credential else ClusterState.FAILED)


def left_behind(run: Run, cluster: Cluster) -> str:
    """Return the message about what remains in the cluster when a registration fails or is cancelled."""
    if not run.checkpoint.get("created"):
        return failures.NOTHING_CREATED
    what, command = unused(cluster, run.checkpoint)
    return f"{what} Retry, or delete what was created: {command}" if what else failures.CREDENTIAL_KEPT


def unused(cluster: Cluster, made: Mapping[str, Any]) -> tuple[str, str]:
    """Return a sentence naming the unused objects that a registration created, and the command that deletes them.

    `made` is the registration's checkpoint. Both strings are empty when everything is in use.
    """
    name, namespace = str(made["account"]), str(made["namespace"])
    in_use = Credential.objects.filter(purpose=PORTAL, service_account=name).exists()
    if made.get("agent") and not (in_use and cluster.through_agent):
        what = "An agent was" if in_use else f"The account {name} and an agent were"
        return f"{what} created in {namespace}.", agent.deletion_command(cluster, "" if in_use else name)
    if in_use:
        return "", ""
    command = account.deletion_command(name, namespace if made["created"] == "namespace" else "")
    return f"The account {name} was created in {namespace}.", command


def cluster_of(run: Run) -> Cluster:
    """Return the cluster an operation is about."""
    return Cluster.objects.get(pk=str(run.operation.subject_id))
