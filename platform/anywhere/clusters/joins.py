"""Connecting a cluster with a command: the one-time code, the objects to create, and the registration.

1. `ask` creates a join and its code; only the code's digest is stored.
2. The script reports facts about its cluster (`arrive`) and is told which account to create there.
3. The script sends a token of that account (`accept`): the code is consumed and the registration starts. Resending the
   same token returns the same response, because the first response may have been lost.
"""

from __future__ import annotations

import hashlib
import json
import secrets
from collections.abc import Callable, Mapping
from datetime import timedelta
from typing import Any
from urllib.parse import urlsplit

from django.db import transaction
from django.db.models import Q
from django.utils import timezone

from anywhere.accounts import access as people
from anywhere.accounts.actions import write_audit
from anywhere.accounts.models import Organization, User
from anywhere.clusters import actions, errors, join_agent
from anywhere.clusters.connection import PORTAL, access_with, endpoint_from_record
from anywhere.clusters.gateways import open_cluster
from anywhere.clusters.models import Cluster, ClusterState, Credential, Join, JoinState
from anywhere.clusters.rules import access as rules
from anywhere.clusters.rules import join_objects
from anywhere.clusters.rules.kubeconfig_record import Kubeconfig
from anywhere.clusters.selectors import present
from anywhere.kubernetes.errors import Forbidden, GatewayError, Unauthorized
from anywhere.lib.addresses import AddressRefused
from anywhere.lib.errors import AppError

LIFE = timedelta(minutes=30)
KEPT = timedelta(days=1)  # for pages that are still open
CODE_BYTES = 24


def ask(
    organization: Organization,
    user: User,
    *,
    name: str = "",
    namespace: str = "",
    cluster: Cluster | None = None,
    agent: bool = False,
    agent_options: Mapping[str, str] | None = None,
) -> tuple[Join, str]:
    """Create a join and return it with its code; with `cluster`, the join renews that cluster's credential.

    Passing the name of a cluster whose credential no longer works does the same; if it still works, raise
    ClusterNameTaken. With `agent` the cluster is reached through an agent even if the portal could connect directly;
    `agent_options` are the agent's {proxy, no_proxy, ca}.
    """
    code = secrets.token_urlsafe(CODE_BYTES)
    with transaction.atomic():
        cluster = cluster or _named(organization, name, namespace)
        if cluster is not None:
            actions.check_replaceable(cluster, user)
            name, namespace = cluster.name, cluster.namespace
        join = Join(
            organization=organization,
            requested_by=user,
            name=name,
            namespace=namespace,
            account=_account_name(organization, name, namespace, cluster),
            code_digest=_digest(code),
            expires_at=timezone.now() + LIFE,
            cluster=cluster,
            renews=cluster is not None,
            with_agent=agent,
        )
        join.agent_options = dict(agent_options or {})
        join.save(force_insert=True)
        write_audit(organization, user, "cluster.join_ask", _subject(join), {"namespace": namespace})
    return join, code


def cancel(join: Join, user: User) -> Join:
    """Cancel the join, invalidating its code, and return it; a join that was already used is unchanged."""
    with transaction.atomic():
        if Join.objects.filter(pk=join.pk, state=JoinState.WAITING).update(state=JoinState.CANCELLED):
            write_audit(join.organization, user, "cluster.join_cancel", _subject(join))
    join.refresh_from_db()
    return join


def expire(now: Any = None) -> int:
    """Expire joins whose command was not run in time and return their number; delete old joins."""
    moment, ended = now or timezone.now(), 0
    for join in Join.objects.filter(state=JoinState.WAITING, expires_at__lte=moment)[:100]:
        with transaction.atomic():
            if Join.objects.filter(pk=join.pk, state=JoinState.WAITING).update(state=JoinState.EXPIRED):
                write_audit(join.organization, None, "cluster.join_expire", _subject(join))
                ended += 1
    Join.objects.filter(expires_at__lte=moment - KEPT).delete()
    return ended


def find(code: Any, token: str = "") -> Join:
    """Return the join for a code if it is pending or has accepted this token; raise JoinCodeRefused otherwise."""
    rows = Join.objects.select_related("organization", "requested_by", "cluster")
    join = rows.filter(code_digest=_digest(str(code)), expires_at__gt=timezone.now()).first()
    if join is None or not (join.state == JoinState.WAITING or _joined_with_token(join, token)):
        raise errors.join_code_refused()
    people.require(join.requested_by, join.organization, "change")
    people.check_unlimited(join.requested_by, join.organization)
    return join


