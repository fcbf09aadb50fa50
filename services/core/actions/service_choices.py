"""A user's choice for a service: validated, completed, and compared with the current desired state."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from typing import Any

from anywhere.clusters import selectors as clusters
from anywhere.clusters.models import Cluster
from anywhere.lib import redact
from catalog.models import Version
from catalog.rules import guards, versions
from catalog.rules.corrections import with_defaults
from catalog.rules.schema import generated_secrets
from catalog.rules.validation import messages_by_path, problems
from catalog.rules.values import MASK, find, holds, insert_secrets, is_masked, move_secrets, overlay, put, split_secrets
from services.core import errors, extensions
from services.core.models import ReleaseState, Revision, Service, ServiceState
from services.core.rules.apply import refusals
from services.core.rules.network import domains
from services.core.rules.values import conditions, edits, found_secrets, logins, sizes
from services.core.rules.values.cluster_layer import ClusterFacts
from services.core.rules.values.edits import Intent
from services.core.selectors import effective_values, service_details

PLACEHOLDER = "a-secret-that-is-kept-or-will-be-made"  # replaces a secret during validation; never stored
PLACEHOLDER_OF_KIND = {
    "uuid": "00000000-0000-4000-8000-000000000000", "authority": "a2V5.Y2VydGlmaWNhdGU=", "passwords": "{}",
}  # fmt: skip


@dataclass(frozen=True)
class Choice:
    """A complete, checked choice: version, plan, the person's values without secrets, and the secrets.

    `scaled` are the paths of the values that Scale has set. Without `cluster_facts`, a service keeps its own.
    """

    version: Version
    plan: str
    values: Mapping[str, Any]
    secrets: dict[str, str]
    scaled: Sequence[str] = ()
    cluster_facts: ClusterFacts | None = None

    def facts_for(self, service: Service) -> ClusterFacts:
        """Return the facts of its cluster that the service has after this choice."""
        return service.cluster_facts if self.cluster_facts is None else self.cluster_facts

    def merged_for(self, service: Service) -> dict[str, Any]:
        """Return the merged values that the service has after this choice."""
        return effective_values.merged(self.version, self.plan, self.values, self.facts_for(service))


def validated_choice(
    version: Version, plan: str | None, values: Mapping[str, Any], kept: Mapping[str, str] | None = None
) -> Choice:
    """Return the validated choice; raise InvalidValues with every invalid field, or UnknownPlan.

    `kept` are existing secrets, used unless new ones are given; a masked or empty secret keeps its existing value.
    Values that are secret by their name or content become secrets, too.
    """
    plan = plan_name(version, plan)
    public, given = split_secrets(values, version.secret_paths)
    if wrong := [path for path, value in given.items() if not isinstance(value, str)]:
        raise errors.secret_not_text(wrong)
    unmarked = _unmarked(version, kept or {})
    marked = {path: secret for path, secret in (kept or {}).items() if path not in unmarked}
    public, unmarked, broken = found_secrets.after_edit(public, unmarked)
    if broken:
        raise errors.mask_without_secret(broken)
    public, secrets = found_secrets.moved(
        public, marked | unmarked | given, effective_values.secrets_among(version, public)
    )
    whole = effective_values.merged(version, plan, insert_secrets(public, secrets))
    found = problems(version.schema, _with_placeholders(version, whole)) if version.schema else []
    if found:
        messages = redact.messages(messages_by_path(found), found_secrets.texts_of(unmarked.values()))
        first = next(iter(messages.items()))
        raise errors.InvalidValues(f"{first[0]}: {first[1][0]}", fields=messages)
    return Choice(version, plan, public, secrets)


def _unmarked(version: Version, secrets: Mapping[str, str]) -> dict[str, str]:
    return {path: text for path, text in secrets.items() if not found_secrets.is_marked(path, version.secret_paths)}


def values_of_new(version: Version, plan: str | None, values: Mapping[str, Any]) -> dict[str, Any]:
    """Return a person's values for a new service, with the defaults that the package's publisher corrected.

    The defaults become the service's own values, so a later correction does not affect running services.
    """
    chosen = effective_values.plan_values(version, plan_name(version, plan))
    return with_defaults(version.definition, chosen, values)


def plan_name(version: Version, plan: str | None) -> str:
    """Return the name of the given plan, else of the recommended one; UnknownPlan lists the available plans."""
    known = [p["name"] for p in version.plans]
    if plan:
        if plan not in known:
            raise errors.unknown_plan(version.version, plan, known)
        return plan
    recommended = next((p["name"] for p in version.plans if p.get("recommended")), None)
    return recommended or (known[0] if known else "")


def _with_placeholders(version: Version, whole: Mapping[str, Any]) -> Mapping[str, Any]:
    """Return the values with a placeholder for each empty secret that will be generated before the apply."""
    for path, kind in generated_secrets(version.schema):
        if path in version.secret_paths and not find(whole, path):
            whole = put(whole, path, PLACEHOLDER_OF_KIND.get(kind, PLACEHOLDER))
    return whole


def secrets_of_predecessor(
    cluster: Cluster, namespace: str, name: str, version: Version, values: Mapping[str, Any]
) -> dict[str, str]:
    """Return the secrets that unlock the volumes of an uninstalled service, for a new one of its name to reuse.

    Those that no schema marks are reused only where `values` have their mask.
    """
    masked = {leaf.path for leaf in found_secrets.leaves(values) if is_masked(leaf.value)}
    if not masked and not version.secret_paths:
        return {}
    rows = Service.objects.filter(
        cluster__in=clusters.registrations(cluster, removed=True), organization=cluster.organization_id,
        namespace=namespace, name=name, package=version.package_id, state=ServiceState.UNINSTALLED,
    )  # fmt: skip
    before = rows.exclude(data_kept=[], release=ReleaseState.NONE).order_by("-created_at").only("secrets_blob").first()
    secrets = (before.secrets if before else None) or {}
    unwanted = set(_unmarked(version, secrets)) - masked
    return {path: text for path, text in secrets.items() if path not in unwanted}


def check_guards(service: Service, choice: Choice) -> None:
    """Raise ChangeRefused when a guard of the package refuses the change; nothing has been touched."""
    refused = guard_problems(service, choice)
    if refused:
        ways = [{"action": "change", "title": r["way"], "detail": ""} for r in refused if r["way"]]
        raise errors.ChangeRefused(
            " ".join(r["detail"] for r in refused), next=ways, fields={r["path"]: [r["detail"]] for r in refused}
        )


def guard_problems(service: Service, choice: Choice) -> list[dict[str, str]]:
    """Return [{code, path, detail, way}] of the guards that refuse the change."""
    new = choice.merged_for(service)
    old, ran = effective_values.applied_values(service), effective_values.last_running_values(service)
    definition, before = choice.version.definition, service.version.definition
    if versions.key(choice.version.version) < versions.key(service.version.version):
        definition = refusals.for_downgrade(definition, before, new)
    found = refusals.all_refusals(definition, before, old, new, ran)
    found += [refusal for guard in extensions.GUARDS for refusal in guard(service, choice)]
    return [{"code": r.code, "path": r.path, "detail": r.detail, "way": r.way} for r in found]


def choice_after_change(service: Service, body: Mapping[str, Any]) -> Choice:
    """Return the choice that results from changing any of values, plan, version, revision, replicas and domain.

    `values` replace all existing values; with `merge` they are a merge patch. Sizes set by Scale and expanded volumes
    are kept unless the values name them, or `sizes` is "plan" and another plan is chosen.

    With `secrets`, the texts for the masks by path, the values are complete: Scale's sizes and the secrets that they
    do not name are dropped, except for generated ones. With `use_cluster_settings`, it takes the cluster's mirrors.
    """
    if (number := body.get("revision")) is not None:
        revision = _get_revision(service, number)
        values = _with_kept_values(service, revision.version, revision.plan, revision.values, None)
        secrets = dict(revision.secrets or {})
        if "users" in revision.version.definition:  # a password that was rotated must not come back
            secrets |= {path: text for path, text in (service.secrets or {}).items() if path == logins.PASSWORDS}
        return Choice(revision.version, revision.plan, values, secrets, revision.scaled or (), revision.cluster_facts)
    version = body.get("version") or service.version
    plan = body.get("plan") or service.plan
    given = body.get("values")
    kept = dict(service.secrets or {})
    values = shown = insert_secrets(service.values, dict.fromkeys(_unmarked(version, kept), MASK))
    if body.get("merge") and "values" in body:
        values, kept = edits.patched(values, given), _secrets_after_patch(version, kept, given)
    elif given is not None:
        values = dict(given)
    if "domain" in body:
        values = edits.patched(values, _domain_patch(service, body["domain"]))
    kept = move_secrets(kept, shown, values)
    if "build" in version.definition and _git_origin(values) != _git_origin(shown):
        kept.pop("source.git.token", None)  # it is never sent to another host
    if "secrets" in body:
        generated = dict(generated_secrets(version.schema))
        kept = {path: text for path, text in kept.items() if path in generated or find(values, path)} | body["secrets"]
    else:
        values = sizes.with_scaled(values, service.values, service.scaled or (), given)
    scaled = sizes.still_scaled(values, service.values, service.scaled or ())
    if body.get("replicas") is not None:
        path, replicas = _scaling_path(service, body.get("component"), int(body["replicas"]))
        values, scaled = put(values, path, replicas), [*(one for one in scaled if one != path), path]
    if plan != service.plan and body.get("sizes") == sizes.PLAN:
        against = sizes_overriding_plan(service, version, plan, values)
        values = sizes.without(values, against)
        scaled = [path for path in scaled if path not in {one.path for one in against}]
    values = _with_kept_values(service, version, plan, values, given)
    facts = effective_values.current_facts(service) if body.get("use_cluster_settings") else None
    return replace(validated_choice(version, plan, values, kept), scaled=scaled, cluster_facts=facts)


def patched_choice(service: Service, patch: Mapping[str, Any]) -> Choice:
    """Return the choice after a feature's merge patch, which may also change the logins."""
    choice = choice_after_change(service, {"values": patch, "merge": True})
    if logins.LOGINS not in patch:
        return choice
    others = {key: value for key, value in choice.values.items() if key != logins.LOGINS}
    own = edits.patched({logins.LOGINS: logins.entries(service.values)}, {logins.LOGINS: patch[logins.LOGINS]})
    return replace(choice, values=others | own)


