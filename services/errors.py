"""Service errors: each class defines a code and title, and the functions below it build the detail messages."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from typing import Any

from anywhere.kubernetes.errors import BadResponse, GatewayError, NotFound, TimedOut
from anywhere.kubernetes.health.sentences import join_names
from anywhere.lib.api.faults import InvalidRequest, TooManyRequests
from anywhere.lib.errors import ConflictFault, ForbiddenFault, NotFoundFault, UserFault

_RELEASE_OF_OTHERS = "Another organization has a release of this name in this namespace."
FORWARD = "`anywhere connect NAME --forward` forwards a local port to the service."


def export_tool_unknown(tools: Iterable[str]) -> InvalidRequest:
    """Return the error with the tools to choose from."""
    return InvalidRequest.of_field("to", f"Choose a tool: {', '.join(tools)}.")


def logs_too_long() -> TimedOut:
    """Return the error of logs that were not read in time."""
    return TimedOut("The logs are too long. Narrow them with `pod`, `since` or `limit`, or stream them.")


def pods_not_listed() -> TimedOut:
    """Return the error of a cluster that did not list the pods in time."""
    return TimedOut("The cluster did not list the pods in time.")


def alert_rules_too_slow() -> GatewayError:
    """Return the error for alert rules that exceed the time or request budget of an evaluation round."""
    return GatewayError("The alert rules of this cluster take too long to evaluate.")


def not_a_prometheus_answer() -> BadResponse:
    """Return the error for a response without series."""
    return BadResponse("The response is not from Prometheus.")


def log_removed() -> NotFound:
    """Return the error of a log that its node does not have any more."""
    return NotFound("Its node has removed this log.")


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


def data_of_other_organization() -> ServiceNameTaken:
    """Return the error of a name whose former release left data that another organization keeps."""
    detail = "Another organization keeps the data of a release of this name in this namespace."
    return ServiceNameTaken.of_field("name", detail)


def claims_of_other_organization() -> ServiceNameTaken:
    """Return the error of volume claims that another organization keeps and that the release would use."""
    detail = "Another organization keeps data in this namespace that a release of this name would use."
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


def release_of_a_portal(name: str, namespace: str) -> ReleaseNotOwned:
    """Return the error of a release that a portal already manages."""
    return ReleaseNotOwned(f"A portal already manages the Helm release {name} in {namespace}.")


class ReleaseNotDeployed(ConflictFault):
    """A release whose last revision did not complete cannot become a service."""

    code = "release.not_deployed"
    title = "This release is not deployed"


def release_not_deployed(name: str, status: str) -> ReleaseNotDeployed:
    """Return the error with the status that Helm gives the release."""
    return ReleaseNotDeployed(f"Helm says that {name} is {status}. Repair or roll it back with helm, then retry.")


def release_not_there(name: str, namespace: str) -> NotFoundFault:
    """Return the error of a release that the cluster does not have."""
    return NotFoundFault.of_field("name", f"There is no Helm release {name} in {namespace}.")


def release_not_yours() -> ReleaseNotOwned:
    """Return the error of a release that another organization has; neither is named."""
    return ReleaseNotOwned(_RELEASE_OF_OTHERS)


def release_of_other_service(name: str, namespace: str) -> ReleaseNotOwned:
    """Return the error of a release that another service of the same organization has."""
    return ReleaseNotOwned(f"The Helm release {name} in {namespace} belongs to another service of this organization.")


class SecretNameTaken(ConflictFault):
    """The name needed for a copy of a binding is taken by a Secret that the portal did not create."""

    code = "service.secret_taken"
    title = "A Secret of this name exists already"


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
    title = "It cannot be shared like this"
    http_status = 422


def not_shareable(package: str) -> CannotShare:
    """Return the error of a package without a `domain`."""
    return CannotShare.of_field(
        "domain", f"{package} does not declare which values set its domain. Change its values instead."
    )


def no_certificates(package: str, field: str) -> CannotShare:
    """Return the error of a certificate, or a Gateway, for a package that takes none."""
    what = "cannot be shared through a Gateway" if field == "gateway" else "does not support this kind of certificate"
    return CannotShare.of_field(f"domain.{field}", f"{package} {what}.")


def not_scalable(package: str) -> CannotScale:
    """Return the error of a package, or a component of it, without a rule for scaling."""
    return CannotScale(f"{package} cannot be scaled.", fields={"replicas": ["Not scalable."]})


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


def service_in_use(name: str, users: Sequence[str]) -> ServiceInUse:
    """Return the error with the services that are bound to this one."""
    they, verb = join_names(users, most=len(users)), "is" if len(users) == 1 else "are"
    return ServiceInUse(
        f"{they} {verb} bound to {name} and will not work without it.",
        next=[
            {"action": "uninstall_others", "title": f"Uninstall {they} first", "detail": "Then nothing depends on it."},
            {"action": "force", "title": "Uninstall it anyway", "detail": f"{they} will fail until bound to another."},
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
        "failed": "could not be connected. Its page says why.",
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


class MonitoringRefused(ConflictFault):
    """Monitoring cannot be installed on this cluster, or the named Prometheus cannot be used."""

    code = "cluster.monitoring_refused"
    title = "This monitoring cannot be used"


def monitoring_simulated() -> MonitoringRefused:
    """Return the error of installing monitoring on a practice cluster."""
    return MonitoringRefused("A practice cluster simulates its series, so it needs no monitoring.")


def monitoring_needs_nodes() -> MonitoringRefused:
    """Return the error of installing monitoring with a credential for one namespace."""
    return MonitoringRefused("The cluster is connected for one namespace, and monitoring needs its nodes.")


def monitoring_exists(cluster: str, service: str, namespace: str) -> MonitoringRefused:
    """Return the error of a cluster that has a Prometheus."""
    return MonitoringRefused(f"{cluster} has {service} in {namespace} already.")


def monitoring_not_in_catalogue() -> MonitoringRefused:
    """Return the error of a portal without the package."""
    return MonitoringRefused("The catalogue of this portal has no package monitoring.")


class ConsoleRefused(ForbiddenFault):
    """The organization's owners have restricted who may open consoles."""

    code = "console.not_allowed"
    title = "You may not open consoles here"


