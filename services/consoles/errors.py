"""Errors of consoles."""

from __future__ import annotations

from collections.abc import Sequence

from anywhere.lib.api.faults import TooManyRequests
from anywhere.lib.errors import ConflictFault, ForbiddenFault, NotFoundFault
from services.core.errors import switched_off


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


def console_switched_off(service: str, name: str, settings: Sequence[str]) -> NotFoundFault:
    """Return the error of a console that is available only with other values."""
    return NotFoundFault(switched_off(f"The console {name}", service, settings), code="console.not_found")


def no_place_for_console(pod: str, container: str) -> ConsoleUnavailable:
    """Return the error for a service without a matching container."""
    wanted = "/".join(part for part in (pod, container) if part)
    return ConsoleUnavailable(
        f"The service has no container {wanted} for this console." if wanted else "It has no pod for this console."
    )


def container_not_running(pod: str, container: str, state: str) -> ConsoleUnavailable:
    """Return the error of a container that does not run."""
    return ConsoleUnavailable(f"The container {container} of {pod} is not running ({state}). Its logs show why.")


def no_one_off(why: str) -> ConsoleUnavailable:
    """Return the error of a command for which there is no pod of its own."""
    return ConsoleUnavailable(f"No pod could be started for the command. {why}")


def container_without_shell(pod: str, container: str) -> ConsoleUnavailable:
    """Return the error of an image without `sh`."""
    return ConsoleUnavailable(
        f"The container {container} of {pod} has no shell (sh). Choose another container.", code="console.no_shell"
    )


def too_many_consoles(most: int) -> TooManyRequests:
    """Return the error for a user who has reached the configured limit of open consoles."""
    return TooManyRequests(f"You already have {most} consoles open. Close one.", code="console.too_many")


def input_cannot_end() -> ConsoleUnavailable:
    """Return the error for piped input on a cluster that cannot signal the end of stdin."""
    return ConsoleUnavailable("Piped input needs Kubernetes 1.30 or newer on the cluster. Open the console without it.")
