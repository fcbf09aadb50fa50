"""Service errors: each class defines a code and title, and the functions below it build the detail messages."""

from __future__ import annotations

import shlex
from collections.abc import Mapping, Sequence
from typing import Any

from anywhere.kubernetes.health.sentences import join_names
from anywhere.lib.errors import ConflictFault, ForbiddenFault, UserFault

_RELEASE_OF_OTHERS = "Another organization has a release of this name in this namespace."


class ServiceNameTaken(ConflictFault):
    """A service with this name already exists in this namespace of the cluster."""

    code = "service.name_taken"
    title = "This name is taken"


def service_name_taken(name: str, namespace: str, cluster: str) -> ServiceNameTaken:
    """Return the error of a name that a service of the same cluster has."""
    return ServiceNameTaken.of_field("name", f"The service {name} already exists in {namespace} on {cluster}.")


def service_name_taken_elsewhere(name: str, namespace: str, cluster: str, other: str) -> ServiceNameTaken:
    """Return the error of a name taken through another registration of the same physical cluster."""
    detail = f"The service {name} already exists in {namespace}: {other} and {cluster} are the same cluster."
    return ServiceNameTaken.of_field("name", detail)


def release_of_other_organization() -> ServiceNameTaken:
    """Return the error of a name that another organization's release has; neither is named."""
    return ServiceNameTaken.of_field("name", _RELEASE_OF_OTHERS)


def namespace_of_guest(namespace: str) -> ServiceNameTaken:
    """Return the error for a namespace that is shared with an organization."""
    return ServiceNameTaken.of_field("namespace", f"The namespace {namespace} belongs to a guest. Choose another.")


def data_of_other_organization() -> ServiceNameTaken:
    """Return the error of a name whose former release left data that another organization keeps."""
    detail = "Another organization has retained data of a release of this name in this namespace."
    return ServiceNameTaken.of_field("name", detail)


def claims_of_other_organization() -> ServiceNameTaken:
    """Return the error of volume claims that another organization keeps and that the release would use."""
    detail = "Another organization has retained data in this namespace that a release of this name would use."
    return ServiceNameTaken.of_field("name", detail)


def stack_name_taken(name: str, namespace: str, cluster: str) -> ServiceNameTaken:
    """Return the error of a name that a stack has."""
    return ServiceNameTaken.of_field("name", f"The stack {name} already exists in {namespace} on {cluster}.")


class ReleaseNotOwned(ConflictFault):
    """The Helm release with the service's name has another owner, so the portal neither changes nor shows it."""

    code = "release.not_owned"
    title = "This release has another owner"


def release_not_made_here(name: str, namespace: str) -> ReleaseNotOwned:
    """Return the error for a release that was installed manually or by another portal."""
    return ReleaseNotOwned(f"The Helm release {name} in {namespace} was not installed by this portal.")


def release_not_yours() -> ReleaseNotOwned:
    """Return the error of a release that another organization has; neither is named."""
    return ReleaseNotOwned(_RELEASE_OF_OTHERS)


def release_of_other_service(name: str, namespace: str) -> ReleaseNotOwned:
    """Return the error of a release that another service of the same organization has."""
    return ReleaseNotOwned(f"The Helm release {name} in {namespace} belongs to another service of this organization.")


class SecretNameTaken(ConflictFault):
    """The name needed for a copy of a binding is taken by a Secret that the portal did not create."""

    code = "service.secret_taken"
    title = "A Secret with this name already exists"


def secret_name_taken(name: str, namespace: str) -> SecretNameTaken:
    """Return the error for an unrelated Secret that has the name of a binding's copy."""
    return SecretNameTaken(
        f"The Secret {name} in {namespace} is not a copy of a binding. Rename it, or choose another service."
    )


class InvalidServiceName(UserFault):
    """A name that Kubernetes or Helm would reject."""

    code = "service.bad_name"
    title = "This name cannot be used"