def consoles_off() -> ConsoleRefused:
    """Return the error of an organization without consoles."""
    return ConsoleRefused("The owners of the organization have turned consoles off.")


def consoles_for_owners() -> ConsoleRefused:
    """Return the error of an organization whose consoles are for owners."""
    return ConsoleRefused("Only owners of the organization may open consoles. Ask one of them.")


class ConsoleUnavailable(ConflictFault):
    """There is no running container for the console."""

    code = "console.unavailable"
    title = "This console cannot be opened now"


def unknown_console(name: str, known: Sequence[str]) -> NotFoundFault:
    """Return the error of a console that the package does not name."""
    return NotFoundFault(f"There is no console {name!r}. There are: {', '.join(known)}.", code="console.not_found")


def no_place_for_console(pod: str, container: str) -> ConsoleUnavailable:
    """Return the error for a service without a matching container."""
    wanted = "/".join(part for part in (pod, container) if part)
    return ConsoleUnavailable(
        f"The service has no container {wanted} for this console." if wanted else "It has no pod for this console."
    )


def container_not_running(pod: str, container: str, state: str) -> ConsoleUnavailable:
    """Return the error of a container that does not run."""
    return ConsoleUnavailable(f"The container {container} of {pod} is not running ({state}). Its logs show why.")


def container_without_shell(pod: str, container: str) -> ConsoleUnavailable:
    """Return the error of an image without `sh`."""
    return ConsoleUnavailable(
        f"The container {container} of {pod} has no shell (sh). Choose another container.", code="console.no_shell"
    )


class NoReadyPod(ConflictFault):
    """No pod of the service is currently ready to accept connections on this port."""

    code = "service.no_ready_pod"
    title = "The service is not ready"


def no_ready_pod(service: str, port: int) -> NoReadyPod:
    """Return the error of a port behind which no pod of the service is ready."""
    return NoReadyPod(f"No pod of {service} is ready on port {port}. Its page says what is wrong.")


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


class PageNotFound(NotFoundFault):
    """There is no page at this address, or you do not have access to it."""

    code = "page.not_found"
    title = "There is no such page"


def page_not_found() -> PageNotFound:
    """Return the error of an address that leads to no page."""
    return PageNotFound(
        "No service that you may see has a page at this address. Open it from the service in the portal."
    )


def unknown_page(name: str, known: Sequence[str]) -> PageNotFound:
    """Return the error of a page that the service does not have."""
    there = f"There are: {', '.join(known)}." if known else "The service has no web page."
    return PageNotFound(f"There is no page {name!r}. {there}")


class ForeignRequest(ForbiddenFault):
    """A service's web page rejects cross-site requests."""

    code = "page.foreign_request"
    title = "This request is refused"


class PagesOff(ConflictFault):
    """This portal cannot serve web pages of services at a host name of their own."""

    code = "page.switched_off"
    title = "Web pages of services are switched off"


def pages_off() -> PagesOff:
    """Return the error of a portal without an address for pages."""
    return PagesOff("An administrator of the portal switches them on with ANYWHERE_PAGES_URL. Meanwhile: " + FORWARD)


