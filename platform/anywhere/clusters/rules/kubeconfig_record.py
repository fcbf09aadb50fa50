"""Build the validated record of one kubeconfig context, refusing unsupported or unsafe settings."""

from __future__ import annotations

import base64
import binascii
import json
import re
from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import UTC, datetime
from typing import Any

from anywhere.clusters.errors import KubeconfigRefused
from anywhere.clusters.rules import certificates
from anywhere.clusters.rules.findings import Finding
from anywhere.lib.addresses import AddressPolicy, ServerAddress, canonical_host, parse_server

JOIN_HINT = (
    "Instead, choose “Run one command where kubectl works” in the browser, or run: anywhere clusters join NAME --run."
)
MAX_TOKEN = 16 * 1024
TOKEN_HINT = (
    "Make a kubeconfig with a token instead: kubectl -n kube-system create serviceaccount anywhere-setup; "
    "kubectl create clusterrolebinding anywhere-setup --clusterrole=cluster-admin "
    "--serviceaccount=kube-system:anywhere-setup; kubectl -n kube-system create token anywhere-setup --duration=1h. "
    "Put that token under users[].user.token, and delete the account when the cluster is connected."
)
_TRUE = frozenset({"true", "True", "TRUE", "y", "Y", "yes", "Yes", "YES", "on", "On", "ON", "1"})
_FALSE = frozenset({"false", "False", "FALSE", "n", "N", "no", "No", "NO", "off", "Off", "OFF", "0"})
_TOKEN = re.compile(r"[!-~]+\Z")
_REDACTED = ("DATA+OMITTED", "REDACTED")  # what kubectl prints without --raw


@dataclass(frozen=True)
class Context:
    """A kubeconfig context, as listed for the user to choose from."""

    name: str
    cluster: str
    user: str
    namespace: str
    server: str


@dataclass(frozen=True)
class Kubeconfig:
    """The stored part of a kubeconfig: one endpoint with one credential."""

    context: Context
    server: ServerAddress
    authority: certificates.Authority | None
    credential: str  # token | client-certificate
    token: str | None = field(repr=False)
    client: certificates.ClientCertificate | None = field(repr=False)
    tls_server_name: str
    insecure_skip_tls_verify: bool
    expires_at: datetime | None
    dropped: tuple[str, ...]
    findings: tuple[Finding, ...]

    def secret(self) -> dict[str, str]:
        """Return the secret to encrypt: {"token"}, {"client_certificate", "client_key"}, or all three like kubectl."""
        found = {"token": self.token} if self.token else {}
        if self.client is not None:
            found |= {"client_certificate": self.client.certificate, "client_key": self.client.key}
        return found


def record(
    context: Context,
    cluster: Mapping[str, Any],
    user: Mapping[str, Any],
    *,
    dropped: tuple[str, ...],
    now: datetime,
    policy: AddressPolicy,
    allow_insecure_tls: bool,
) -> Kubeconfig:
    """Return the record of a context's cluster and user; KubeconfigRefused and AddressRefused say what is wrong."""
    _refuse_user(user)
    _refuse_paths(cluster, user)
    if hidden := next((key for key, value in (*cluster.items(), *user.items()) if value in _REDACTED), None):
        detail = f"kubectl has hidden {hidden}. Print the kubeconfig with: kubectl config view --raw --flatten --minify"
        raise refuse("redacted", detail, hidden)
    if cluster.get("proxy-url"):
        raise refuse(
            "proxy_not_allowed", f"proxy-url is not supported: the portal connects directly. {JOIN_HINT}", "proxy-url"
        )
    address = text_of(cluster, "server", "cluster")
    server = parse_server(f"https://{address}" if address and "://" not in address else address)
    policy.check(server)
    insecure = _flag(cluster, "insecure-skip-tls-verify")
    ca_text = text_of(cluster, "certificate-authority-data", "cluster")
    if insecure:
        _check_insecure(allow_insecure_tls, ca_text)
    authority = None
    if ca_text:
        path = "cluster.certificate-authority-data"
        authority = certificates.read_authority(certificates.decode(ca_text, path), path, now)
    token, client = _credential(user, now)
    expires_at = client.expires_at if client else _token_expiry(token or "")
    if expires_at is not None and expires_at <= now:
        raise refuse("token_expired", f"The token expired on {expires_at:%d %b %Y %H:%M} UTC. Get a new one.", "token")
    return Kubeconfig(
        context=context,
        server=server,
        authority=authority,
        credential="client-certificate" if client else "token",
        token=token,
        client=client,
        tls_server_name=_tls_server_name(cluster),
        insecure_skip_tls_verify=insecure,
        expires_at=expires_at,
        dropped=dropped,
        findings=tuple(
            _findings(server, authority=authority, client=client, insecure=insecure, dropped=dropped, cluster=cluster)
        ),
    )


def _refuse_user(user: Mapping[str, Any]) -> None:
    if user.get("exec") is not None:
        raise refuse(
            "exec_not_allowed",
            f"The kubeconfig uses an exec credential plugin, which the portal does not run. {JOIN_HINT}",
            "exec",
        )
    if user.get("auth-provider") is not None:
        raise refuse(
            "auth_provider_not_allowed",
            f"The kubeconfig uses an auth-provider, which is not supported. {JOIN_HINT}",
            "auth-provider",
        )
    if user.get("username") or user.get("password"):
        raise refuse("password_not_allowed", "A user name with a password is not accepted. " + TOKEN_HINT, "password")
    acting = [key for key in user if key in {"as", "as-groups", "as-uid", "as-user-extra"} and user[key]]
    if acting:
        raise refuse(
            "impersonation_not_allowed", f"{acting[0]} impersonates another user, which is not accepted.", acting[0]
        )


