"""The CLI's exit codes and errors."""

from __future__ import annotations

import json
from collections.abc import Iterable, Sequence
from typing import Any

DONE, FAILED, USAGE, NOT_FOUND, REFUSED, TIMED_OUT = 0, 1, 2, 3, 4, 5
DIFFERS = 6  # of `anywhere diff`
INTERRUPTED = 130  # the shell's exit code for Ctrl-C
FINAL = {"succeeded", "failed", "cancelled", "superseded"}  # the states in which an operation has ended
CHANGED_MEANWHILE = "request.changed_meanwhile"
SERVICE_CHANGED = "service.changed_meanwhile"


class CliError(Exception):
    """Ends the command with an exit code, a title, and what to do."""

    def __init__(self, title: str, detail: str = "", exit_code: int = FAILED, problem: dict[str, Any] | None = None):
        super().__init__(title)
        self.title, self.detail, self.exit_code = title, detail, exit_code
        self.problem = problem or {"code": f"cli.exit_{exit_code}", "title": title, "detail": detail}


def of_problem(status: int, problem: dict[str, Any]) -> CliError:
    """Convert a problem document into a CliError."""
    if status == 404:
        code = NOT_FOUND
    elif status in (400, 401, 403, 409, 412, 413, 415, 422, 428, 429):
        code = REFUSED
    else:
        code = FAILED
    detail = str(problem.get("detail") or "")
    for path, messages in (problem.get("fields") or {}).items():
        if detail in messages and problem.get("code") == "request.invalid":  # such as "This field may not be blank."
            detail = f"{path}: {detail}"
        elif not any(message in detail for message in messages):
            detail += f"\n  {path}: {' '.join(messages)}"
    for edit in problem.get("edits") or []:
        for change in edit["changes"]:
            what = change["path"] or change["what"]
            detail += f"\n  {what}: {quoted(change['before'])} → {quoted(change['after'])}"
    return CliError(str(problem.get("title") or f"The server responded with {status}"), detail.strip(), code, problem)


def quoted(value: Any) -> str:
    """Return a value as the command prints it in a sentence."""
    if value is None or value == "":
        return "nothing"
    return value if isinstance(value, str) else json.dumps(value, ensure_ascii=False)


# the server


def not_signed_in() -> CliError:
    """Return the error for a command run before the first login."""
    return CliError("Not signed in", "Run: anywhere login --server URL", REFUSED)


def server_unreachable(server: str, cause: Exception, exit_code: int) -> CliError:
    """Return the error for a server that did not answer."""
    return CliError("The server cannot be reached", f"{server}: {cause}", exit_code)


def logs_incomplete(server: str) -> CliError:
    """Return the error for a log stream that keeps breaking."""
    return CliError(
        "The logs are not complete", f"The connection to {server} closed before the end of the logs. Retry."
    )


def server_moved(address: str) -> CliError:
    """Return the error for a server that redirects to another address: the token is not sent there."""
    return CliError("The server has moved", f"It redirects to {address or 'none'}. Sign in there.", REFUSED)


def not_anywhere(status: int) -> CliError:
    """Return the error for a server that answers with something other than JSON."""
    return CliError("This is not an Anywhere server", f"It responded {status} without JSON.")


def invalid_address(server: str) -> CliError:
    """Return the error for an address without a scheme."""
    return CliError("The server's address must begin with https:// or http://", server, USAGE)


def not_in_ci() -> CliError:
    """Return the error for a sign-in as a service account without the OIDC token of a run."""
    detail = "On GitHub, give the job `permissions: id-token: write`. On GitLab, set ANYWHERE_ID_TOKEN in `id_tokens`."
    return CliError("This run has no OIDC token", detail, USAGE)


def no_browser_login() -> CliError:
    """Return the error for a portal of a version without sign-in through the browser."""
    return CliError("This portal does not offer sign-in through the browser", "Sign in with --email.", REFUSED)


def password_missing() -> CliError:
    """Return the error for a login without a password."""
    return CliError("The password is missing", "Pass it on standard input with --password-stdin.", USAGE)


# names


def not_found(noun: str, name: str, hint: str = "") -> CliError:
    """Return the error for an unknown name of a cluster, service or similar object."""
    return CliError(f"There is no such {noun}", f"No {noun} is called {name}. {hint}".strip(), NOT_FOUND)