def pages_without_https() -> PagesOff:
    """Return the error for pages over plain HTTP, where browsers cannot restrict a cookie to one page."""
    return PagesOff("Browsers open them over https, or on the portal's own machine. Meanwhile: " + FORWARD)


class PageClosed(ConflictFault):
    """The page cannot be opened now."""

    code = "page.unavailable"
    title = "This page cannot be opened now"


def page_of_uninstalled(service: str) -> PageClosed:
    """Return the error of a service that was uninstalled."""
    return PageClosed(f"The service {service} is uninstalled.")


def page_unreachable(service: str, port: int) -> PageClosed:
    """Return the error for a pod that is ready but does not accept connections."""
    return PageClosed(f"Nothing answers on port {port} of {service}. Its logs show whether it is still starting.")


def page_broken(service: str) -> PageClosed:
    """Return the error of a connection that ended before the response."""
    return PageClosed(f"{service} ended the connection without an answer. Its logs may show why.", http_status=502)


def page_timeout(service: str, seconds: float) -> PageClosed:
    """Return the error of a page that takes connections but does not answer."""
    detail = f"{service} did not answer within {seconds:g} seconds. Its logs show whether it is still starting."
    return PageClosed(detail, http_status=504)


def not_a_store(service: str) -> PageClosed:
    """Return the error for an S3 page whose endpoint does not return an S3 listing."""
    return PageClosed(f"The answer of {service} is not an S3 listing.", http_status=502)


def not_in_store(service: str) -> PageClosed:
    """Return the error for a request that names no bucket or file on an S3 page."""
    return PageClosed(f"This address names no bucket or file of {service}.", http_status=404)


class StoreRejected(ForbiddenFault):
    """The object store rejected a request made with the service's key; `reason` is the store's own error code."""

    code = "page.store_refuses"
    title = "The object store refused the request"


def store_rejected(service: str, status: int, reason: str) -> StoreRejected:
    """Return the error for an unsuccessful S3 response."""
    advice = " This page has only the permissions of the service's access key." if status == 403 else ""
    detail = f"{service} answers {reason or status}.{advice}"
    return StoreRejected(detail, http_status=status if status in (403, 404) else 502, reason=reason)


class VisitEnded(ForbiddenFault):
    """The cookie of a page is not valid any more."""

    code = "page.visit_ended"
    title = "Open this page from the portal"
    http_status = 401


def code_used() -> VisitEnded:
    """Return the error of a code that was used, or is older than half a minute."""
    return VisitEnded("This link was already used or has expired.")


def foreign_page() -> ForeignRequest:
    """Return the error for a cross-site request."""
    return ForeignRequest("Another web page sent this request. Cross-site requests are not allowed.")


def visit_ended() -> VisitEnded:
    """Return the error for a visit that has ended because its user signed out, or that never started."""
    return VisitEnded("You are not signed in here any more.")


def unknown_port(endpoint: str, known: Sequence[str]) -> NotFoundFault:
    """Return the error of an endpoint that cannot be forwarded."""
    detail = f"It has: {', '.join(known)}." if known else "It has none yet."
    named = f"no address {endpoint!r}" if endpoint else "no address"
    return NotFoundFault(f"The service has {named} that can be forwarded. {detail}", code="forward.not_found")


def too_many_connections(most: int) -> TooManyRequests:
    """Return the error for a user who has reached the configured limit of forwarded connections."""
    return TooManyRequests(
        f"You have {most} forwarded connections open already. Close one, or let your program use fewer.",
        code="forward.too_many",
    )


def too_many_consoles(most: int) -> TooManyRequests:
    """Return the error for a user who has reached the configured limit of open consoles."""
    return TooManyRequests(f"You have {most} consoles open already. Close one.", code="console.too_many")


def too_many_log_streams(most: int) -> TooManyRequests:
    """Return the error for a user who has reached the limit of log streams."""
    return TooManyRequests(f"You have {most} log streams open already. Close one.", retry_after=5)


def input_cannot_end() -> ConsoleUnavailable:
    """Return the error for piped input on a cluster that cannot signal the end of stdin."""
    return ConsoleUnavailable("Piped input needs Kubernetes 1.30 or newer on the cluster. Open the console without it.")


class RestartRefused(ConflictFault):
    """The last install or change never became ready; only a retry or a rollback can complete it."""

    code = "restart.unfinished_change"
    title = "Its last install or change is not finished"


def restart_refused(name: str) -> RestartRefused:
    """Return the error of a restart of a service whose newest revision has failed."""
    return RestartRefused(f"The last change to {name} has not become ready. Retry: that restarts broken pods, too.")