class InvalidLabels(UserFault):
    """Labels that cannot be used; the detail says which rule they break."""

    code = "service.bad_labels"
    title = "These labels cannot be used"


class InvalidValues(UserFault):
    """The values do not match the package's schema; `fields` says where."""

    code = "service.bad_values"
    title = "Some values are invalid"
    http_status = 422


def mask_without_secret(paths: Sequence[str]) -> InvalidValues:
    """Return the error of masks that were edited, or moved to where no secret is stored."""
    message = "The dots stand for a masked value, which cannot be edited, moved or copied. Enter the whole value."
    return InvalidValues(f"{paths[0]}: {message}", fields={path: [message] for path in paths})


def secret_not_text(paths: Sequence[str]) -> InvalidValues:
    """Return the error of secrets that YAML read as numbers or the like."""
    detail = (
        "This is a secret and must be text. Put it in quotes: YAML reads 0123 as the number 83, "
        'and "0123" as the text 0123.'
    )
    return InvalidValues(f"{paths[0]}: {detail}", fields={path: [detail] for path in paths})


def secret_not_removable(path: str) -> InvalidValues:
    """Return the error of a generated secret that a merge patch sets to null."""
    detail = "This secret was generated for the service and has no default. Specify a new one instead of null."
    return InvalidValues(f"{path}: {detail}", fields={path: [detail]})


class UnknownPlan(UserFault):
    """The version has no such plan."""

    code = "service.unknown_plan"
    title = "There is no such plan"


def unknown_plan(version: str, plan: str, known: Sequence[str]) -> UnknownPlan:
    """Return the error with the plans that the version has."""
    return UnknownPlan(f"{version} has no plan {plan!r}. Its plans: {', '.join(known) or 'none'}.")


class ChangeRefused(UserFault):
    """A guard of the package rejects the change; nothing was changed."""

    code = "service.change_refused"
    title = "This cannot be changed"
    http_status = 422


class CannotScale(UserFault):
    """The package does not allow this number of replicas."""

    code = "service.cannot_scale"
    title = "It cannot be scaled like this"
    http_status = 422


class CannotShare(UserFault):
    """The package does not declare which of its values set the domain or its certificate."""

    code = "service.cannot_share"
    title = "It cannot be exposed like this"
    http_status = 422


def not_shareable(package: str) -> CannotShare:
    """Return the error of a package without a `domain`."""
    return CannotShare.of_field(
        "domain", f"{package} does not declare which values set its domain. Change its values instead."
    )


def no_certificates(package: str, field: str) -> CannotShare:
    """Return the error of a certificate, or a Gateway, for a package that takes none."""
    what = "cannot be exposed through a Gateway" if field == "gateway" else "does not support this kind of certificate"
    return CannotShare.of_field(f"domain.{field}", f"{package} {what}.")


def change_command(service: str, settings: Sequence[str]) -> str:
    """Return the command that sets values, each given as "path=value"."""
    return shlex.join(
        ["anywhere", "services", "change", service, *(word for one in settings for word in ("--set", one))]
    )


def not_scalable(package: str, service: str, paths: Sequence[str], replicas: int) -> CannotScale:
    """Return the error of a package without a rule for scaling; `paths` are values that look like a replica count."""
    if not paths:
        way = f"No value of its chart is named like a replica count. See them: anywhere services values {service}"
    else:
        others = f" (or {', '.join(paths[1:6])})" if paths[1:] else ""
        way = f"Change the value {paths[0]}{others} instead: {change_command(service, [f'{paths[0]}={replicas}'])}"
    return CannotScale.of_field("replicas", f"{package} does not declare how it is scaled. {way}")


def unknown_component(component: str, known: Sequence[str]) -> CannotScale:
    """Return the error of a component that the package does not scale."""
    return CannotScale.of_field("replicas", f"No component {component} can be scaled. These can: {', '.join(known)}.")