def not_here(noun: str, name: str, elsewhere: Sequence[str]) -> CliError:
    """Return the error for a name that the chosen place lacks, with the places that have it."""
    if not elsewhere:
        return not_found(noun, name)
    detail = (
        f"No {noun} is called {name} here, but in {', '.join(elsewhere)}. Choose with --environment or --namespace."
    )
    return CliError(f"There is no such {noun}", detail, NOT_FOUND)


def changed_meanwhile(fields: Iterable[str]) -> CliError:
    """Return the error for an edit whose fields somebody else has just changed."""
    detail = f"Nothing was saved: somebody else changed {', '.join(fields)}. Review it, and run the command again."
    return of_problem(412, {"code": CHANGED_MEANWHILE, "title": "This was changed in the meantime", "detail": detail})


def ambiguous(noun: str, choices: Iterable[str], hint: str) -> CliError:
    """Return the error for an ambiguous name, listing the choices."""
    return CliError(f"Several {noun}s have this name", f"{', '.join(choices)}. {hint}", USAGE)


def cluster_needed(names: Sequence[str]) -> CliError:
    """Return the error for a missing --cluster when there is not exactly one cluster."""
    if names:
        return CliError("Choose a cluster", f"Choose one with --cluster: {', '.join(names)}.", USAGE)
    return CliError("There is no cluster yet", "Connect one first: anywhere clusters join NAME --run.", USAGE)


def organization_needed(names: Iterable[str]) -> CliError:
    """Return the error for a missing --org when the user is not in exactly one organization."""
    return CliError("Choose an organization", f"Choose one with --org: {', '.join(names) or 'none'}.", USAGE)


def project_needed(environment: str = "") -> CliError:
    """Return the error for a command that needs a project where none is named or linked."""
    detail = f"Write PROJECT/{environment or 'ENVIRONMENT'}, or link this folder: anywhere link PROJECT"
    return CliError("Choose a project", detail, USAGE)


def link_needs_project(names: Sequence[str]) -> CliError:
    """Return the error for `link` without a name when there is not exactly one project."""
    if names:
        return CliError("Choose a project", f"Run `anywhere link PROJECT` with one of: {', '.join(names)}.", USAGE)
    return CliError("There is no project yet", "Create one first: anywhere projects create NAME", USAGE)


def choice_not_found(missing: CliError, origin: str) -> CliError:
    """Return the error for an unknown project or environment, with where its name came from."""
    hint = f" The name is {origin}. `anywhere link` and `anywhere unlink` change a link." if origin else ""
    return CliError(missing.title, missing.detail + hint, NOT_FOUND)


def linked_elsewhere(folder: str, project: str, organization: str, server: str) -> CliError:
    """Return the error for a folder whose link is of another organization or server than the one in use."""
    detail = (
        f"{folder} is linked to {project} of {organization} on {server}. Sign in there or add --org {organization}, "
        "or remove the link: anywhere unlink"
    )
    return CliError("This folder is linked to another organization", detail, USAGE)


def places_differ(environment: str, cluster: str, namespace: str) -> CliError:
    """Return the error for --cluster or --namespace with an environment that is elsewhere."""
    detail = f"{environment} is the namespace {namespace} on {cluster}. Leave out --cluster and --namespace."
    return CliError("The options name different places", detail, USAGE)


def environment_without_service() -> CliError:
    """Return the error for --project or --environment in a command where they only say which service is meant."""
    return CliError("The service is missing", "Here --project and --environment say where --service is.", USAGE)


def removal_unconfirmed(environment: str, services: Iterable[str]) -> CliError:
    """Return the error for the removal of an environment whose name was not typed again."""
    detail = (
        f"This uninstalls the services of {environment} and deletes their data: {', '.join(services) or 'none'}. "
        f"Add --confirm {environment.rpartition('/')[2]}."
    )
    return CliError("The removal needs confirmation", detail, REFUSED)


def no_scrub() -> CliError:
    """Return the error for a malformed --scrub; it is not repeated, since a command may hold a secret."""
    return CliError("Invalid scrub", "Write --scrub SERVICE=COMMAND, once for each service.", USAGE)


def invalid_link() -> CliError:
    """Return the error for a text that is not a one-time link; it is not repeated, since it may be a secret."""
    return CliError("This is not a one-time link", "Paste the whole link, with the part after #.", USAGE)


