"""Converts the URLs of the database, the broker and the portal itself into Django and Celery settings."""

from __future__ import annotations

import re
from dataclasses import dataclass, field
from typing import Any
from urllib.parse import parse_qsl, unquote, urlencode, urlsplit, urlunsplit

from anywhere.lib.env import BadEnvironment

BROKER_SCHEMES = {
    "redis": "redis", "valkey": "redis", "rediss": "rediss", "valkeys": "rediss", "unix": "unix",
}  # fmt: skip
CERTIFICATE_CHECKS = ("required", "optional", "none")


def database_settings(url: str) -> dict[str, Any]:
    """Return Django's settings of a PostgreSQL URL; its query holds options of libpq, as `sslmode=verify-full`.

    Nothing is sent in the start-up packet that a pooler such as PgBouncer refuses: time limits are set on the open
    connection (anywhere.lib.statements).
    """
    parts = urlsplit(url)
    if parts.scheme not in ("postgresql", "postgres"):
        raise BadEnvironment(
            f"DATABASE_URL begins with {parts.scheme or 'no scheme'}://; use postgresql://user:password@host/name."
        )
    options = dict(parse_qsl(parts.query))
    host = options.pop("host", "") or unquote(parts.hostname or "")
    try:
        port = str(parts.port or "")
    except ValueError:
        raise BadEnvironment("The port in DATABASE_URL is not a number from 1 to 65535.") from None
    return {
        "ENGINE": "django.db.backends.postgresql",
        "NAME": unquote(parts.path.lstrip("/")) or "anywhere",
        "USER": unquote(parts.username or ""),
        "PASSWORD": unquote(parts.password or ""),
        "HOST": host,
        "PORT": port,
        "CONN_MAX_AGE": 600,
        "CONN_HEALTH_CHECKS": True,
        "DISABLE_SERVER_SIDE_CURSORS": True,  # behind a pooler, the next fetch may reach another session
        "OPTIONS": {"connect_timeout": 5, **options},
    }


def broker_url(url: str) -> str:
    """Return the URL of a Valkey or Redis server in the form that every client library of ours takes.

    `valkey://` and `valkeys://` mean redis:// and rediss://. Over TLS the server's certificate is verified unless the
    query says otherwise (`ssl_cert_reqs=none`).
    """
    if not url:
        return ""
    parts = urlsplit(url)
    scheme = BROKER_SCHEMES.get(parts.scheme)
    if scheme is None:
        known = ", ".join(f"{name}://" for name in BROKER_SCHEMES)
        raise BadEnvironment(f"REDIS_URL begins with {parts.scheme or 'no scheme'}://; it can be {known}.")
    if scheme != "rediss":
        return urlunsplit(parts._replace(scheme=scheme)) if scheme != parts.scheme else url
    options = dict(parse_qsl(parts.query))
    options.setdefault("ssl_exclude_verify_flags", "VERIFY_X509_STRICT")  # see anywhere.lib.tls_client
    requirement = options.setdefault("ssl_cert_reqs", "required")
    options["ssl_cert_reqs"] = requirement.removeprefix("CERT_").lower()  # Celery's manual has CERT_REQUIRED
    if options["ssl_cert_reqs"] not in CERTIFICATE_CHECKS:
        raise BadEnvironment(f"ssl_cert_reqs in REDIS_URL is {requirement!r}; it can be required, optional or none.")
    return urlunsplit(parts._replace(scheme=scheme, query=urlencode(options)))


def celery_broker(url: str) -> tuple[str, dict[str, object] | None]:
    """Return Celery's `broker_url` and `broker_use_ssl` for a broker URL.

    The options of TLS leave the URL, where Celery would take them all for text.
    """
    parts = urlsplit(url)
    if parts.scheme != "rediss":
        return url.replace("unix://", "redis+socket://", 1) or "memory://", None
    from redis.connection import parse_url

    tls = {name: value for name, value in parse_url(url).items() if name.startswith("ssl_")}
    others = urlencode([(name, value) for name, value in parse_qsl(parts.query) if not name.startswith("ssl_")])
    return urlunsplit(parts._replace(query=others)), tls


@dataclass(frozen=True)
class MailServer:
    """The server that sends mails; without a host none are sent."""

    host: str = ""
    port: int = 0
    user: str = ""
    password: str = field(default="", repr=False)
    is_tls: bool = False  # from the first byte, as on port 465
    is_starttls: bool = False


def mail_server(url: str) -> MailServer:
    """Return the mail server of an URL: smtps://user:password@host, or smtp:// for STARTTLS.

    `?tls=off` at the end of an smtp:// address is for a server that has no TLS.
    """
    if not url:
        return MailServer()
    parts = urlsplit(url)
    options = dict(parse_qsl(parts.query))
    try:
        port = parts.port
    except ValueError:
        raise BadEnvironment("The port in ANYWHERE_EMAIL_URL is not a number from 1 to 65535.") from None
    if parts.scheme not in ("smtp", "smtps") or not parts.hostname:
        raise BadEnvironment("ANYWHERE_EMAIL_URL is not an address such as smtps://user:password@mail.example.org.")
    if set(options) - {"tls"} or options.get("tls", "on") not in ("on", "off"):
        raise BadEnvironment("The query of ANYWHERE_EMAIL_URL can be tls=on or tls=off.")
    is_tls, has_tls = parts.scheme == "smtps", options.get("tls") != "off"
    usual = 465 if is_tls else 587 if has_tls else 25
    names = (unquote(parts.username or ""), unquote(parts.password or ""))
    return MailServer(parts.hostname, port or usual, *names, is_tls, has_tls and not is_tls)


def public_url(url: str) -> str:
    """Return the portal's public address as an origin, without a slash at its end; BadEnvironment for anything else."""
    parts = urlsplit(url.strip())
    if parts.scheme not in ("http", "https") or not parts.hostname:
        raise BadEnvironment(f"ANYWHERE_PUBLIC_URL is {url!r}; set an address such as https://anywhere.example.org.")
    if parts.path.strip("/") or parts.query or parts.fragment:
        raise BadEnvironment(f"ANYWHERE_PUBLIC_URL is {url!r}; the portal needs a host of its own, so remove the path.")
    return f"{parts.scheme}://{parts.netloc.lower()}"


def public_key_pin(pin: str) -> str:
    """Return the pin of the portal's certificate; BadEnvironment when it is not one that curl reads."""
    if pin and not re.fullmatch(r"sha256//[A-Za-z0-9+/]{43}=", pin):
        raise BadEnvironment(f"ANYWHERE_PUBLIC_KEY_PIN is {pin!r}; it starts with sha256// and has 44 characters more.")
    return pin
