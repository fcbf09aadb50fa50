"""Serializers of the catalogue API."""

from __future__ import annotations

from functools import cache
from typing import Any
from urllib.parse import quote

from drf_spectacular.utils import extend_schema_field
from rest_framework import serializers

from anywhere.lib import chart_findings
from anywhere.lib.api.serializers import In, Out
from anywhere.operations.models import Operation, State
from catalog import references, selectors
from catalog.api.conformance_serializers import ConformanceOut, PromisesOut
from catalog.models import Listing, Package, PackageKind, PackageShareState, Version, VersionState
from catalog.references import icon_url
from catalog.rules import derive, readme
from catalog.rules.capabilities import STATES, capabilities_of
from catalog.rules.management import BACKUP_KINDS, FAILOVER_MODES, management_of
from catalog.rules.release_notes import MAX_CHARACTERS
from catalog.search import facets


def _icon(package: str) -> str:
    """Return the icon URL of a stack member, given the package reference in the stack."""
    provider, _, name = package.rpartition("/")
    return icon_url(provider, name) if provider else f"/api/v1/catalog/packages/{quote(name)}/icon/"


class PackageReferenceField(serializers.RegexField):
    """A package reference: `provider/name`, or just the name if it is unambiguous."""

    def __init__(self, **options: Any) -> None:
        super().__init__(references.PATTERN, max_length=141, **options)


class ProviderNameOut(Out):
    """Who publishes a package."""

    slug = serializers.CharField()
    name = serializers.CharField()


class CardMemberOut(Out):
    """One service of a stack, on its card."""

    name = serializers.CharField()
    title = serializers.CharField()
    package = serializers.CharField()
    icon_url = serializers.CharField()


class PackageCardOut(Out):
    """What a card of the catalogue shows."""

    kind = serializers.ChoiceField(choices=PackageKind.choices)
    name = serializers.CharField()
    title = serializers.CharField()
    summary = serializers.CharField()
    category = serializers.CharField()
    icon_url = serializers.SerializerMethodField()
    version = serializers.CharField(source="newest")
    app_version = serializers.CharField(source="newest_app_version")
    license = serializers.SerializerMethodField()
    installs = serializers.IntegerField()
    plans = serializers.SerializerMethodField()
    members = serializers.SerializerMethodField()
    provider = ProviderNameOut()
    listing = serializers.ChoiceField(choices=Listing.choices)
    badges = serializers.SerializerMethodField()
    successor = serializers.SerializerMethodField()
    publishers = serializers.SerializerMethodField()
    binding_type = serializers.SerializerMethodField()
    conformance = serializers.SerializerMethodField()

    @extend_schema_field(PromisesOut(allow_null=True))
    def get_conformance(self, package: Package) -> Any:
        """Return what this version was tested to do; null if its provider has published no result for it."""
        result = self.version_of(package).conformance
        return PromisesOut(result).data if result else None

    @extend_schema_field(serializers.ListField(child=serializers.ChoiceField(choices=[*facets.BADGES])))
    def get_badges(self, package: Package) -> list[str]:
        """Return the package's badges."""
        return facets.badges_of(package)

    def get_successor(self, package: Package) -> str:
        """Return the version or package to use in place of a deprecated one."""
        return self.version_of(package).successor if package.deprecated else ""

    @extend_schema_field(serializers.IntegerField(allow_null=True))
    def get_publishers(self, package: Package) -> int | None:
        """Return how many packages of this name the card represents; null if results are not grouped."""
        return getattr(package, "publishers", None)

    def get_icon_url(self, package: Package) -> str:
        """Return the icon URL; it changes with the version and with a corrected icon, so it can be cached."""
        latest = package.latest
        digest = (latest.definition.get("icon_mark") or latest.digest[:8]) if latest else ""
        return f"{icon_url(package.provider.slug, package.name)}?v={digest}"

    def get_binding_type(self, package: Package) -> str:
        """Return the type of the binding that its services publish, or "" if they publish none."""
        return str((self.version_of(package).definition.get("binding") or {}).get("type", ""))

    def get_license(self, package: Package) -> str:
        """Return the licence of the server."""
        return str(self.version_of(package).definition.get("license", ""))

    @extend_schema_field(serializers.ListField(child=serializers.CharField()))
    def get_plans(self, package: Package) -> list[str]:
        """Return the names of the plans."""
        return [plan["name"] for plan in self.version_of(package).plans]

    @extend_schema_field(CardMemberOut(many=True))
    def get_members(self, package: Package) -> Any:
        """Return the services of a stack; empty for a package of one service."""
        members = self.version_of(package).definition.get("members") or []
        return [
            {**{key: m[key] for key in ("name", "title", "package")}, "icon_url": _icon(m["package"])} for m in members
        ]

    def version_of(self, package: Package) -> Version:
        """Return the newest version, or an empty placeholder for a repository package that was never fetched."""
        return package.latest or _empty_version()