def no_reset_mail() -> CliError:
    """Return the error for a password reset on a portal that cannot send mail."""
    return CliError("This portal cannot send mail", "Ask an administrator for a reset link.", FAILED)


def invitation_not_found(organization: str) -> CliError:
    """Return the error for an organization that has not invited the person."""
    return CliError("There is no such invitation", f"{organization} has not invited you.", NOT_FOUND)


# invalid requests


def no_terminal_here() -> CliError:
    """Return the error for an interactive console in a Windows terminal."""
    detail = "Open it in the browser, in WSL, or pipe its input."
    return CliError("A console cannot be opened at this terminal", detail, REFUSED)


def client_without_exec(program: str) -> CliError:
    """Return the error for a client that is named without --exec."""
    return CliError("Unexpected arguments", f"To start {program} here put --exec before it.", USAGE)


def client_missing(service: str) -> CliError:
    """Return the error for --exec without a program, for a service whose package names none."""
    return CliError(
        "The client is missing", f"The package of {service} defines no client: specify one after --exec.", USAGE
    )


def client_in_quotes(words: str) -> CliError:
    """Return the error for a client and its arguments passed as a single argument."""
    detail = f"Remove the outer quotes: --exec {words}"
    return CliError("The client and its arguments were passed as one argument", detail, USAGE)


def client_not_installed(program: str, install: str, service: str) -> CliError:
    """Return the error for a client that this machine does not have, with how to get it."""
    how = f"{install} " if install else ""
    detail = f"{how}Or use the one in the service: anywhere console {service}"
    return CliError(f"{program} is not installed here", detail, NOT_FOUND)


def nothing_to_forward(service: str, endpoint: str, known: Iterable[str]) -> CliError:
    """Return the error for a service that lacks the endpoint to forward."""
    named = f"no address {endpoint}" if endpoint else "no address yet"
    has = ", ".join(sorted(known))
    return CliError("Nothing to forward", f"{service} has {named}.{f' It has: {has}.' if has else ''}", NOT_FOUND)


def port_taken(port: int, cause: OSError, is_fixed: bool) -> CliError:
    """Return the error for a local port that cannot be bound."""
    why = (
        "The service redirects its clients to this exact port. Stop what uses it."
        if is_fixed
        else "Choose another one."
    )
    return CliError(f"Local port {port} cannot be used", f"{cause.strerror}. {why}", REFUSED)


def invalid_port(text: str) -> CliError:
    """Return the error for an invalid port number."""
    return CliError("This is not a port", f"{text}: ports are numbers from 1 to 65535.", USAGE)


def nothing_to_change(flags: str) -> CliError:
    """Return the error for a change without any flag that changes something."""
    return CliError("Nothing to change", f"Add {flags}.", USAGE)


def no_earlier_revision(service: str) -> CliError:
    """Return the error for a rollback of a service that was never changed."""
    return CliError("There is no earlier revision", f"{service} has one revision only.", REFUSED)


def procedure_not_found(service: str, procedure: str, known: Iterable[str]) -> CliError:
    """Return the error for an unknown procedure, listing the service's procedures."""
    detail = f"{service} has no procedure {procedure}. It has: {', '.join(known) or 'none'}."
    return CliError("There is no such procedure", detail, NOT_FOUND)


def no_support_request(service: str) -> CliError:
    """Return the error for a service whose provider was never asked."""
    return CliError(f"{service} has no support request", f"Ask: anywhere support ask {service} MESSAGE", NOT_FOUND)


def no_pages(service: str) -> CliError:
    """Return the error for a service without a web page."""
    detail = f"Its package declares no HTTP port. Try: anywhere connect {service}"
    return CliError(f"{service} has no web UI", detail, NOT_FOUND)


def confirmation_needed(title: str, danger: str) -> CliError:
    """Return the error for a dangerous command that cannot prompt for confirmation."""
    return CliError(f"{title} needs confirmation", f"{danger} Add --yes to confirm.", REFUSED)


def not_confirmed() -> CliError:
    """Return the error for a dangerous command that the person declined."""
    return CliError("Nothing was done", "You did not confirm.", REFUSED)


def result_not_saved(why: str) -> CliError:
    """Return the error for a --save that would write the result of the suite to the wrong place, or not at all."""
    return CliError("The result cannot be saved", why, USAGE)