def scaling_switched_off(service: str, component: str, settings: Sequence[str]) -> CannotScale:
    """Return the error of a component that is scaled only with other values."""
    return CannotScale.of_field("replicas", switched_off(f"Scaling of {component}", service, settings))


def switched_off(what: str, service: str, settings: Sequence[str]) -> str:
    """Return the sentences for something that a service offers only with other values."""
    return f"{what} is switched off by the values of {service}. To switch it on: {change_command(service, settings)}"


def cannot_scale_in(component: str, now: int) -> CannotScale:
    """Return the error of fewer replicas than the package allows to scale down to."""
    return CannotScale.of_field("replicas", f"{component} cannot be scaled below the present {now}.")


def cannot_scale_out(component: str, now: int) -> CannotScale:
    """Return the error of more replicas than the package allows to scale up to."""
    return CannotScale.of_field("replicas", f"{component} cannot be scaled above the present {now}.")


def replicas_not_offered(allowed: Sequence[int]) -> CannotScale:
    """Return the error of a number that is not among those offered."""
    return CannotScale.of_field("replicas", f"Choose one of {', '.join(map(str, allowed))}.")


def replicas_out_of_range(least: int, most: int | None) -> CannotScale:
    """Return the error of a number below the minimum or above the maximum."""
    return CannotScale.of_field(
        "replicas", f"Choose {least} to {most}." if most is not None else f"Choose at least {least}."
    )


class RevisionNotFound(UserFault):
    """The service has no such revision to roll back to."""

    code = "service.no_such_revision"
    title = "There is no such revision"
    http_status = 404


def revision_not_found(service: str, number: int) -> RevisionNotFound:
    """Return the error of a revision that a service does not have."""
    return RevisionNotFound(f"{service} has no revision {number}.")


class ProcedureNotFound(UserFault):
    """The package has no such procedure, or it is not available with the service's current values."""

    code = "service.no_such_procedure"
    title = "There is no such procedure"
    http_status = 404


def procedure_not_found(package: str, name: str, known: Sequence[str]) -> ProcedureNotFound:
    """Return the error with the procedures available under the current values."""
    detail = f"{package} has no procedure {name!r} with the present values. It has: {', '.join(known) or 'none'}."
    return ProcedureNotFound(detail)


def procedure_switched_off(service: str, name: str, settings: Sequence[str]) -> ProcedureNotFound:
    """Return the error of a procedure that is available only with other values."""
    return ProcedureNotFound(switched_off(f"The procedure {name}", service, settings))


def procedure_of_bound_store(service: str, name: str) -> ProcedureNotFound:
    """Return the error of a procedure that a person may take for a part of the portal's backups."""
    return ProcedureNotFound(
        f"The procedure {name} is for backups to a bound object store, which {service} does not use. Its backups are "
        f"on its Backups tab, and in `anywhere backups list {service}`."
    )


class ConfirmationMissing(UserFault):
    """Type the service's name to delete its data."""

    code = "service.not_confirmed"
    title = "Type the name to delete its data"


def confirmation_missing(name: str) -> ConfirmationMissing:
    """Return the error for deleting data without typing the name as confirmation."""
    return ConfirmationMissing.of_field("confirm", f"Type {name} to delete its data permanently.")


class ServiceUninstalled(ConflictFault):
    """The service is uninstalled."""

    code = "service.uninstalled"
    title = "This service is uninstalled"


def service_uninstalled(name: str) -> ServiceUninstalled:
    """Return the error of a service that was uninstalled."""
    return ServiceUninstalled(f"{name} was uninstalled.")


def service_not_installed(name: str) -> ServiceUninstalled:
    """Return the error of a service without a release: its install has not started, or was refused."""
    return ServiceUninstalled(f"{name} is not installed yet.", title="This service is not installed yet")


def stack_uninstalled(name: str) -> ServiceUninstalled:
    """Return the error of a stack that was uninstalled."""
    return ServiceUninstalled(f"{name} was uninstalled.", title="This stack is uninstalled")