def _git_origin(values: Mapping[str, Any]) -> list[str]:
    return str(find(values, "source.git.url")).split("/")[:3]


def _domain_patch(service: Service, requested: Mapping[str, Any] | None) -> dict[str, Any]:
    """Return the values patch that shares the service under a domain; raise CannotShare if the package lacks paths."""
    paths = service_details.domain_paths(service)
    if not paths:
        raise errors.not_shareable(service.package.title)
    if requested and (lacking := domains.missing_part(paths, requested)):
        raise errors.no_certificates(service.package.title, lacking)
    return domains.patch(paths, service.name, requested, effective_values.merged_values(service))


def sizes_overriding_plan(
    service: Service, version: Version, plan: str, values: Mapping[str, Any] | None = None
) -> list[sizes.Difference]:
    """Return the sizes at which custom values (by default the service's) override a plan."""
    plan = plan_name(version, plan)
    own = service.values if values is None else values
    now, planned = effective_values.merged_values(service), effective_values.merged(version, plan, {})
    return sizes.differences(version.definition, own, now, planned)


def _secrets_after_patch(version: Version, kept: Mapping[str, str], patch: Mapping[str, Any] | None) -> dict[str, str]:
    """Return the secrets that remain after a merge patch; raise InvalidValues when it removes a generated secret."""
    made = {path for path, _ in generated_secrets(version.schema)}
    for path in made:
        if path in kept and edits.is_removed(patch, path) and edits.is_named(patch, path):
            raise errors.secret_not_removable(path)
    return {path: secret for path, secret in kept.items() if path in made or not edits.is_removed(patch, path)}