def node_command_failed(command: str, why: str) -> CliError:
    """Return the error for a command that was to turn a node off or on."""
    return CliError(f"`{command}` failed", f"{why} The conformance tests are cancelled. Check that the node is on.")


def monitoring_options_conflict() -> CliError:
    """Return the error for mutually exclusive monitoring options."""
    return CliError("These options are mutually exclusive", "Specify one of --install, --use and --forget.", USAGE)


def not_a_prometheus_address(text: str) -> CliError:
    """Return the error for a malformed Prometheus address."""
    detail = f"Write NAMESPACE/SERVICE:PORT, such as monitoring/prometheus-operated:9090, instead of {quoted(text)}."
    return CliError("This is not the address of a Prometheus", detail, USAGE)


def kubeconfig_missing(offers_practice: bool) -> CliError:
    """Return the error for a cluster without a kubeconfig."""
    other = ", or --practice for a practice cluster" if offers_practice else ""
    return CliError("The kubeconfig is missing", f"Add --kubeconfig FILE{other}.", USAGE)


def shell_missing() -> CliError:
    """Return the error for a machine that cannot run the script itself."""
    return CliError(
        "There is no shell here", "Leave out --run, and run the printed command where kubectl works.", USAGE
    )


def join_ended(cluster: str, state: str) -> CliError:
    """Return the error for a join that ended before a cluster connected."""
    return CliError(f"The command for {cluster} is {state}", f"Get a new one: anywhere clusters join {cluster}", FAILED)


def join_waits(title: str, exit_code: int) -> CliError:
    """Return the error for a wait that ended before a cluster connected; the join command stays valid."""
    return CliError(title, "The command stays valid: for 30 minutes from its creation, or until it is used.", exit_code)


def without_needs_stack(package: str) -> CliError:
    """Return the error for --without on a package that is not a stack."""
    return CliError("There are no members to omit", f"{package} is one service; --without is for stacks.", USAGE)


def stack_without_hooks() -> CliError:
    """Return the error for --hook-timeout on a stack."""
    return CliError("A stack has no hooks", "--hook-timeout is for packages.", USAGE)


def only_for_services(stack: str) -> CliError:
    """Return the error for an option of `uninstall` that a stack does not take."""
    return CliError(f"{stack} is a stack", "--force, --forget, --skip-hooks and --skip-backup are for services.", USAGE)


def stack_without_labels() -> CliError:
    """Return the error for labels for a stack."""
    return CliError("A stack has no labels", "Label its services: anywhere services label NAME team=payments", USAGE)


def no_label(text: str) -> CliError:
    """Return the error for a label that cannot be read."""
    detail = f"{text}: write team=payments to set a label, and team- to remove it from a service."
    return CliError("Invalid label", detail, USAGE)


def portal_not_installed(module: str) -> CliError:
    """Return the error for an environment with the client only."""
    detail = f"Only the client is installed ({module} is missing). Install the package anywhere, which has both."
    return CliError("The portal is not installed here", detail, USAGE)


def watch_ended(title: str, operation_id: str, exit_code: int) -> CliError:
    """Return the error for a command that stops watching an operation, which continues."""
    return CliError(title, f"The operation continues. Watch it: anywhere operations watch {operation_id}", exit_code)


# managed services


def management_not_offered(subject: str, provider: str) -> CliError:
    """Return the error for a package or a service that its provider does not offer to manage."""
    title, detail = "Its provider does not offer to manage it", f"{provider} does not offer to manage {subject}."
    return of_problem(409, {"code": "management.not_offered", "title": title, "detail": detail})


def not_managed(service: str, place: str) -> CliError:
    """Return the error for limits of a service without a grant."""
    detail = f"See what it offers: anywhere services management show {service}{place}"
    return CliError(f"{service} is not managed by its provider", detail, REFUSED)


def own_provider_needed(names: Sequence[str]) -> CliError:
    """Return the error for a missing --provider when the organization has not exactly one."""
    if names:
        return CliError("Choose a provider", f"Add --provider with one of: {', '.join(names)}.", USAGE)
    return CliError("You have no provider", "Create one: anywhere providers create NAME", NOT_FOUND)


