"""Changes of the sign-in settings of an organization or, where `organization` is None, of the portal."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from contextlib import nullcontext
from typing import Any

from django.db import transaction
from django.db.models import Q
from django.http import HttpRequest
from django.utils import timezone

from anywhere.accounts import memberships, sessions
from anywhere.accounts.actions import write_audit
from anywhere.accounts.models import SECOND_FACTOR, ApiToken, Organization, User
from anywhere.lib.errors import UserFault
from anywhere.signon import errors, factors, identities, rules, selectors
from anywhere.signon.break_glass import can_break_glass
from anywhere.signon.models import GroupMapping, IdentityProvider


@transaction.atomic
def change(request: HttpRequest, organization: Organization | None, actor: User, changes: Mapping[str, Any]) -> None:
    """Apply all changes or none; new mappings take effect at once, by the groups that were last seen."""
    identities.lock(organization and organization.pk)
    provider = selectors.provider_of(organization.slug if organization else None)
    was_public = provider is not None and selectors.admits_the_public(provider)
    if changes.get("provider"):
        provider = _save_provider(organization, provider, actor, dict(changes["provider"]))
    if organization and "requires_second_factor" in changes:
        if changes["requires_second_factor"] and SECOND_FACTOR not in (actor.proofs or ()):
            raise errors.WouldLockOut(
                "Add a second factor under Account, Security. In a terminal, then run: anywhere login"
            )
        _require(organization, actor, SECOND_FACTOR, changes["requires_second_factor"])
    if provider is None:
        if any(changes.get(name) for name in ("mappings", "requires_sso", "break_glass")):
            raise errors.SignOnNotSetUp("Add an identity provider first.")
        return
    _change_rules(provider, actor, changes)
    if changes.get("provider", True) is None:
        _remove_provider(request, provider, actor)
    provider.save()
    if selectors.admits_the_public(provider) and not was_public:
        raise errors.open_to_the_public("mappings" if "mappings" in changes else "provider.allowed_domains")
    if "provider" in changes or "mappings" in changes:
        with memberships.changing_members(organization) if organization else nullcontext():
            _suspend_other_domains(provider, actor)
            for identity in provider.identities.filter(ended_at=None).select_related("user"):
                identities.apply_roles(identity)


def _save_provider(
    organization: Organization | None, current: IdentityProvider | None, actor: User, fields: dict[str, Any]
) -> IdentityProvider:
    if current and current.issuer != fields["issuer"]:
        if current.identities.exists():
            message = "People are linked to this issuer. Remove the provider to add another."
            raise UserFault.of_field("provider.issuer", message)
        current.client_secret, current.last_test = None, None  # the secret is not for the new server
    removed = IdentityProvider.objects.filter(organization=organization, issuer=fields["issuer"], is_active=False)
    is_new_issuer = current is None or current.issuer != fields["issuer"]
    if is_new_issuer and (revived := removed.first()):
        if current:
            current.delete()
        current = revived
    provider = current or IdentityProvider(organization=organization)
    if current and current.client_id != fields["client_id"]:  # the new client's refusal would look like a removal
        current.identities.update(refresh_token_blob=None)
    for name, value in (fields | {"is_active": True}).items():
        setattr(provider, name, value)
    provider.save()
    detail = {"issuer": provider.issuer, "allowed_domains": provider.allowed_domains}
    write_audit(organization, actor, "sso.save_provider", provider, detail)
    return provider


def _suspend_other_domains(provider: IdentityProvider, actor: User) -> None:
    """Suspend the people who are not known to be in an allowed domain."""
    for identity in selectors.live_identities().filter(provider=provider):
        if not rules.is_admitted(identity.domain, provider.allowed_domains):
            if identity.user == actor:
                raise errors.own_domain_missing(provider.name, identity.domain)
            identities.suspend(identity, "domain")


def _remove_provider(request: HttpRequest, provider: IdentityProvider, actor: User) -> None:
    """End what went through the provider, which nothing would check any more; the request's own credential stays."""
    others = selectors.live_identities().filter(user=actor).exclude(provider=provider)
    if not actor.has_usable_password() and not any(map(selectors.opens_account, others)):
        raise errors.WouldLockOut("You sign in only through this provider. Ask an administrator for a reset link.")
    require_sso(provider, actor, False)
    for identity in provider.identities.filter(is_suspended=True):
        identities.end(identity, "provider removed")
    own = [actor.token.pk] if actor.token else []
    ApiToken.objects.filter(proofs__contains=[provider.proof]).exclude(pk__in=own).delete()
    sessions.end(provider.identities.values_list("user", flat=True), [provider.proof], but=request)
    provider.is_active, provider.client_secret, provider.last_test = False, None, None
    write_audit(provider.organization, actor, "sso.remove_provider", provider)


