"""TLS contexts for clusters, and the mapping of OpenSSL errors to gateway errors."""

from __future__ import annotations

import os
import ssl
import tempfile
import threading
from typing import TYPE_CHECKING

from anywhere.kubernetes.errors import BadResponse, TlsFailed, Unauthorized

if TYPE_CHECKING:
    from anywhere.kubernetes.access import ClusterAccess

_lock = threading.Lock()
_contexts: dict[str, ssl.SSLContext] = {}


def tls_context(access: ClusterAccess) -> ssl.SSLContext:
    """Return the TLS context of a cluster. Raise TlsFailed or Unauthorized for certificates that cannot be read."""
    key = access.trust_digest
    with _lock:
        if key in _contexts:
            return _contexts[key]
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.minimum_version = ssl.TLSVersion.TLSv1_2
    context.verify_flags |= ssl.VERIFY_X509_PARTIAL_CHAIN  # as Go does: the issuing CA alone is enough to trust
    try:
        if access.ca_data:
            context.load_verify_locations(cadata=bytes(access.ca_data).decode("ascii"))
        elif not access.insecure_skip_tls_verify:
            context.load_default_certs()
    except (ssl.SSLError, ValueError) as exc:
        raise TlsFailed("The cluster's CA certificate cannot be read.", code="cluster.bad_ca") from exc
    if access.insecure_skip_tls_verify:
        context.check_hostname = False
        context.verify_mode = ssl.CERT_NONE
    if access.client_certificate and access.client_key:
        _load_client_certificate(context, bytes(access.client_certificate), bytes(access.client_key))
    with _lock:
        if len(_contexts) > 512:
            _contexts.clear()
        _contexts[key] = context
    return context


def _load_client_certificate(context: ssl.SSLContext, certificate: bytes, key: bytes) -> None:
    """Load a client certificate. OpenSSL reads it only from a file, so a temporary file of mode 0600 is used."""
    handle, path = tempfile.mkstemp(prefix="anywhere-", suffix=".pem")
    try:
        with os.fdopen(handle, "wb") as file:
            file.write(certificate + b"\n" + key + b"\n")
        context.load_cert_chain(path, password=lambda: b"")
    except (ssl.SSLError, ValueError, OSError) as exc:
        raise Unauthorized("The client certificate or its key cannot be read.", code="cluster.bad_certificate") from exc
    finally:
        os.unlink(path)


def tls_error(exc: ssl.SSLError) -> TlsFailed | Unauthorized | BadResponse:
    """Return the gateway error for an OpenSSL error."""
    if isinstance(exc, ssl.SSLCertVerificationError):
        return TlsFailed(f"The server's certificate is not trusted: {exc.verify_message}.")
    reason = (exc.reason or "").replace("_", " ").lower()
    if "alert" in reason and ("certificate" in reason or "unknown ca" in reason or "access denied" in reason):
        return Unauthorized("The server does not accept the client certificate.")
    if "wrong version number" in reason or "http request" in reason or "record layer failure" in reason:
        return BadResponse("The server does not speak TLS at this address.")
    return TlsFailed(f"A secure connection could not be established: {reason or 'the server closed it'}.")
