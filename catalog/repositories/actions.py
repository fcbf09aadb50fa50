"""User actions on repositories. Each action writes its rows and its audit entry in one transaction."""

from __future__ import annotations

import ssl
from collections.abc import Callable, Mapping
from typing import Any
from urllib.parse import urlsplit

from django.db import IntegrityError, transaction

from anywhere.accounts.access import check_administrator
from anywhere.accounts.actions import write_audit
from anywhere.accounts.models import Organization, User
from anywhere.lib import outgoing
from anywhere.lib.addresses import AddressRefused
from anywhere.lib.api.faults import InvalidRequest
from anywhere.operations import actions as operations
from anywhere.operations.models import Operation
from catalog.models import Listing, Package, Provider, Repository, RepositoryKind
from catalog.references import PORTAL
from catalog.repositories import errors, leaving, signatures, verification
from catalog.rules import provider_names, registry_names
from catalog.rules.chart_source import OCI

MAX_REPOSITORIES = 100
MAX_URL = 500
MAX_PROVIDER_NAME = 40  # the longest name of a provider
REFRESH_FIELDS = {"url", "mirror", "charts", "plain_http", "ca", "auth_host", "user", "password"}
ORIGIN = ("url", "mirror", "verification_key")  # the fields that determine where the charts come from


def add(organization: Organization, actor: User, *, name: str, url: str, **given: Any) -> Operation:
    """Add a repository and return the operation that refreshes it for the first time."""
    if given.get("is_public"):
        check_administrator(actor)
    if organization.repositories.count() >= MAX_REPOSITORIES:
        raise errors.too_many_repositories(MAX_REPOSITORIES)
    row = Repository(organization=organization, name=name)
    _fill(row, {"url": url, **given})
    try:
        with transaction.atomic():
            row.provider = _provider(organization, name, row.url)
            row.save(force_insert=True)
            write_audit(organization, actor, "repository.add", row, {"url": row.url, "everybody": row.is_public})
            return _request_refresh(row, actor)
    except IntegrityError:
        raise errors.repository_name_taken(name) from None


def _provider(organization: Organization, name: str, url: str) -> Provider:
    """Return the provider for a repository: the one left from its earlier removal, or a new one.

    A different repository with the same name gets a new provider, or its charts would be offered as upgrades.
    """
    title = provider_names.distinct_from_bundled(name)
    left = Provider.objects.filter(organization=organization, is_repository=True, repository__isnull=True, name=title)
    if found := left.filter(left_url__in=(url, "")).order_by("-left_url").first():  # older portals stored no URL
        return found
    long = f"{organization.slug}-{name}"
    slugs = (
        name,
        long[:MAX_PROVIDER_NAME],
        *(f"{long[: MAX_PROVIDER_NAME - 4]}-{number}" for number in range(2, MAX_REPOSITORIES)),
    )
    taken = {PORTAL, *Provider.objects.filter(slug__in=slugs).values_list("slug", flat=True)}
    slug = next((slug for slug in slugs if slug not in taken), name)
    return Provider.objects.create(organization=organization, slug=slug, name=title, is_repository=True)


def change(row: Repository, actor: User, **given: Any) -> Repository:
    """Update the given fields and return the repository; queue a refresh if the change may affect its contents.

    Only portal administrators may switch a repository's visibility or change the origin of a public one.
    """
    is_switched = given.get("is_public", row.is_public) != row.is_public
    was_public, origin = row.is_public, [getattr(row, name) for name in ORIGIN]
    key_before = row.key_digest
    _fill(row, given)
    if is_switched or (was_public and origin != [getattr(row, name) for name in ORIGIN]):
        check_administrator(actor)
    with transaction.atomic():
        if REFRESH_FIELDS & set(given):
            row.validators = {}
        if REFRESH_FIELDS & set(given) or row.key_digest != key_before:
            _request_refresh(row, actor)
        row.save()
        verification.update_badges(row)
        if is_switched:
            listing = Listing.PUBLIC if row.is_public else Listing.ORGANIZATION
            packages = Package.objects.filter(provider=row.provider_id)
            packages.exclude(name__in=row.provider.declined).update(listing=listing)
        write_audit(row.organization, actor, "repository.change", row, {"changed": sorted(given)})
    return row


def request_refresh(row: Repository, actor: User, *, accept_removals: bool = False) -> Operation:
    """Queue and return an operation that refreshes the repository now."""
    with transaction.atomic():
        write_audit(row.organization, actor, "repository.refresh", row, {"accept_removals": accept_removals})
        verification.forget_refusals(row)
        return _request_refresh(row, actor, accept_removals=accept_removals)


