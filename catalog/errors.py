"""Catalogue errors: each class defines a code and title, and the functions below it build the detail messages."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from anywhere.lib import chart_findings as findings
from anywhere.lib.api.faults import InvalidRequest
from anywhere.lib.errors import ConflictFault, ForbiddenFault, NotFoundFault, PlatformFault, UserFault
from anywhere.machines.errors import RunNotTrusted

MAX_CHOICES = 20  # maximum number of same-named packages listed in an error


def package_not_found(name: str) -> NotFoundFault:
    """Return the error of a package that does not exist, or that the person may not see."""
    return NotFoundFault.of_field("package", f"The package {name} does not exist.")


def provider_not_found(slug: str, own: Sequence[str]) -> NotFoundFault:
    """Return the error for a provider that is missing or belongs to others, listing the user's providers."""
    yours = f"Yours are: {', '.join(own)}" if own else "You have none yet"
    way = "An owner of an organization creates one: anywhere providers create"
    return NotFoundFault.of_field("provider", f"You have no provider {slug}. {yours}. {way} {slug}")


def provider_name_reserved() -> InvalidRequest:
    """Return the error for a provider's name that could be mistaken for that of the bundled provider."""
    return InvalidRequest.of_field("name", "Names that begin with Anywhere are reserved for the bundled packages.")


def priced_by_administrators(package: str) -> ForbiddenFault:
    """Return the error for an owner who sets a price that would also apply to other organizations."""
    return ForbiddenFault(
        f"Only an administrator of the portal sets prices of {package}: it comes from a repository for everybody, or "
        "from one that was removed."
    )


def archive_not_base64() -> InvalidRequest:
    """Return the error of an archive in JSON that cannot be decoded."""
    return InvalidRequest("This is not base64.", fields={"archive": ["This is not base64."]})


class AmbiguousPackage(UserFault):
    """Several providers have a package of this name."""

    code = "package.ambiguous"
    http_status = 409
    title = "Several packages have this name"


def package_ambiguous(name: str, references: Sequence[str]) -> AmbiguousPackage:
    """Return the error with the references to choose from."""
    offered = ", ".join(references[:MAX_CHOICES]) + (" …" if len(references) > MAX_CHOICES else "")
    return AmbiguousPackage.of_field("package", f"Several providers have a package {name}. Name one: {offered}.")


def version_not_found(package: str, version: str, known: Sequence[str]) -> NotFoundFault:
    """Return the error with the newest versions that the package has."""
    detail = f"{package} has no version {version}. It has {', '.join(known) or 'none'}."
    return NotFoundFault.of_field("version", detail)


class NotFetched(ConflictFault):
    """A repository lists this version, but its chart has not been downloaded yet. Fetch it first."""

    code = "package.not_fetched"
    title = "The chart of this version has to be fetched first"


def not_fetched(package: str, version: str) -> NotFetched:
    """Return the error with the API request that fetches the chart."""
    detail = f"{package} {version} is in its repository. Its chart is fetched when it is opened or installed."
    return _to_fetch(package, version, detail)


class WrongSignature(UserFault):
    """The repository has a verification key, but the chart has no valid signature from that key."""

    code = "package.wrong_signature"
    http_status = 422
    title = "The chart's signature is invalid"


def not_verified(package: str, version: str) -> NotFetched:
    """Return the error for a chart that was fetched before its repository's current key was set."""
    detail = f"{package} {version} has not been checked with its repository's present key. Refresh the repository."
    return _to_fetch(package, version, detail)


def _to_fetch(package: str, version: str, detail: str) -> NotFetched:
    way = {
        "action": "fetch",
        "title": "Fetch the chart",
        "detail": f'POST /api/v1/organizations/ORGANIZATION/fetch/ {{"package": "{package}", "version": "{version}"}}',
    }
    return NotFetched(detail, next=[way], package=package, version=version)