@cache
def _empty_version() -> Version:
    return Version()


class ListingOut(Out):
    """A package's visibility: its provider's organization, everybody, or `requested` while awaiting approval."""

    name = serializers.CharField()
    title = serializers.CharField()
    summary = serializers.CharField()
    version = serializers.SerializerMethodField()
    provider = ProviderNameOut()
    organization = serializers.CharField(source="provider.organization.slug")
    listing = serializers.ChoiceField(choices=Listing.choices)
    message = serializers.CharField(
        source="listing_message", help_text="What the administrator who declined it says to the provider."
    )

    def get_version(self, package: Package) -> str:
        """Return the newest version; empty while none is published."""
        return package.latest.version if package.latest else ""


class CategoryOut(Out):
    """A category with the number of packages found in it."""

    name = serializers.CharField()
    title = serializers.CharField()
    count = serializers.IntegerField()


class BadgeOut(CategoryOut):
    """A badge with the number of matching packages that have it."""


class FacetsOut(Out):
    """Counts of the matching packages by category and badge."""

    categories = CategoryOut(many=True)
    badges = BadgeOut(many=True)


class VersionOut(Out):
    """One published version."""

    version = serializers.CharField()
    app_version = serializers.CharField()
    published_at = serializers.DateTimeField(source="created_at")
    digest = serializers.CharField()
    state = serializers.ChoiceField(choices=VersionState.choices)
    reason = serializers.CharField(source="state_reason", help_text="Why it was deprecated or withdrawn.")
    successor = serializers.CharField(help_text="The version or package to use in its place.")
    security_notice = serializers.CharField(help_text="What it fixes, if it is a security update.")
    affected_since = serializers.CharField(help_text="The oldest version with that flaw; empty for all older ones.")
    channels = serializers.SerializerMethodField()

    @extend_schema_field(serializers.ListField(child=serializers.CharField()))
    def get_channels(self, version: Version) -> list[str]:
        """Return the names of the channels that point to it."""
        return sorted(channel.name for channel in version.release_channels.all())


class RequestsOut(Out):
    """The resources that a plan requests."""

    cpu = serializers.FloatField()
    memory = serializers.IntegerField()
    storage = serializers.IntegerField()
    pods = serializers.IntegerField()


class PlanOut(Out):
    """A plan: values that override the chart's defaults."""

    name = serializers.CharField()
    title = serializers.CharField()
    summary = serializers.CharField()
    recommended = serializers.BooleanField()
    requests = RequestsOut(allow_null=True)
    values = serializers.DictField()


class LinkOut(Out):
    """A link of a package."""

    title = serializers.CharField()
    url = serializers.CharField()


class PackageScalingOut(Out):
    """A component of a service that can be scaled."""

    component = serializers.CharField()
    title = serializers.CharField()
    path = serializers.CharField()
    minimum = serializers.IntegerField()
    maximum = serializers.IntegerField()
    allowed = serializers.ListField(child=serializers.IntegerField(), required=False)
    out = serializers.CharField()
    reason = serializers.CharField(required=False)

    def get_fields(self) -> dict[str, Any]:
        """Return the fields; `in` is a Python keyword, so it is added here."""
        return super().get_fields() | {"in": serializers.CharField()}


class PackageEndpointOut(Out):
    """An endpoint of a service."""

    name = serializers.CharField()
    service = serializers.CharField()
    port = serializers.IntegerField()
    scope = serializers.CharField()
    protocol = serializers.CharField()


class MemberPlanOut(Out):
    """A stack member's own plan and resource requests under one plan of the stack."""

    plan = serializers.CharField()
    of_package = serializers.CharField()
    requests = RequestsOut(allow_null=True)


class PackageMemberOut(CardMemberOut):
    """One service of a stack: its package, its plans, and the members it is bound to."""

    icon_url = serializers.SerializerMethodField()  # type: ignore[assignment]
    package_title = serializers.CharField()
    version = serializers.CharField()
    app_version = serializers.CharField()
    optional = serializers.BooleanField()
    bound_to = serializers.ListField(child=serializers.CharField())
    plans = MemberPlanOut(many=True)

    def get_icon_url(self, member: dict[str, Any]) -> str:
        """Return the icon of its package."""
        return _icon(member["package"])