def _with_kept_values(
    service: Service, version: Version, plan: str, values: Mapping[str, Any], given: Mapping[str, Any] | None
) -> Mapping[str, Any]:
    """Return the values with what features and guards keep, and each volume at least as large as it is now."""
    if "users" in service.version.definition:
        values = edits.patched(values, {logins.LOGINS: None}) | logins.kept(service.values)
    for keep in extensions.KEPT_VALUES:
        values = keep(service, values, given)
    now = effective_values.applied_values(service)
    after = effective_values.merged(version, plan, values, service.cluster_facts)
    for path, present in guards.kept(version.definition.get("guards") or [], now, after).items():
        if find(values, path) is None:
            values = put(values, path, present)
    return sizes.with_grown(version.definition, values, now, after, given)


def _get_revision(service: Service, number: int) -> Revision:
    row = Revision.objects.select_related("version").filter(service=service, number=number).first()
    if row is None:
        raise errors.revision_not_found(service.name, number)
    return row


def _scaling_path(service: Service, component: str | None, replicas: int) -> tuple[str, int]:
    """Return the values path and replica count for scaling; raise CannotScale with what the package allows."""
    rules = service.version.definition.get("scaling") or []
    values = effective_values.merged_values(service)
    rule = next((r for r in rules if component in (None, "", r["component"]) and holds(r, values)), None)
    if rule is None:
        raise _why_not_scalable(service, component or "", replicas, values)
    applied = effective_values.applied_values(service)
    now = int(find(applied, rule["path"], 1) or 0) if applied else replicas
    if refusal := scaling_refusal(rule, now, replicas):
        raise refusal
    return rule["path"], replicas