class InvalidPackage(UserFault):
    """The archive is not a chart that can be published; its code and detail say why."""

    code = "package.invalid"
    http_status = 422
    title = "This cannot be published"

    def problem(self) -> dict[str, Any]:
        """Return the problem document, with the file and line that the detail names."""
        return super().problem() | {"findings": [findings.located("error", self.detail)]}


def stack_not_offered(name: str, why: str, code: str) -> InvalidPackage:
    """Return the error of a stack whose members cannot be installed."""
    return InvalidPackage(f"The stack {name} is not offered: {why}", code=code)


class VersionExists(ConflictFault):
    """This version is already published with different content."""

    code = "package.version_exists"
    title = "This version is published already"


def version_exists(package: str, version: str) -> VersionExists:
    """Return the error of a chart that changed without a new version."""
    detail = f"{package} {version} was published with other content. Raise the chart's version."
    return VersionExists(detail, findings=[{**findings.located("error", detail), "file": "Chart.yaml"}])


class PackageNameTaken(ConflictFault):
    """The provider already uses this name for a package of another kind (chart or stack)."""

    code = "package.name_taken"
    title = "The provider has another package of this name"


def name_of_stack(name: str) -> PackageNameTaken:
    """Return the error for a chart that has the name of a stack."""
    return PackageNameTaken(f"{name} is the name of a stack. Rename the chart.")


def name_of_other_package(name: str) -> PackageNameTaken:
    """Return the error for a stack that has the name of a package."""
    return PackageNameTaken(f"{name} is the name of another package. Rename the stack.")


class ProviderSlugTaken(ConflictFault):
    """Another provider already uses this slug."""

    code = "provider.slug_taken"
    title = "This name is taken"


def provider_slug_taken() -> ProviderSlugTaken:
    """Return the error for a provider slug that is already in use."""
    return ProviderSlugTaken.of_field("slug", "This name is taken. Choose another.")


class IsStack(UserFault):
    """A stack was given where a single-service package is expected."""

    code = "package.is_stack"
    title = "This is a stack"


def is_stack(name: str) -> IsStack:
    """Return the error for a stack given instead of a package."""
    return IsStack.of_field("package", f"{name} is a stack of several services. Install it as a stack.")


class IsNotStack(UserFault):
    """A single-service package was given where a stack is expected."""

    code = "package.is_no_stack"
    title = "This is not a stack"


def is_not_stack(name: str) -> IsNotStack:
    """Return the error for a package given instead of a stack."""
    return IsNotStack.of_field("stack", f"{name} is a package, not a stack. Install it as a service.")


class ChartDamaged(PlatformFault):
    """A published archive is missing, or its bytes are not what was published."""

    code = "package.chart_damaged"
    title = "The chart of this package is damaged"


def chart_damaged() -> ChartDamaged:
    """Return the error of a stored archive that differs from its digest, or is gone."""
    return ChartDamaged("Its archive is missing, or differs from what was published. Publish the version again.")


class ChartIncomplete(ConflictFault):
    """The release cannot be adopted because Helm does not store its chart's subcharts."""

    code = "release.chart_incomplete"
    title = "Its chart is not in the catalogue"


def chart_incomplete(name: str, version: str, subcharts: Sequence[str]) -> ChartIncomplete:
    """Return the error of a chart with subcharts that the catalogue does not have."""
    return ChartIncomplete(
        f"{name} {version} has the subcharts {', '.join(subcharts)}, which Helm does not keep in the cluster. "
        f"Add its repository or publish the archive of {name} {version}, then retry."
    )


class VersionWithdrawn(ConflictFault):
    """The publisher withdrew this version. Existing services keep it, but it cannot be installed or upgraded to."""

    code = "package.version_withdrawn"
    title = "This version was withdrawn"


def version_withdrawn(package: str, version: str, reason: str, instead: str) -> VersionWithdrawn:
    """Return the error for an install or upgrade to a withdrawn version, with the reason and an alternative."""
    way = f" Choose {instead}." if instead else ""
    return VersionWithdrawn.of_field("version", f"{package} {version} was withdrawn: {reason}{way}")


