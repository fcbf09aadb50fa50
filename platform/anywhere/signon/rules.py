"""What a provider's claims say about a person."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping
from dataclasses import dataclass, field
from typing import Any

EVERYBODY = "*"
GOOGLE = "https://accounts.google.com"  # one issuer for all companies and all private accounts


@dataclass(frozen=True)
class ProviderAnswer:
    """The claims of the ID token and of userinfo together; `groups` is None if the provider withheld them."""

    claims: dict[str, Any]
    groups: list[str] | None
    refresh_token: str = field(default="", repr=False)
    refresh_seconds: int = 0  # 0: no known end

    @property
    def subject(self) -> str:
        """Return the person's id at the provider."""
        return str(self.claims["sub"])

    @property
    def email(self) -> str:
        """Return the person's address; Entra ID often has it only as the user name."""
        return str(self.claims.get("email") or self.claims.get("preferred_username") or "").strip().lower()

    @property
    def is_email_verified(self) -> bool:
        """Return whether the provider vouches for the address."""
        return bool(self.claims.get("email")) and self.claims.get("email_verified") in (True, "true")


def authorization_parameters(issuer: str, *, is_test: bool) -> dict[str, str]:
    """Return what a sign-in request needs beyond its scopes. A test lets the person choose another account.

    Google has neither the scope offline_access nor the prompt "login". It sends a refresh token only for offline
    access, and only when it has just asked for consent.
    """
    if issuer == GOOGLE:
        return {"access_type": "offline", "prompt": "select_account consent" if is_test else "consent"}
    return {"prompt": "login"} if is_test else {}


def domain_of(issuer: str, answer: ProviderAnswer) -> str:
    """Return the domain that the provider puts the person in, or "".

    Anybody can open a private Google account with a company's address, so there only the claim `hd` counts. Entra ID
    sends no `email_verified`, so elsewhere an address counts unless it is marked as unverified.
    """
    if issuer == GOOGLE:
        return str(answer.claims.get("hd") or "").lower()[:254]
    if "@" not in answer.email or answer.claims.get("email_verified") in (False, "false"):
        return ""
    return answer.email.rpartition("@")[2][:254]


def is_admitted(domain: str, allowed_domains: Collection[str]) -> bool:
    """Return whether a provider's list admits a domain; an empty list admits everybody."""
    return not allowed_domains or domain in allowed_domains


def admits_the_public(issuer: str, allowed_domains: Collection[str], mapped_groups: Collection[str]) -> bool:
    """Return whether anybody who opens an account at the issuer may get a role."""
    return issuer == GOOGLE and not allowed_domains and EVERYBODY in mapped_groups


def groups_of(id_token: Mapping[str, Any], userinfo: Mapping[str, Any], claim: str) -> list[str] | None:
    """Return the groups in both documents, or None if they are unknown.

    Keycloak omits the claim for a person in no group, so an absent claim means none. The exceptions: Entra ID marks
    that it left out too many groups, and a refresh may come without an ID token.
    """
    values = [value for claims in (id_token, userinfo) if (value := _claim(claims, claim)) is not None]
    is_withheld = claim in (id_token.get("_claim_names") or ()) or (claim == "groups" and id_token.get("hasgroups"))
    if not values and (is_withheld or not id_token):
        return None
    return sorted({str(group) for value in values for group in (value if isinstance(value, list | dict) else [value])})


def _claim(claims: Mapping[str, Any], name: str) -> Any:
    """Return a claim by its name, which may contain dots, or else by a path such as realm_access.roles."""
    if name in claims:
        return claims[name]
    value: Any = claims
    for part in name.split("."):
        value = value.get(part) if isinstance(value, Mapping) else None
    return value


def roles_of[Where](groups: Collection[str], mappings: Iterable[tuple[str, Where, int]]) -> dict[Where, int]:
    """Return the highest role in each organization that mappings (group, organization, role) give the groups."""
    own = {*groups, EVERYBODY}
    roles: dict[Where, int] = {}
    for group, organization, role in mappings:
        if group in own:
            roles[organization] = max(role, roles.get(organization, 0))
    return roles


def warnings_of(answer: ProviderAnswer, claim: str) -> list[str]:
    """Return what an owner should know about the result of a test."""
    warnings = []
    if answer.groups is None:
        warnings.append(
            "The provider left out the groups, as there are too many. Roles stay as they are. Use app roles."
        )
    elif not answer.groups:
        warnings.append(f"The claim {claim} is missing or empty. Add it at the provider, or name another claim.")
    if "@" not in answer.email:
        warnings.append("There is no email address, which a new account needs.")
    if not answer.refresh_token:
        warnings.append("There is no refresh token, so a removal takes effect only at the maximum age.")
    return warnings