def _why_not_scalable(service: Service, component: str, replicas: int, values: Mapping[str, Any]) -> errors.CannotScale:
    rules = service.version.definition.get("scaling") or []
    for name, settings in conditions.switched_off(rules, values, key="component", condition="when").items():
        if component in ("", name):
            return errors.scaling_switched_off(service.name, name, settings)
    if rules:
        return errors.unknown_component(component, list(dict.fromkeys(rule["component"] for rule in rules)))
    return errors.not_scalable(service.package.title, service.name, sizes.replica_paths(values), replicas)


def scaling_refusal(rule: Mapping[str, Any], now: int, replicas: int) -> errors.CannotScale | None:
    """Return why a component cannot have this number of replicas; the package's own reason takes precedence."""
    component = str(rule.get("title", rule["component"]))
    allowed, least, most = rule.get("allowed"), rule.get("minimum", 0), rule.get("maximum")
    is_refused = (replicas < now and rule.get("in") == "refused") or (replicas > now and rule.get("out") == "refused")
    if is_refused and rule.get("reason"):
        return errors.CannotScale.of_field("replicas", rule["reason"])
    if is_refused:
        return (errors.cannot_scale_in if replicas < now else errors.cannot_scale_out)(component, now)
    if allowed and replicas not in allowed:
        return errors.replicas_not_offered(allowed)
    if replicas < least or (most is not None and replicas > most):
        return errors.replicas_out_of_range(least, most)
    return None


def changed_fields(service: Service, choice: Choice) -> list[dict[str, Any]]:
    """Return the changes that a choice makes to a service's desired state, field by field, with secrets redacted."""
    own, chosen = service.values, choice.values
    if choice.facts_for(service) != service.cluster_facts:
        own = overlay([effective_values.cluster_values(service.version, own, service.cluster_facts), own])
        chosen = overlay([effective_values.cluster_values(choice.version, chosen, choice.cluster_facts), chosen])
    before = Intent(
        service.version.version,
        service.plan,
        own,
        effective_values.merged_values(service),
        service.secrets or {},
    )
    after = Intent(choice.version.version, choice.plan, chosen, choice.merged_for(service), choice.secrets)
    secrets = found_secrets.texts_of([*before.secrets.values(), *after.secrets.values()])
    return [redact.data(change, secrets) for change in edits.changes(before, after)]