def _change_rules(provider: IdentityProvider, actor: User, changes: Mapping[str, Any]) -> None:
    if "mappings" in changes:
        _save_mappings(provider, actor, changes["mappings"])
    if "break_glass" in changes:
        user = User.objects.filter(email=changes["break_glass"].lower()).first()
        if not can_break_glass(user):
            raise UserFault.of_field("break_glass", "Name an active administrator who has a password.")
        provider.break_glass = user
        write_audit(None, actor, "sso.set_break_glass", ("user", provider.break_glass_id, str(user)))
    if changes.get("requires_sso"):
        if provider.proof not in (actor.proofs or ()):
            raise errors.WouldLockOut(f"Link your account to {provider.name} and sign in through it first.")
        if provider.organization is None and not can_break_glass(provider.break_glass):
            raise errors.WouldLockOut("Name a break-glass administrator first.")
    if "requires_sso" in changes:
        require_sso(provider, actor, changes["requires_sso"])


def _save_mappings(provider: IdentityProvider, actor: User, mappings: Sequence[Mapping[str, Any]]) -> None:
    own = provider.organization
    named = Organization.objects.filter(slug__in=[mapping["organization"] for mapping in mappings])
    allowed = {own.slug: own} if own else {organization.slug: organization for organization in named}
    rows = []
    for slug, group, role in sorted({(row["organization"], row["group"], row["role"]) for row in mappings}):
        if slug not in allowed:
            message = f"This provider gives roles only in {own.slug}." if own else f"There is no organization {slug}."
            raise UserFault.of_field("mappings", message)
        rows.append(GroupMapping(provider=provider, group=group, organization=allowed[slug], role=role))
    provider.mappings.all().delete()
    GroupMapping.objects.bulk_create(rows)
    summary = [f"{row.group}: {row.get_role_display()} of {row.organization}" for row in rows]
    write_audit(own, actor, "sso.map_groups", provider, {"mappings": summary})


def require_sso(provider: IdentityProvider, actor: User | None, is_required: bool) -> None:
    """Set "only through single sign-on". For the portal, that signs out everybody whom the provider does not know."""
    if provider.organization:
        _require(provider.organization, actor, provider.proof, is_required)
    elif provider.is_required != is_required:
        provider.is_required = is_required
        provider.save(update_fields=["is_required"])
        write_audit(None, actor, "sso.require", ("portal", None, "the portal"), {"is_required": is_required})
        if is_required:
            known = Q(pk__in=provider.identities.filter(ended_at=None).values("user")) | Q(pk=provider.break_glass_id)
            unknown = User.objects.filter(is_service_account=False).exclude(known)
            ApiToken.objects.filter(user__in=unknown).delete()
            sessions.end(unknown.values_list("pk", flat=True))


def _require(organization: Organization, actor: User | None, proof: str, is_required: bool) -> None:
    organization.refresh_from_db(fields=["required_proofs"])
    if (proof in organization.required_proofs) != is_required:
        organization.required_proofs = sorted(set(organization.required_proofs) ^ {proof})
        organization.save(update_fields=["required_proofs"])
        write_audit(
            organization,
            actor,
            "organization.require_second_factor" if proof == SECOND_FACTOR else "sso.require",
            organization,
            {"is_required": is_required},
        )


def record_test(provider: IdentityProvider, answer: rules.ProviderAnswer) -> None:
    """Keep the result of a test sign-in, which changes no account."""
    warnings = rules.warnings_of(answer, provider.groups_claim)
    if not rules.is_admitted(rules.domain_of(provider.issuer, answer), provider.allowed_domains):
        warnings.append("This account is not in an allowed domain, so it cannot sign in and gets no role.")
    if selectors.admits_the_public(provider):
        warnings.append(errors.PUBLIC)
    provider.last_test = {
        "at": timezone.now().isoformat(),
        "email": answer.email,
        "claims": answer.claims,
        "groups": answer.groups or [],
        "warnings": warnings,
    }
    provider.save(update_fields=["last_test"])


@transaction.atomic
def recover(actor: User | None, email: str = "", organization: str = "") -> None:
    """Remove a person's lost second factors, or let an organization in without its broken provider."""
    if email:
        if not (user := User.objects.filter(email=email.lower(), is_service_account=False).first()):
            raise UserFault.of_field("email", "There is no account for this address.")
        if user == actor:  # a token must not be enough to remove one's own
            raise UserFault.of_field("email", "Remove your own second factors under Account, Security.")
        factors.reset(user, actor)
    if organization:
        if not (provider := selectors.provider_of(organization)):
            raise UserFault.of_field("organization", "No organization of this short name has single sign-on.")
        identities.lock(provider.organization_id)
        require_sso(provider, actor, False)