class ServiceChanged(UserFault):
    """The service was changed after the client read it; `edits` lists what changed, by whom and when."""

    code = "service.changed_meanwhile"
    title = "The service was changed in the meantime"
    http_status = 412


def service_changed(name: str, generation: int, edits: Sequence[Mapping[str, Any]]) -> ServiceChanged:
    """Return the error with the edits since the state that the client saw; the last three are in the detail."""
    again = {
        "action": "repeat",
        "title": "Apply your change on top",
        "detail": f'Send it again with If-Match: "{generation}".',
    }
    summaries = [f"{edit['by'] or 'Anywhere'}: {edit['summary']}." for edit in edits]
    detail = " ".join(summaries[-3:]) or f"{name} has changed since you loaded it."
    return ServiceChanged(detail, next=[again], generation=generation, edits=edits)


def unknown_generation(name: str, generation: int) -> ServiceChanged:
    """Return the error of an If-Match header without an ETag of the service."""
    detail = f"If-Match has no ETag of {name}. Take the ETag of the service or of its values."
    return ServiceChanged(detail, generation=generation, edits=[])


class ServiceInUse(ConflictFault):
    """Other services are bound to this one and would stop working without it."""

    code = "service.others_are_bound"
    title = "Other services are bound to this one"


def service_in_use(name: str, users: Sequence[str], action: str = "Uninstall") -> ServiceInUse:
    """Return the error with the services that are bound to this one; `action` is what was refused."""
    they, verb = join_names(users, most=len(users)), "is" if len(users) == 1 else "are"
    return ServiceInUse(
        f"{they} {verb} bound to {name} and will not work without it.",
        next=[
            {
                "action": f"{action.lower()}_others",
                "title": f"{action} {they} first",
                "detail": "Then nothing depends on it.",
            },
            {"action": "force", "title": f"{action} it anyway", "detail": f"{they} will fail without it."},
        ],
    )


class InvalidStack(UserFault):
    """The options given for the stack are invalid; `fields` says which."""

    code = "stack.bad_choice"
    title = "This stack cannot be installed like this"
    http_status = 422


def part_not_published(package: str) -> InvalidStack:
    """Return the error of a package that the stack needs and the portal does not have."""
    return InvalidStack(f"The stack needs {package}, which is not published on this portal. Ask the stack's provider.")


def unknown_member(path: str, name: str, members: Sequence[str]) -> InvalidStack:
    """Return the error of a request for a member that the stack does not have, or that is not installed."""
    return InvalidStack.of_field(path, f"{name} is not an installed member. The members: {', '.join(members)}.")


def member_values_not_a_map(path: str, name: str) -> InvalidStack:
    """Return the error of a member's values that are a list or a single value."""
    return InvalidStack.of_field(path, f"The values of {name} must be a map of names to values.")


class ClusterNotConnected(ConflictFault):
    """The cluster is not connected yet."""

    code = "cluster.not_registered"
    title = "The cluster is not connected"


def cluster_not_connected(name: str, state: str) -> ClusterNotConnected:
    """Return the error of a cluster in any state but registered."""
    why = {
        "registering": "is being connected. Wait until it is, then retry.",
        "failed": "could not be connected. See its page for the reason.",
    }
    return ClusterNotConnected(f"{name} {why.get(state, 'was removed. Choose another cluster.')}")


class BindingNotFound(ConflictFault):
    """The package publishes no credentials, or the install has not published them yet."""

    code = "service.no_binding"
    title = "There are no credentials to show"


def binding_not_published() -> BindingNotFound:
    """Return the error of a package without a binding, or of an install that has not made it yet."""
    return BindingNotFound("This package publishes no credentials, or its install has not published them yet.")


def binding_secret_missing(name: str, namespace: str, kind: str = "Secret") -> BindingNotFound:
    """Return the error for a deleted Secret, or other object, that held the login."""
    return BindingNotFound(f"The {kind} {name} no longer exists in {namespace}. Apply the service again to restore it.")