class StateNotPossible(ConflictFault):
    """The version cannot change from its current state to the requested one."""

    code = "package.state_not_possible"
    title = "This state change is not allowed"


def state_not_possible(version: str, state: str, possible: Sequence[str]) -> StateNotPossible:
    """Return the error with the allowed next states."""
    detail = f"{version} is {state}. It can become {' or '.join(possible)}."
    return StateNotPossible.of_field("state", detail)


class ReasonMissing(UserFault):
    """A version is withdrawn without a reason."""

    code = "package.reason_missing"
    title = "The reason is missing"


def reason_missing(version: str) -> ReasonMissing:
    """Return the error of a withdrawal that would leave people without an explanation."""
    return ReasonMissing.of_field("reason", f"Specify why {version} is withdrawn: its users see the reason.")


class SuccessorNotFound(UserFault):
    """A successor is neither a version of the package nor another package."""

    code = "package.successor_not_found"
    title = "The replacement does not exist"


def successor_not_found(name: str) -> SuccessorNotFound:
    """Return the error of a successor that cannot be installed."""
    detail = f"{name} is neither another version of this package that can be installed nor a package."
    return SuccessorNotFound.of_field("successor", detail)


class VersionNotListed(ConflictFault):
    """A channel can only point to a version that users can install."""

    code = "package.version_not_listed"
    title = "This version is not listed"


def version_not_listed(version: str, state: str) -> VersionNotListed:
    """Return the error for pointing a channel to a draft, checked or withdrawn version."""
    return VersionNotListed.of_field("version", f"{version} is {state}. A channel points to a listed version.")


class InvalidCorrections(UserFault):
    """A correction refers to something that the chart does not have."""

    code = "package.corrections_unfit"
    title = "This edit does not apply to the chart"


def invalid_corrections(reasons: Mapping[str, str]) -> InvalidCorrections:
    """Return the error with the reason for each rejected correction, keyed by its path."""
    return InvalidCorrections(next(iter(reasons.values())), fields={place: [why] for place, why in reasons.items()})


class TooManyReleaseChannels(ConflictFault):
    """The package has reached its maximum number of channels."""

    code = "package.too_many_channels"
    title = "There are too many channels"


def too_many_channels(most: int) -> TooManyReleaseChannels:
    """Return the error for exceeding the channel limit."""
    return TooManyReleaseChannels(f"A package has at most {most} channels. Remove one.")


def channel_not_found(package: str, channel: str, known: Sequence[str]) -> NotFoundFault:
    """Return the error with the channels that the package has."""
    detail = f"{package} has no channel {channel}. It has: {', '.join(known) or 'none'}."
    return NotFoundFault.of_field("channel", detail)


def organization_not_found(slug: str) -> NotFoundFault:
    """Return the error for an organization that does not exist, or that the package is not shared with."""
    return NotFoundFault.of_field("organization", f"There is no organization {slug}. Check how it is spelled.")


def run_not_trusted(provider: str, issuer: str, run: str) -> RunNotTrusted:
    """Return the error for a run that matches none of the provider's trusted jobs, with the run's claims."""
    detail = (
        f"{provider} trusts no job like this: issuer {issuer[:200]}, {run[:500]}. An owner can add it under Settings."
    )
    return RunNotTrusted(detail)


class TooManyJobs(ConflictFault):
    """The provider has reached its maximum number of trusted jobs."""

    code = "provider.too_many_jobs"
    title = "There are too many trusted publishers"


def too_many_jobs(most: int) -> TooManyJobs:
    """Return the error for exceeding the limit of trusted jobs."""
    return TooManyJobs(f"A provider trusts at most {most} jobs. Remove one.")


class NotAnOlderVersion(UserFault):
    """A security update names a first affected version that does not precede it."""

    code = "package.not_an_older_version"
    title = "The first affected version must be an older one"


def not_an_older_version(given: str, version: str) -> UserFault:
    """Return the error with the version that was given, and the security update."""
    detail = f"The package has no version {given} before {version}."
    return NotAnOlderVersion.of_field("affected_since", detail)