class ManagementOut(Out):
    """What a package takes care of."""

    backups = serializers.ChoiceField(
        choices=BACKUP_KINDS,
        help_text="`scheduled` and `on_demand`: to an object store. `procedure`: as its procedure `backup` says.",
    )
    failover = serializers.ChoiceField(choices=FAILOVER_MODES, help_text="The best mode that a plan has.")
    failover_plans = serializers.ListField(child=serializers.CharField(), help_text="The plans that have it.")
    has_alert_rules = serializers.BooleanField()
    refused_plan_changes = serializers.DictField(
        child=serializers.ListField(child=serializers.CharField()),
        help_text="For each plan that has any, the later plans to which a service cannot change.",
    )


class PackageCapabilityOut(Out):
    """One part of what "managed" means for an engine."""

    name = serializers.CharField()
    title = serializers.CharField()
    state = serializers.ChoiceField(choices=STATES)
    detail = serializers.CharField(help_text="What the package does, or why it does not.")


class PackageOut(PackageCardOut):
    """The details of a package, for one version."""

    version = serializers.SerializerMethodField()  # type: ignore[assignment]
    app_version = serializers.SerializerMethodField()  # type: ignore[assignment]
    state = serializers.SerializerMethodField()
    reason = serializers.SerializerMethodField()
    successor = serializers.SerializerMethodField()
    versions = serializers.SerializerMethodField()
    readme_markdown = serializers.SerializerMethodField()
    readme_html = serializers.SerializerMethodField()
    management = serializers.SerializerMethodField()
    capabilities = serializers.SerializerMethodField()
    creates = serializers.SerializerMethodField()
    requires = serializers.SerializerMethodField()
    plans = serializers.SerializerMethodField()
    members = serializers.SerializerMethodField()
    links = serializers.SerializerMethodField()
    maintainer = serializers.SerializerMethodField()
    scaling = serializers.SerializerMethodField()
    endpoints = serializers.SerializerMethodField()
    notes = serializers.SerializerMethodField()
    keywords = serializers.ListField(child=serializers.CharField())

    def version_of(self, package: Package) -> Version:
        """Return the requested version."""
        version: Version = self.context["version"]
        return version

    @extend_schema_field(ConformanceOut(allow_null=True))
    def get_conformance(self, package: Package) -> Any:
        """Return the result of the conformance tests; null if its provider has published none for this version."""
        result = self.version_of(package).conformance
        return ConformanceOut(result).data if result else None

    def _from_definition(self, package: Package, key: str, otherwise: Any) -> Any:
        return self.version_of(package).definition.get(key) or otherwise

    def get_version(self, package: Package) -> str:
        """Return the version shown."""
        return self.version_of(package).version

    def get_app_version(self, package: Package) -> str:
        """Return the version of the packaged server."""
        return self.version_of(package).app_version

    @extend_schema_field(serializers.ChoiceField(choices=VersionState.choices))
    def get_state(self, package: Package) -> str:
        """Return the state of the version shown."""
        return self.version_of(package).state

    def get_reason(self, package: Package) -> str:
        """Return why the version was deprecated or withdrawn."""
        return self.version_of(package).state_reason

    def get_successor(self, package: Package) -> str:
        """Return the version or package to use in its place."""
        return self.version_of(package).successor

    @extend_schema_field(VersionOut(many=True))
    def get_versions(self, package: Package) -> Any:
        """Return all versions, newest first."""
        return VersionOut(self.context["versions"], many=True).data

    def get_readme_markdown(self, package: Package) -> str:
        """Return the README as its provider wrote it."""
        return self.version_of(package).readme

    def get_readme_html(self, package: Package) -> str:
        """Return the README as sanitized HTML."""
        return readme.html(self.version_of(package).readme)

    @extend_schema_field(serializers.ListField(child=serializers.CharField()))
    def get_creates(self, package: Package) -> Any:
        """Return what the package creates, in plain words."""
        return self._from_definition(package, "creates", [])

    @extend_schema_field(ManagementOut)
    def get_management(self, package: Package) -> Any:
        """Return what the package takes care of; for a stack, see its members."""
        version = self.version_of(package)
        plans = version.plans if package.kind == PackageKind.PACKAGE else []
        return ManagementOut(management_of(version.definition, version.values, plans)).data

    @extend_schema_field(PackageCapabilityOut(many=True))
    def get_capabilities(self, package: Package) -> Any:
        """Return what an engine manages and what it does not; empty for other packages."""
        version = self.version_of(package)
        return PackageCapabilityOut(capabilities_of(version.definition, version.values, version.plans), many=True).data

    @extend_schema_field(serializers.DictField())
    def get_requires(self, package: Package) -> Any:
        """Return the package's cluster requirements."""
        return self._from_definition(package, "requires", {})

    @extend_schema_field(PlanOut(many=True))
    def get_plans(self, package: Package) -> Any:
        """Return the plans; a stack's resource requests are the sum of its members' requests."""
        members = self.context.get("members")
        plans = self.version_of(package).plans
        if members:
            plans = [{**plan, "requests": selectors.requests_of_plan(members, plan["name"])} for plan in plans]
        return PlanOut(plans, many=True).data

    @extend_schema_field(PackageMemberOut(many=True))
    def get_members(self, package: Package) -> Any:
        """Return the services of a stack in the order they are installed; empty for a package of one service."""
        return PackageMemberOut(self.context.get("members") or [], many=True).data

    @extend_schema_field(LinkOut(many=True))
    def get_links(self, package: Package) -> Any:
        """Return the links that are safe to show."""
        return [
            link for link in self._from_definition(package, "links", []) if derive.is_link(str(link.get("url", "")))
        ]

    def get_maintainer(self, package: Package) -> str:
        """Return who maintains the package."""
        return str(self._from_definition(package, "maintainer", ""))

    @extend_schema_field(PackageScalingOut(many=True))
    def get_scaling(self, package: Package) -> Any:
        """Return what can be scaled."""
        return self._from_definition(package, "scaling", [])

    @extend_schema_field(PackageEndpointOut(many=True))
    def get_endpoints(self, package: Package) -> Any:
        """Return the endpoints of a service."""
        return self._from_definition(package, "endpoints", [])

    def get_notes(self, package: Package) -> str:
        """Return the notes to read before installing."""
        return str(self._from_definition(package, "notes", ""))