def arrive(join: Join, report: Mapping[str, Any]) -> str:
    """Return the objects for the script to create; if the cluster is refused, store the reason for the page."""
    return _recording_refusal(join, lambda: _arrive(join, report))


def accept(join: Join, token: str, visit: str = "") -> Join:
    """Consume the code, start the operation that registers the cluster, and return the join.

    `visit` is the value that `arrive` returned. Raise OtherCluster when another cluster has run the command since.
    """
    return join if _joined_with_token(join, token) else _recording_refusal(join, lambda: _accept(join, token, visit))


def _arrive(join: Join, report: Mapping[str, Any]) -> str:
    identity, context = str(report["identity"]), report["context"]
    endpoint = _endpoint(report["cluster"], report["root"])
    namespace = join.namespace
    if not namespace and not report["wide"]:
        namespace = str(context["context"].get("namespace") or "default")
    known = _known(join, identity, endpoint.get("server", ""), namespace)
    with_agent = join.with_agent or report["agent"] or (known is not None and known.through_agent)
    if with_agent:
        join_agent.check(report)
    else:
        try:
            _check_reach(endpoint)
        except errors.ClusterOutOfReach as away:
            join_agent.check(report, away.detail)
            with_agent = True
    if with_agent:
        endpoint = join_agent.endpoint(report)
    plan = rules.plan(_existing_account(known) or join.account, namespace)
    if report["rights"] is not None:
        plan = join_objects.reduced(plan, join_objects.permissions(report["rights"]))
    seen = {
        "context": str(context["name"]),
        "identity": identity,
        "namespace": namespace,
        "account": plan.account,
        "cluster": endpoint,
        "agent": with_agent,
    }
    # The command may have been run twice, and the other run may have finished in the meantime.
    if not Join.objects.filter(pk=join.pk, state=JoinState.WAITING).update(seen=seen, cluster=known, refusal=None):
        raise errors.join_code_refused()
    join.seen, join.cluster, join.refusal = seen, known, None
    return join_objects.answer(plan, _report_digest(join))


def _accept(join: Join, token: str, visit: str) -> Join:
    if not join.seen:
        raise errors.join_code_refused()
    if visit and visit != _report_digest(join):
        raise errors.joined_by_two()
    record = _record(join.seen["cluster"], token, agent=join.seen["agent"])
    account, namespace, with_agent = (join.seen[key] for key in ("account", "namespace", "agent"))
    with transaction.atomic():
        if not Join.objects.filter(pk=join.pk, state=JoinState.WAITING).update(state=JoinState.JOINED):
            join.refresh_from_db()
            if _joined_with_token(join, token):
                return join
            raise errors.join_code_refused()
        user, organization = join.requested_by, join.organization
        if join.cluster is not None:
            operation = actions.replace_credential(join.cluster, user, record, account=account, agent=with_agent)
        else:
            operation = actions.register(
                organization, user, record, name=join.name, namespace=namespace, account=account, agent=with_agent
            )
            join.cluster = Cluster.objects.get(pk=str(operation.subject_id))
        join.operation, join.state, join.refusal = operation, JoinState.JOINED, None
        join.seen["token"] = _digest(token)
        join.save(update_fields=["cluster", "operation", "refusal", "seen"])
        write_audit(organization, user, "cluster.join", join.cluster, {"server": record.server.netloc})
    return join


def _report_digest(join: Join) -> str:
    """Return a short digest of the most recent report from a cluster."""
    return _digest(json.dumps(join.seen, sort_keys=True))[:16]


def _joined_with_token(join: Join, token: str) -> bool:
    return join.state == JoinState.JOINED and join.seen.get("token") == _digest(token)


def _recording_refusal[Answer](join: Join, act: Callable[[], Answer]) -> Answer:
    """Call `act`; store and audit a refusal, unless it repeats the previous one, so that the page can show it."""
    try:
        return act()
    except AppError as refused:
        refusal = {"code": refused.code, "title": refused.title, "detail": refused.detail}
        refusal |= {"cluster": refused.extra["cluster"]} if "cluster" in refused.extra else {}
        if refusal != join.refusal:
            with transaction.atomic():
                Join.objects.filter(pk=join.pk, state=JoinState.WAITING).update(refusal=refusal)
                detail = {"code": refused.code}
                write_audit(join.organization, join.requested_by, "cluster.join_refuse", _subject(join), detail)
        raise


