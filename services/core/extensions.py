"""Every place where a feature plugs into the core, with the functions that run there, in their order.

The functions are named by path, so the core imports no feature. A test checks that each exists and has the signature
of its extension point. What has no order registers itself where it is defined, in a module that `apps.py` imports:
`@handler` for an operation, `@register` for a kind of policy, `@source` for a cause of alerts.

The core's own `apps.py` plugs the core into the layers below it: `PLACED_SUBJECTS`, `GRANTS` and `catalog.installs`.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from functools import cached_property
from typing import TYPE_CHECKING, Any

from django.utils.module_loading import import_string

if TYPE_CHECKING:
    from datetime import datetime

    from rest_framework.response import Response

    from anywhere.accounts.models import User
    from anywhere.clusters.gateways import Gateways
    from anywhere.clusters.models import Cluster
    from anywhere.clusters.rules.findings import Finding
    from anywhere.kubernetes.gateway import Object
    from anywhere.lib.api.views import ApiView
    from anywhere.lib.errors import AppError
    from anywhere.operations.models import Operation
    from anywhere.operations.run import Run
    from catalog.models import Package, Version
    from catalog.rules.guards import GuardRefusal
    from services.core.actions.service_choices import Choice
    from services.core.models import Service
    from services.core.operations.release.desired_release import DesiredRelease


class Point[Function]:
    """An extension point. Iterating over it yields its functions, which are imported at the first use."""

    def __init__(self, *paths: str) -> None:
        self.paths = paths

    @cached_property
    def _functions(self) -> list[Function]:
        return [import_string(path) for path in self.paths]

    def __iter__(self) -> Iterator[Function]:
        return iter(self._functions)


# A request

# Wraps the handler of each API request that may change something. The first is the innermost.
AROUND_WRITES: Point[Callable[[ApiView, Callable[[], Response]], Response]] = Point(
    "services.approvals.api.holding.hold_back",
)
# Returns a further cluster whose rule of a second person holds back the changes of a service.
FURTHER_GUARDS: Point[Callable[[Service], Cluster | None]] = Point(
    "services.moves.selectors.guard_of_target",
    "services.standbys.selectors.guard_of_successor",
)
# Describes, for a second person, the settings that follow a service to its successor and act there by themselves.
CARRIED_SETTINGS: Point[Callable[[Service], list[str]]] = Point(
    "services.backups.selectors.describe_hooks",
    "services.policies.selectors.describe_policies",
    "services.builds.selectors.describe_trigger",
    "services.rollouts.selectors.describe_updates",
    "services.core.selectors.grants.describe_grant",
)
# Raises to keep a service's credentials from a user.
BEFORE_REVEAL: Point[Callable[[Service, User], None]] = Point("services.approvals.credentials.require")
# Returns a JSON request that a service answers, for {example} in its snippets; None if this user may see none.
EXAMPLE_REQUESTS: Point[Callable[[Service, User], Any]] = Point("services.model_releases.live.example_request")
# Keeps a feature's own values through an edit or a rollback, given the new values and those that a person gave.
KEPT_VALUES: Point[Callable[[Service, Mapping[str, Any], Mapping[str, Any] | None], Mapping[str, Any]]] = Point(
    "services.model_releases.guards.with_current_models",
)
# Refuses a change, after the guards of the package.
GUARDS: Point[Callable[[Service, Choice], Iterable[GuardRefusal]]] = Point(
    "services.model_releases.guards.refusals",
    "services.standbys.guards.refusals",
    "services.standbys.guards.mirror_refusals",
    "services.logins.guards.refusals",
)
# Says what else a change of the major version means for a service.
UPGRADE_WARNINGS: Point[Callable[[Service], list[str]]] = Point("services.standbys.selectors.upgrade_warnings")
# Finds the services that need a given one without being bound to it.
USERS: Point[Callable[[Service], list[Service]]] = Point("services.builds.selectors.users_of_registry")
# Raises to refuse an operation, given its service, kind and parent.
OPERATION_CHECKS: Point[Callable[[Service, str, Operation | None], None]] = Point(
    "services.moves.actions.check_operation",
    "services.cluster_shares.actions.check_operation",
    "services.standbys.actions.check_operation",
    "services.imports.actions.check_operation",
    "services.core.actions.succession.check_operation",
)

# Preflight

# Says why a cluster takes no new services of these packages and names.
INSTALL_REFUSALS: Point[Callable[[Cluster, list[Package], list[str]], AppError | None]] = Point(
    "services.cluster_shares.selectors.refusal",
)
# Finds what VALUE_STEPS would lack. An apply skips this, since it has run those steps by then.
PREREQUISITES: Point[Callable[[Cluster, Sequence[DesiredRelease]], list[Finding]]] = Point(
    "services.builds.operations.preflight.findings",
)

# An apply

# Adds values above a person's, given the service's id, the version and the merged values.
ADDED_VALUES: Point[Callable[[str, Version, Mapping[str, Any]], dict[str, Any]]] = Point(
    "services.backups.operations.methods.archive.added_values",
    "services.logins.selectors.own_bindings",
)
# Writes values of the service before preflight, and returns whether it did.
VALUE_STEPS: Point[Callable[[Run, Gateways, Service], bool]] = Point(
    "services.builds.operations.before_apply.build_first_image",
    "services.core.operations.release.bound_installs.wait_for_bound_installs",
    "services.projects.operations.scrubbing.require_scrubbed",
    "services.logins.operations.bindings.ensure_own_logins",
    "services.builds.operations.before_apply.ensure_built",
    "services.projects.operations.holding.hold_built_release",
)
# Runs once the namespace exists, before Helm.
BEFORE_APPLY: Point[Callable[[Run, Gateways, Service], None]] = Point(
    "services.model_releases.operations.prepare.renew_pull_secret",
    "services.policies.kinds.idle.follow_values",
    "services.policies.kinds.upkeep.follow_package",
    "services.runs.operations.handlers.save_before_apply",
    "services.backups.operations.methods.volumes.fill_volumes",
    "services.backups.operations.before_changes.before_upgrade",
    "services.backups.operations.methods.archive.prepare",
    "services.projects.operations.detaching.add_steps",
)
# Runs once the service is ready, given its manifest. One that applies again saves the checkpoint `applied_revision`.
AFTER_SETTLE: Point[Callable[[Run, Gateways, Service, list[Object]], None]] = Point(
    "services.backups.operations.methods.export.import_export",
    "services.projects.operations.scrubbing.scrub",
    "services.projects.operations.detaching.detach",
    "services.projects.operations.scrubbing.mark_scrubbed",
)
# Names a problem that a service's probe cannot see, or returns "". The service is degraded while it has one.
KNOWN_PROBLEMS: Point[Callable[[Service], str]] = Point("services.backups.operations.methods.export.missing_import")

# An uninstall

# Runs while the service still does, if its data is to be deleted.
BEFORE_DELETION: Point[Callable[[Run, Service], None]] = Point(
    "services.backups.operations.before_changes.before_deletion",
)
# Removes what a feature has put into the namespace, once the pods are gone.
AFTER_UNINSTALL: Point[Callable[[Gateways, Service], None]] = Point(
    "services.builds.operations.images.delete_objects",
    "services.backups.operations.methods.archive.delete_secret",
    "services.backups.operations.job_runs.delete_abandoned",
)

# Policies, for the features above them

# Says whether a kind of policy has to wait for a feature's work on a service.
POLICY_HOLDS: Point[Callable[[Service, str], bool]] = Point(
    "services.moves.selectors.holds_policy",
    "services.standbys.selectors.holds_policy",
)
# Returns the request for a backup before an idle service is suspended, or None where backups are off.
LAST_BACKUP: Point[Callable[[Service], Callable[[Service], Operation] | None]] = Point(
    "services.backups.actions.backup_if_scheduled",
)

# Prices and history

# Returns the monthly cost of new services, given the version, plan and requests of each; None without a price.
INSTALL_PRICES: Point[
    Callable[[Cluster, Sequence[tuple[Version, str, Mapping[str, float] | None]]], dict[str, Any] | None]
] = Point("services.metering.estimates.of_install")
# The same after a change, given each service with its new plan and requests, and whether they change as a stack.
CHANGE_PRICES: Point[
    Callable[[Sequence[tuple[Service, str, Mapping[str, float] | None]], bool], dict[str, Any] | None]
] = Point("services.metering.estimates.of_change")
# Saves what must outlive the history that is deleted next.
BEFORE_RETENTION: Point[Callable[[datetime], None]] = Point("services.metering.actions.closing.close_months")