class FormPlanOut(Out):
    """A plan in a form."""

    name = serializers.CharField()
    values = serializers.DictField()


class FormOut(Out):
    """The data needed to build an install form."""

    schema = serializers.DictField()
    values = serializers.DictField()
    chart_values = serializers.DictField(
        required=False, help_text="The defaults of existing services, if `values` has some that only new ones get."
    )
    values_yaml = serializers.CharField()
    plans = FormPlanOut(many=True)
    secrets = serializers.ListField(child=serializers.CharField())
    version_paths = serializers.ListField(
        child=serializers.CharField(), help_text="The values that choose the version of the server."
    )


class ProviderOut(Out):
    """A provider of one of the person's organizations."""

    id = serializers.UUIDField()
    slug = serializers.CharField()
    name = serializers.CharField()
    organization = serializers.CharField(source="organization.slug")
    is_sample = serializers.BooleanField(help_text="It was created with the sample project, and is removed with it.")


class ProviderIn(In):
    """A new provider."""

    organization = serializers.SlugField(max_length=40)
    slug = serializers.RegexField(r"^[a-z0-9](?:[a-z0-9-]{0,38}[a-z0-9])?$", max_length=40)
    name = serializers.CharField(max_length=80)


class ChannelNameField(serializers.RegexField):
    """The name of a channel: lowercase letters, digits and dashes."""

    def __init__(self, **options: Any) -> None:
        super().__init__(r"^[a-z0-9](?:[a-z0-9-]{0,38}[a-z0-9])?$", max_length=40, **options)


class PublishedOut(VersionOut):
    """A published version of one of the provider's packages."""

    package = serializers.CharField(source="package.name")
    provider = serializers.CharField(source="package.provider.slug")


class DescribedOut(PublishedOut):
    """A version with its state and release notes."""

    release_notes = serializers.CharField(allow_blank=True)


class DescribeVersionIn(In):
    """Changes to a version's state, security notice or release notes. Omitted fields are unchanged."""

    state = serializers.ChoiceField(choices=VersionState.choices, required=False)
    reason = serializers.CharField(required=False, allow_blank=True, max_length=500)
    successor = serializers.CharField(required=False, allow_blank=True, max_length=100)
    security_notice = serializers.CharField(
        required=False, allow_blank=True, max_length=500, help_text="Marks a security update; empty removes the notice."
    )
    affected_since = serializers.CharField(required=False, allow_blank=True, max_length=60)
    release_notes = serializers.CharField(required=False, allow_blank=True, max_length=MAX_CHARACTERS)


class ReleaseNotesOut(Out):
    """What changed in a version."""

    version = serializers.CharField()
    published_at = serializers.DateTimeField(source="created_at")
    notes = serializers.CharField(source="release_notes", help_text="Markdown; empty when nobody wrote any.")
    notes_html = serializers.SerializerMethodField()

    def get_notes_html(self, version: Version) -> str:
        """Return the notes as sanitized HTML."""
        return readme.html(version.release_notes)