def _endpoint(cluster: Mapping[str, Any], root: Mapping[str, Any] | None) -> dict[str, str]:
    """Return the kubeconfig cluster entry to use; with the cluster's own CA if kubectl skips TLS verification."""
    kept = {key: str(cluster[key]) for key in ("server", "tls-server-name") if cluster.get(key)}
    authority = str(cluster.get("certificate-authority-data") or "")
    if not authority and cluster.get("insecure-skip-tls-verify") and root:
        authority = join_agent.authority(root)
    return {**kept, "certificate-authority-data": authority} if authority else kept


def _record(endpoint: Mapping[str, str], token: str, *, agent: bool = False) -> Kubeconfig:
    """Build and parse a kubeconfig with this endpoint and token."""
    document = {
        "kind": "Config",
        "clusters": [{"name": "a", "cluster": dict(endpoint)}],
        "users": [{"name": "a", "user": {"token": token}}],
        "contexts": [{"name": "a", "context": {"cluster": "a", "user": "a"}}],
    }
    return actions.read_kubeconfig(json.dumps(document), "a", agent=agent)


def agent_manifest(join: Join) -> str:
    """Return the agent's manifest for an accepted join, as YAML; "" when the portal connects directly."""
    if not join.seen["agent"] or join.cluster is None:
        return ""
    return join_agent.manifest(join.cluster, join.agent_options or {})


def _check_reach(endpoint: Mapping[str, str]) -> None:
    """Raise ClusterOutOfReach when the portal cannot reach the server; the check is unauthenticated."""
    try:
        record = _record(endpoint, "unknown")
        with open_cluster(access_with(Cluster(), endpoint_from_record(record))) as gateways:
            gateways.kubernetes.version()
    except Unauthorized, Forbidden:
        return
    except (AddressRefused, GatewayError) as error:
        raise errors.cluster_out_of_reach(urlsplit(endpoint["server"]).netloc, error.detail) from error


def _named(organization: Organization, name: str, namespace: str) -> Cluster | None:
    """Return the cluster of this name if it needs a credential; raise ClusterNameTaken when it works.

    A failed registration is reused if it may already have an agent, because an agent is tied to one registration.
    """
    rows = present().filter(organization=organization, name=name)
    named = rows.exclude(state=ClusterState.FAILED).first()
    if named is None:
        return rows.filter(through_agent=True, namespace=namespace).first()
    if named.state == ClusterState.REGISTERING:
        raise errors.cluster_being_connected(name)
    if _works(named):
        raise errors.cluster_name_taken(name)
    return named


def _known(join: Join, identity: str, server: str, namespace: str) -> Cluster | None:
    """Return the registration that gets the credential, or None for a new cluster.

    Raise AlreadyRegistered when the organization has this cluster with a working credential, and OtherCluster when the
    join was meant to renew a different cluster.
    """
    if join.renews and join.cluster is not None:
        actions.check_not_removed(join.cluster)
        if identity and join.cluster.identity and identity != join.cluster.identity:
            raise errors.joined_other_cluster(join.cluster.name)
        return join.cluster
    same = Q(identity=identity) if identity else Q(server=server)
    rows = present().filter(same, organization=join.organization, namespace=namespace, is_practice=False)
    known = rows.exclude(state=ClusterState.FAILED).order_by("created_at").first()
    if known is not None and _works(known):
        raise errors.known_cluster(known.name, str(known.pk))
    return known


def _works(cluster: Cluster) -> bool:
    """Return whether the cluster needs no new credential: its own is unexpired and accepted, or one is on the way."""
    if cluster.state != ClusterState.REGISTERED:
        return True
    in_time = Q(expires_at=None) | Q(expires_at__gt=timezone.now())
    has_one = Credential.objects.filter(in_time, cluster=cluster, purpose=PORTAL).exists()
    return has_one and cluster.unreachable_code != Unauthorized.code


def _account_name(organization: Organization, name: str, namespace: str, cluster: Cluster | None) -> str:
    """Return the name of the account to create: the cluster's existing one, else one derived from the cluster name."""
    planned = rules.account_name(organization.pk, f"joined as {name}", namespace)
    if Credential.objects.filter(service_account=planned).exclude(cluster=cluster).exists():
        planned = rules.account_name(secrets.token_hex(8))
    return _existing_account(cluster) or planned


def _existing_account(cluster: Cluster | None) -> str:
    """Return the service account that the portal created in the cluster earlier; "" when there is none."""
    own = Credential.objects.filter(cluster=cluster, purpose=PORTAL, kind="service-account") if cluster else None
    found = own.first() if own else None
    return found.service_account if found else ""


def _subject(join: Join) -> tuple[str, Any, str]:
    return ("cluster", join.cluster_id, join.name)


def _digest(code: str) -> str:
    return hashlib.sha256(code.encode(errors="replace")).hexdigest()