def customer_needed(name: str) -> CliError:
    """Return the error for a managed service that is named without its customer."""
    return CliError(
        "Specify the customer and the service", f"{name}: write CUSTOMER/NAME, or the id in the list.", USAGE
    )


def invalid_target(text: str) -> CliError:
    """Return the error for an availability target that is no percentage."""
    return CliError("Invalid availability target", f"{text}: write it as 99.5, or as large=99.9 for one plan.", USAGE)


def action_not_awaited(title: str, command: str, exit_code: int) -> CliError:
    """Return the error for a command that stops waiting for a provider's action."""
    return CliError(title, f"Your request is not cancelled. Follow it: {command}", exit_code)


def action_not_approved() -> CliError:
    """Return the error for an action that no longer waits for approval, and has not started."""
    detail = "The customer has rejected it, or it has expired or become outdated."
    return CliError("The action was not run", detail, REFUSED)


def management_ended() -> CliError:
    """Return the error for a grant that ends while its provider waits for an action."""
    return CliError("You no longer manage this service", "Only its customer can see how the action has ended.")


# charts


def dependencies_missing(names: Iterable[str], folder: str) -> CliError:
    """Return the error for a chart without the subcharts that it lists."""
    detail = f"charts/ does not have {', '.join(names)}. Run: helm dependency build {folder}"
    return CliError("Subcharts are missing", detail, USAGE)


def bad_package_name(name: str, taken: Iterable[str]) -> CliError:
    """Return the error for a name that a new chart cannot have."""
    detail = f"Use up to 30 lowercase letters, digits and hyphens, a letter first, and none of: {', '.join(taken)}."
    return CliError(f"A package cannot be called {name}", detail, USAGE)


def chart_not_written(folder: str, cause: object) -> CliError:
    """Return the error for a chart whose files could not be made."""
    return CliError("The chart was not written", f"{folder}: {cause}", USAGE)


def no_run_token(cause: str) -> CliError:
    """Return the error for a CI system that did not issue the run's OIDC token."""
    detail = f"GitHub did not answer as expected ({cause}). The job needs the permission id-token: write."
    return CliError("There is no OIDC token", detail, REFUSED)


def upload_not_finished(seconds: int, exit_code: int) -> CliError:
    """Return the error for a chart that is still being checked when the time is up."""
    detail = (
        f"It is still being checked after {seconds} s. Run the command again: the same chart is not published twice."
    )
    return CliError("The chart is not published yet", detail, exit_code)


# rollouts and updates


def no_length(text: str) -> CliError:
    """Return the error for an invalid duration."""
    return CliError("Invalid duration", f"{text}: write it as 30m, 8h or 2d.", USAGE)


def no_quiet_hours(text: str) -> CliError:
    """Return the error for quiet hours that cannot be read."""
    return CliError("Invalid quiet hours", f"{text}: write them as 22:00-07:00, or off.", USAGE)


def time_zone_unknown() -> CliError:
    """Return the error for a machine whose time zone has no IANA name."""
    return CliError("The time zone of this machine is not known", "Specify one: --time-zone Europe/Berlin", USAGE)


def no_stages(text: str) -> CliError:
    """Return the error for stages that cannot be read."""
    return CliError("Invalid stages", f"{text}: write percentages that increase to 100, such as 5,25,100.", USAGE)


def no_window(text: str) -> CliError:
    """Return the error for an invalid time window."""
    return CliError("Invalid time window", f"{text}: write them as sat,sun 02:00-05:00 Europe/Berlin.", USAGE)


# bindings


def binding_needs_value(service: str, fields: Iterable[str]) -> CliError:
    """Return the error for a service that could be bound to several values."""
    options = " or ".join(f"--bind {field}={service}" for field in fields)
    return CliError("Several values accept this service", f"Choose one: {options}.", USAGE)


def binding_without_value(service: str, path: str, known: str) -> CliError:
    """Return the error for a service that no value, or not the named one, accepts."""
    at = f" at {path}" if path else ""
    detail = f"No value{at} accepts {service}. Values for bindings: {known or 'none'}."
    return CliError("This service cannot be used here", detail, USAGE)


# files and values


def unreadable(title: str, name: str, cause: object) -> CliError:
    """Return the error for an unusable file or value, with the cause."""
    return CliError(title, f"{name}: {cause}" if name else str(cause), USAGE)