class NoReadyPod(ConflictFault):
    """No pod of the service is currently ready to accept connections on this port."""

    code = "service.no_ready_pod"
    title = "The service is not ready"


def no_ready_pod(service: str, port: int) -> NoReadyPod:
    """Return the error of a port behind which no pod of the service is ready."""
    return NoReadyPod(f"No pod of {service} is ready on port {port}. See its page for the reason.")


class PortsForbidden(ConflictFault):
    """The portal's account in the cluster lacks the permission `pods/portforward`."""

    code = "cluster.may_not_forward_ports"
    title = "The portal may not connect to pods in this cluster"


def ports_forbidden(cluster: str) -> PortsForbidden:
    """Return the error of an account that was created before it needed the permission, or was made without it."""
    return PortsForbidden(
        f"The portal's account in {cluster} may not connect to ports of pods (pods/portforward). Use Replace "
        "credential on the cluster's page: the account then gets this permission."
    )


class RestartRefused(ConflictFault):
    """The last install or change never became ready; only a retry or a rollback can complete it."""

    code = "restart.unfinished_change"
    title = "Its last install or change is not finished"


def restart_refused(name: str) -> RestartRefused:
    """Return the error of a restart of a service whose newest revision has failed."""
    return RestartRefused(f"The last change to {name} has not become ready. Retry: that restarts broken pods, too.")


class MajorUpgradeUnavailable(ConflictFault):
    """The service is not in a state for this step of a major upgrade."""

    code = "upgrade.unavailable"
    title = "Not possible for this service now"


def no_major_upgrade(name: str) -> MajorUpgradeUnavailable:
    """Return the error for a service that is offered no guided upgrade."""
    return MajorUpgradeUnavailable(f"The package of {name} has no guided upgrade from the version that it runs.")


def major_upgrade_needs_package(name: str, version: str) -> MajorUpgradeUnavailable:
    """Return the error for an upgrade that only a newer version of the package has."""
    return MajorUpgradeUnavailable(
        f"Change {name} to the package version {version} first, which supports this upgrade."
    )


def major_upgrade_after_unfinished_change(name: str) -> MajorUpgradeUnavailable:
    """Return the error for a service whose desired state is not what runs."""
    return MajorUpgradeUnavailable(f"The last change to {name} is not finished. Retry it or roll it back first.")


def no_way_back(name: str) -> MajorUpgradeUnavailable:
    """Return the error for a service that keeps no data of a former major version."""
    return MajorUpgradeUnavailable(f"{name} retains no data of a previous major version. Its backups may have some.")


class ServiceSuspended(ConflictFault):
    """A suspended service can only be resumed or uninstalled."""

    code = "service.suspended"
    title = "This service is suspended"


def service_suspended(name: str) -> ServiceSuspended:
    """Return the error of a request that needs the service to run."""
    return ServiceSuspended(f"{name} is suspended. Resume it first.")


class SecondPrimary(ConflictFault):
    """Another running service is now the primary for this data."""

    code = "service.second_primary"
    title = "Its data is served elsewhere"


def second_primary(name: str, cluster: str, other: str, other_cluster: str) -> SecondPrimary:
    """Return the error of starting a service on data that a move or a promotion has left behind."""
    return SecondPrimary(
        f"{other} on {other_cluster} runs with the data of {name} on {cluster}, and both would accept writes. Suspend"
        f" or uninstall that one first. For a new, empty service, choose another name or delete the data on {cluster}."
    )


class ServiceNotSuspended(ConflictFault):
    """Only a suspended service can be resumed."""

    code = "service.not_suspended"
    title = "This service is not suspended"


def service_not_suspended(name: str) -> ServiceNotSuspended:
    """Return the error of resuming a service that runs."""
    return ServiceNotSuspended(f"{name} is not suspended, so there is nothing to resume.")