def _refuse_paths(cluster: Mapping[str, Any], user: Mapping[str, Any]) -> None:
    pairs = (
        (cluster, "certificate-authority", "certificate-authority-data"),
        (user, "client-certificate", "client-certificate-data"),
        (user, "client-key", "client-key-data"),
        (user, "tokenFile", "token"),
    )
    for entry, path_key, data_key in pairs:
        if not entry.get(path_key):
            continue
        if entry.get(data_key):
            raise refuse(
                "ambiguous_credential", f"{path_key} and {data_key} are both there. Keep only {data_key}.", path_key
            )
        raise refuse(
            "path_not_allowed",
            f"{path_key} names a file on your machine. Use kubectl config view --raw --flatten to embed it.",
            path_key,
        )


def _check_insecure(allowed: bool, ca_text: str) -> None:
    if not allowed:
        raise refuse(
            "insecure_tls_not_allowed",
            "insecure-skip-tls-verify would let anybody between the portal and the cluster read the token. "
            "Put the cluster's CA under certificate-authority-data instead.",
            "insecure-skip-tls-verify",
        )
    if ca_text:
        raise refuse(
            "ambiguous_credential",
            "insecure-skip-tls-verify and certificate-authority-data are mutually exclusive. Remove the former.",
            "insecure-skip-tls-verify",
        )


def _credential(user: Mapping[str, Any], now: datetime) -> tuple[str | None, certificates.ClientCertificate | None]:
    token = text_of(user, "token", "user").strip()
    certificate, key = text_of(user, "client-certificate-data", "user"), text_of(user, "client-key-data", "user")
    if token and (len(token) > MAX_TOKEN or not _TOKEN.match(token)):
        raise refuse("bad_token", "The token contains invalid characters, or is too long.", "token")
    if token and not certificate and not key:
        return token, None
    if not certificate and not key:
        raise refuse("no_credential", f"The user has neither a token nor a client certificate. {TOKEN_HINT}", "user")
    if not certificate or not key:
        raise refuse(
            "incomplete_certificate", "A client certificate needs client-certificate-data and client-key-data."
        )
    return token or None, certificates.read_client(
        certificates.decode(certificate, "user.client-certificate-data"),
        certificates.decode(key, "user.client-key-data"),
        "user",
        now,
    )


def _token_expiry(token: str) -> datetime | None:
    parts = token.split(".")
    if len(parts) != 3:
        return None
    try:
        claims = json.loads(base64.urlsafe_b64decode(parts[1] + "=" * (-len(parts[1]) % 4)))
        return datetime.fromtimestamp(int(claims["exp"]), UTC)
    except binascii.Error, ValueError, KeyError, TypeError, OverflowError, OSError, RecursionError:
        return None


def _tls_server_name(cluster: Mapping[str, Any]) -> str:
    name = text_of(cluster, "tls-server-name", "cluster")
    if not name:
        return ""
    return canonical_host(name)


def _findings(
    server: ServerAddress,
    *,
    authority: certificates.Authority | None,
    client: certificates.ClientCertificate | None,
    insecure: bool,
    dropped: tuple[str, ...],
    cluster: Mapping[str, Any],
) -> list[Finding]:
    found = []
    if client is not None and "system:masters" in client.organizations:
        found.append(
            Finding(
                "note",
                "kubeconfig.too_powerful",
                "This credential has full access",
                "Its certificate belongs to system:masters. It is used once, to create the account below, "
                "then deleted.",
                "To grant less access, connect with a service account that has the permissions shown below.",
            )
        )
    if insecure:
        found.append(
            Finding(
                "warning",
                "kubeconfig.insecure_tls",
                "The cluster's certificate will not be checked",
                "Anybody between the portal and the cluster can read and change what is sent.",
                "Put the cluster's CA under certificate-authority-data.",
            )
        )
    elif authority is None:
        found.append(
            Finding(
                "note",
                "kubeconfig.public_ca",
                "The cluster's certificate is checked against public certificate authorities",
                "The kubeconfig contains no CA.",
            )
        )
    if cluster.get("tls-server-name"):
        found.append(
            Finding(
                "note",
                "kubeconfig.tls_server_name",
                f"The certificate must be for {canonical_host(str(cluster['tls-server-name']))}",
                f"The connection goes to {server.host}.",
            )
        )
    if dropped:
        found.append(Finding("note", "kubeconfig.dropped", "Some keys are ignored", ", ".join(dropped[:20]) + "."))
    return found


def text_of(entry: Mapping[str, Any], key: str, where: str) -> str:
    """Return the string under a key of an entry, "" when the key is missing."""
    value = entry.get(key)
    if value is None:
        return ""
    if not isinstance(value, str):
        raise refuse("not_a_kubeconfig", f"{key} of {where} must be text.", key)
    return value


def _flag(entry: Mapping[str, Any], key: str) -> bool:
    if isinstance(given := entry.get(key), bool):  # written with its tag, !!bool
        return given
    value = text_of(entry, key, "cluster")
    if value in _TRUE:
        return True
    if value == "" or value in _FALSE:
        return False
    raise refuse("not_a_kubeconfig", f"{key} must be true or false.", key)


def refuse(reason: str, detail: str, field: str = "", **extra: Any) -> KubeconfigRefused:
    """Return the error for one broken rule."""
    fields = {"kubeconfig": [f"{field}: {detail}" if field else detail]}
    return KubeconfigRefused(detail, code=f"kubeconfig.{reason}", fields=fields, **extra)