class ReleaseNotesListOut(Out):
    """The notes of all versions that an upgrade goes through, newest first."""

    results = ReleaseNotesOut(many=True)


class MoveChannelIn(In):
    """A channel, and the version that it points to from now on."""

    name = ChannelNameField()
    version = serializers.CharField(max_length=60)


class ReleaseChannelOut(Out):
    """A name that points to a version."""

    name = serializers.CharField()
    version = serializers.CharField(source="version.version")
    moved_at = serializers.DateTimeField()


class ShareIn(In):
    """An organization to share a package with."""

    organization = serializers.SlugField(max_length=40)


class PackageShareOut(Out):
    """An organization that a package is shared with."""

    organization = serializers.CharField(source="organization.slug")
    since = serializers.DateTimeField(source="created_at")
    state = serializers.ChoiceField(choices=PackageShareState.choices)


class ReceivedShareOut(Out):
    """A package that another organization shares with this one."""

    id = serializers.UUIDField()
    package = serializers.CharField(source="package.reference", help_text="As provider/name.")
    summary = serializers.CharField(source="package.summary")
    provider = ProviderNameOut(source="package.provider")
    verified = serializers.BooleanField(source="package.provider.verified")
    shared_by = serializers.CharField(source="package.provider.organization.slug", help_text="An organization.")
    since = serializers.DateTimeField(source="created_at")
    state = serializers.ChoiceField(choices=PackageShareState.choices)


class DeclineIn(In):
    """The reason for declining a public listing, shown to the provider."""

    message = serializers.CharField(required=False, allow_blank=True, max_length=500, default="")


class VerificationIn(In):
    """Whether a provider's identity is verified."""

    verified = serializers.BooleanField(default=True)


class VerificationOut(ProviderNameOut):
    """A provider, and whether its identity is verified."""

    organization = serializers.CharField(source="organization.slug")
    verified = serializers.BooleanField()


class ChartFindingOut(Out):
    """An error or warning about a chart, with its location if known."""

    level = serializers.ChoiceField(choices=["error", "warning"])
    file = serializers.CharField(help_text="Relative to the chart's folder; empty when it concerns the whole chart.")
    line = serializers.IntegerField(allow_null=True)
    message = serializers.CharField()


class UploadErrorOut(Out):
    """Why a chart was not published."""

    code = serializers.CharField()
    title = serializers.CharField()
    detail = serializers.CharField()


class UploadOut(Out):
    """A chart being imported into the catalogue. Package, version and channel are known after the import."""

    id = serializers.UUIDField()
    state = serializers.ChoiceField(choices=State.choices)
    error = UploadErrorOut(allow_null=True)
    findings = serializers.SerializerMethodField()
    package = serializers.SerializerMethodField()
    version = serializers.SerializerMethodField()
    version_state = serializers.SerializerMethodField()
    channel = serializers.SerializerMethodField()

    @extend_schema_field(ChartFindingOut(many=True))
    def get_findings(self, operation: Operation) -> list[dict[str, Any]]:
        """Return the findings, including the error if the chart was rejected."""
        if operation.error:
            return [chart_findings.located("error", str(operation.error.get("detail") or ""))]
        return list((operation.result or {}).get("findings") or [])

    def get_package(self, operation: Operation) -> str:
        """Return the package's name."""
        return str((operation.result or {}).get("package", ""))

    def get_version(self, operation: Operation) -> str:
        """Return the version."""
        return str((operation.result or {}).get("version", ""))

    def get_version_state(self, operation: Operation) -> str:
        """Return `listed`, or `checked` or `draft` for a version on hold."""
        return str((operation.result or {}).get("state", ""))

    def get_channel(self, operation: Operation) -> str:
        """Return the channel that was moved to this version."""
        return str((operation.result or {}).get("channel", ""))


class TrustedJobOut(Out):
    """A CI job that publishes for the provider."""

    id = serializers.UUIDField()
    issuer = serializers.CharField()
    repository_id = serializers.CharField()
    workflow = serializers.CharField()
    environment = serializers.CharField()
    created_by = serializers.CharField(source="created_by.email")
    last_used_at = serializers.DateTimeField(allow_null=True)


class PublishTokenOut(Out):
    """A token that publishes for one provider, for 15 minutes."""

    token = serializers.SerializerMethodField()
    expires_at = serializers.DateTimeField()

    def get_token(self, row: Any) -> str:
        """Return the token, which is shown once."""
        return str(self.context["token"])