class ServiceProtected(ConflictFault):
    """The service has deletion protection."""

    code = "service.deletion_protected"
    title = "Deletion protection is on"


def service_protected(name: str) -> ServiceProtected:
    """Return the error of uninstalling a protected service."""
    return ServiceProtected(f"{name} is protected from deletion. Turn its deletion protection off first.")


class NotRestorable(ConflictFault):
    """The service is not uninstalled, its 14 days have passed, or its data was deleted or reused."""

    code = "service.not_restorable"
    title = "This cannot be restored"


def not_restorable(name: str) -> NotRestorable:
    """Return the error of an uninstall that cannot be undone."""
    return NotRestorable(
        f"{name} was not uninstalled in the last 14 days, or its data was deleted or reused, or its cluster removed."
    )


def restored_too_early(name: str, needed: str) -> NotRestorable:
    """Return the error of a restore of a stack's member before the one that it is bound to."""
    return NotRestorable(
        f"{name} is bound to {needed}, which is uninstalled too. Restore their stack, or {needed} first."
    )


def name_taken_since(name: str, taken: ServiceNameTaken) -> ServiceNameTaken:
    """Return the error of a restore under a name that another service has by now."""
    return ServiceNameTaken(f"{name} can only be restored under its own name, which was taken since. {taken.detail}")


class ServiceInstalled(ConflictFault):
    """Only the data of an uninstalled service is deleted on its own."""

    code = "service.not_uninstalled"
    title = "This service is not uninstalled"


def service_not_uninstalled(name: str) -> ServiceInstalled:
    """Return the error of deleting the data of a service that is there."""
    return ServiceInstalled(f"{name} is not uninstalled. Uninstall it to delete its data.")


def preview_of_templates() -> ForbiddenFault:
    """Return the error for values with templates from somebody who may not change services."""
    return ForbiddenFault("Only members and owners can preview values with {{ … }}: a template can read secrets.")


def preview_of_package(name: str) -> ForbiddenFault:
    """Return the error for a preview of another organization's chart by somebody who may not install it."""
    return ForbiddenFault(f"Only members and owners can preview {name}: another organization's chart can read secrets.")


class UnknownUser(UserFault):
    """The service has no user of that name, or none of that database."""

    code = "service.unknown_user"
    title = "The service has no such user"


def unknown_user(service: str, user: str, database: str = "") -> UnknownUser:
    """Return the error of naming a user, or the database of one, that does not exist."""
    which = f"user {user}" + (f" of the database {database}" if database else "")
    which = which if user else f"database {database} with a user"
    return UnknownUser(f"{service} has no {which}. See its Access tab, or run `anywhere users list {service}`.")


class CommandRefused(ConflictFault):
    """A command of the package has failed in the service's pod, or no pod is ready for it."""

    code = "service.command_refused"
    title = "The server could not complete the request"


class ManagementNotOffered(ConflictFault):
    """The provider does not offer to manage services of this package."""

    code = "management.not_offered"
    title = "Its provider does not offer to manage it"


def management_not_offered(package: str, provider: str) -> ManagementNotOffered:
    """Return the error for a grant without an offer."""
    return ManagementNotOffered(f"{provider} does not offer to manage {package}. You can run it yourself.")


def management_ended_by_provider(service: str, provider: str) -> ManagementNotOffered:
    """Return the error for a new grant after the provider has ended one."""
    return ManagementNotOffered(f"{provider} has stopped managing {service}. Ask it to renew its offer.")


class BeyondLimits(ConflictFault):
    """A provider's change would resize the service further than its customer allows."""

    code = "management.beyond_limits"
    title = "This is beyond the customer's limits"


def replica_limits_reversed(least: int, most: int) -> UserFault:
    """Return the error for a minimum above the maximum."""
    return UserFault.of_field("min_replicas", f"The minimum of {least} replicas is above the maximum of {most}.")