def _request_refresh(row: Repository, actor: User, *, accept_removals: bool = False) -> Operation:
    return operations.request(
        kind="refresh_repository",
        organization=row.organization,
        subject=("repository", row.pk, row.name),
        requested_by=actor,
        summary=f"Refresh the repository {row.name}",
        input={"accept_removals": accept_removals},
    )


def request_fetch(organization: Organization, actor: User | None, package: Package, version: str) -> Operation:
    """Return the operation that fetches the chart of a listed version."""
    return operations.request(
        kind="fetch",
        organization=organization,
        requested_by=actor,
        summary=f"Fetch {package.reference} {version}"[:200],
        input={"package": str(package.pk), "version": version},
    )


def remove(row: Repository, actor: User) -> None:
    """Remove a repository and its packages. Installed packages are kept for their services, but unlisted."""
    with transaction.atomic():
        provider = row.provider
        write_audit(row.organization, actor, "repository.remove", row, {"url": row.url})
        row.delete()
        if leaving.delete_unused(Package.objects.filter(provider=provider)):
            provider.left_url = row.url
            provider.save(update_fields=["left_url"])
        else:
            provider.delete()


def _fill(row: Repository, given: Mapping[str, Any]) -> None:
    """Set the columns; raise InvalidRequest, which names every invalid field."""
    problems: dict[str, list[str]] = {}
    trusted, origin = _receivers(row), urlsplit(row.source)[:2]
    checks: dict[str, Callable[[str], Any]] = {
        "url": read_url,
        "mirror": read_url,
        "ca": _check_certificates,
        "verification_key": signatures.check_key,
    }
    for name, value in given.items():
        try:
            checked = checks[name](value) if name in checks and value else None
        except ValueError as error:
            problems[name] = [str(error)]
        else:
            if name not in ("user", "password"):
                setattr(row, name, checked or value)
    row.kind = RepositoryKind.OCI if row.url.startswith(OCI) else RepositoryKind.HTTP
    if row.mirror and row.mirror.startswith(OCI) != row.url.startswith(OCI):
        problems.setdefault("mirror", ["A mirror must be of the same kind as the address: both oci://, or neither."])
    query = row.query if urlsplit(row.source)[:2] == origin else ""
    if not problems:
        query = urlsplit(given.get("mirror" if row.mirror else "url", "").strip()).query or query
    if why := _set_credentials(row, given, query, is_same_host=_receivers(row) <= trusted):
        problems["password"] = [why]
    if problems:
        raise InvalidRequest(" ".join(messages[0] for messages in problems.values()), fields=problems)


def _set_credentials(row: Repository, given: Mapping[str, Any], query: str, *, is_same_host: bool) -> str:
    """Seal the user, the password and the address's query into the row; return what is wrong with the password."""
    known = row.credentials or {}
    user, password = given.get("user", known.get("user", "")), given.get("password", known.get("password", ""))
    credentials = ({"user": user, "password": password} if password else {}) | ({"query": query} if query else {})
    if credentials != known:
        row.credentials = credentials or None
    if "password" in known and "password" not in given and not is_same_host:
        return "The stored password is for another address. Enter the one for this address."
    return "Enter the password or token of this user." if user and not password else ""


def _receivers(row: Repository) -> set[tuple[str, ...]]:
    """Return the hosts that receive the credentials: the repository or its mirror, and the authentication host."""
    place = urlsplit(row.source)
    is_plain = place.scheme == "http" or row.plain_http
    return {(place.netloc, "plain" if is_plain else "tls"), *([(row.auth_host,)] if row.auth_host else [])}


def read_url(text: str) -> str:
    """Return the normalized URL of a repository, without its query; raise ValueError if it is invalid."""
    text, _, query = text.strip().partition("#")[0].partition("?")
    text = text.rstrip("/").removesuffix("/index.yaml").rstrip("/")
    if len(text) > MAX_URL:
        raise ValueError(f"An address has at most {MAX_URL} characters before its query.")
    if text.startswith(OCI) and (path := text.removeprefix(OCI).partition("/")[2]):
        if query or not registry_names.is_path(path):
            raise ValueError("A registry's path has lowercase letters, digits and . _ - /. Leave out a version or tag.")
    try:
        target = outgoing.parse("https://" + text.removeprefix(OCI) if text.startswith(OCI) else f"{text}?{query}")
        outgoing.policy().check_host(target.host)
    except AddressRefused as refused:
        if refused.code == "address.not_a_url":
            raise ValueError("Enter an address like https://example.org/charts or oci://example.org/charts.") from None
        raise ValueError(outgoing.reason(refused)) from None
    return text


def _check_certificates(text: str) -> None:
    try:
        ssl.create_default_context().load_verify_locations(cadata=text)
    except ssl.SSLError, ValueError:
        raise ValueError("This is not a certificate in PEM.") from None
