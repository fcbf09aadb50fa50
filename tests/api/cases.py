"""Every endpoint and method, and who may use it. A new endpoint needs a line here."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Any
from uuid import uuid4

from anywhere.clusters import joins
from catalog.charts import cache
from tests.catalog import archives
from tests.support import factories

PUBLIC, SIGNED_IN, VIEW, CHANGE, OWN = "public", "signed in", "viewer", "member", "owner"
ADMINISTRATOR, INVITED = "administrator of the portal", "the invited person"

CASES: dict[tuple[str, str], str] = {
    # the OpenAPI document
    ("openapi.json", "get"): PUBLIC,
    ("openapi.yaml", "get"): PUBLIC,
    # the portal itself
    ("status/", "get"): ADMINISTRATOR,
    # accounts
    ("auth/session/", "get"): PUBLIC,
    ("auth/session/", "post"): PUBLIC,
    ("auth/session/", "delete"): PUBLIC,
    ("auth/tokens/", "post"): PUBLIC,
    ("account/", "get"): SIGNED_IN,
    ("account/", "patch"): SIGNED_IN,
    ("account/password/", "post"): SIGNED_IN,
    ("account/tokens/", "get"): SIGNED_IN,
    ("account/tokens/", "post"): SIGNED_IN,
    ("account/tokens/<uuid:token>/", "get"): SIGNED_IN,
    ("account/tokens/<uuid:token>/", "delete"): SIGNED_IN,
    ("organizations/", "get"): SIGNED_IN,
    ("organizations/", "post"): SIGNED_IN,
    ("organizations/<slug:org>/", "get"): VIEW,
    ("organizations/<slug:org>/", "patch"): OWN,
    ("organizations/<slug:org>/members/", "get"): VIEW,
    ("organizations/<slug:org>/members/", "post"): OWN,
    ("organizations/<slug:org>/members/<uuid:member>/", "get"): VIEW,
    ("organizations/<slug:org>/members/<uuid:member>/", "patch"): OWN,
    ("organizations/<slug:org>/members/<uuid:member>/", "delete"): OWN,
    ("organizations/<slug:org>/invitations/", "get"): VIEW,
    ("organizations/<slug:org>/audit/", "get"): VIEW,
    ("invitations/", "get"): SIGNED_IN,
    ("invitations/<uuid:invitation>/", "get"): INVITED,
    ("invitations/<uuid:invitation>/accept/", "post"): INVITED,
    ("invitations/<uuid:invitation>/decline/", "post"): INVITED,
    # clusters
    ("organizations/<slug:org>/clusters/", "get"): VIEW,
    ("organizations/<slug:org>/clusters/", "post"): CHANGE,
    ("organizations/<slug:org>/clusters/inspect/", "post"): CHANGE,
    ("organizations/<slug:org>/clusters/join/", "post"): CHANGE,
    ("organizations/<slug:org>/clusters/join/<uuid:join>/", "get"): CHANGE,
    ("organizations/<slug:org>/clusters/join/<uuid:join>/", "delete"): CHANGE,
    ("organizations/<slug:org>/clusters/practice/", "post"): CHANGE,
    ("clusters/<uuid:cluster>/", "get"): VIEW,
    ("clusters/<uuid:cluster>/", "patch"): CHANGE,
    ("clusters/<uuid:cluster>/", "delete"): CHANGE,
    ("clusters/<uuid:cluster>/credential/", "post"): CHANGE,
    ("clusters/<uuid:cluster>/refresh/", "post"): CHANGE,
    ("clusters/<uuid:cluster>/options/", "get"): VIEW,
    ("clusters/<uuid:cluster>/monitoring/", "get"): VIEW,
    ("clusters/<uuid:cluster>/monitoring/", "post"): CHANGE,
    ("clusters/<uuid:cluster>/monitoring/", "delete"): CHANGE,
    ("clusters/<uuid:cluster>/releases/", "get"): CHANGE,
    ("clusters/<uuid:cluster>/releases/adopt/", "post"): CHANGE,
    ("clusters/<uuid:practice>/practice/", "get"): VIEW,
    ("clusters/<uuid:practice>/practice/", "patch"): CHANGE,
    # operations
    ("organizations/<slug:org>/operations/", "get"): VIEW,
    ("organizations/<slug:org>/operations/summaries/", "get"): VIEW,
    ("organizations/<slug:org>/events/", "get"): VIEW,
    ("operations/<uuid:operation>/", "get"): VIEW,
    ("operations/<uuid:operation>/cancel/", "post"): CHANGE,
    ("operations/<uuid:operation>/events/", "get"): VIEW,
    # alerts
    ("organizations/<slug:org>/alerts/", "get"): VIEW,
    ("organizations/<slug:org>/alerts/received/", "post"): CHANGE,
    ("alerts/<uuid:alert>/", "get"): VIEW,
    ("alerts/<uuid:alert>/acknowledge/", "post"): CHANGE,
    ("organizations/<slug:org>/mutes/", "get"): VIEW,
    ("organizations/<slug:org>/mutes/", "post"): CHANGE,
    ("mutes/<uuid:mute>/", "get"): VIEW,
    ("mutes/<uuid:mute>/", "delete"): CHANGE,
    ("organizations/<slug:org>/channel-kinds/", "get"): OWN,
    ("organizations/<slug:org>/channels/", "get"): OWN,
    ("organizations/<slug:org>/channels/", "post"): OWN,
    ("channels/<uuid:channel>/", "get"): OWN,
    ("channels/<uuid:channel>/", "patch"): OWN,
    ("channels/<uuid:channel>/", "delete"): OWN,
    ("channels/<uuid:channel>/test/", "post"): OWN,
    # catalogue
    ("catalog/packages/", "get"): SIGNED_IN,
    ("catalog/packages/<slug:package>/", "get"): SIGNED_IN,
    ("catalog/packages/<slug:package>/icon/", "get"): SIGNED_IN,
    ("catalog/packages/<slug:package>/versions/<str:version>/form/", "get"): SIGNED_IN,
    ("catalog/packages/<slug:package>/share/", "post"): OWN,
    ("catalog/packages/<slug:package>/approve/", "post"): ADMINISTRATOR,
    ("catalog/packages/<slug:package>/decline/", "post"): ADMINISTRATOR,
    ("catalog/packages/<slug:package>/versions/<str:version>/", "get"): VIEW,
    ("catalog/packages/<slug:package>/versions/<str:version>/", "patch"): OWN,
    ("catalog/packages/<slug:package>/versions/<str:version>/corrections/", "get"): VIEW,
    ("catalog/packages/<slug:package>/versions/<str:version>/corrections/", "post"): VIEW,
    ("catalog/packages/<slug:package>/versions/<str:version>/corrections/", "put"): OWN,
    ("catalog/packages/<slug:package>/release-notes/", "get"): SIGNED_IN,
    ("catalog/packages/<slug:package>/channels/", "get"): SIGNED_IN,
    ("catalog/packages/<slug:package>/channels/", "post"): OWN,
    ("catalog/packages/<slug:package>/channels/<slug:release_channel>/", "get"): SIGNED_IN,
    ("catalog/packages/<slug:package>/channels/<slug:release_channel>/", "delete"): OWN,
    ("catalog/packages/<slug:package>/organizations/", "get"): VIEW,
    ("catalog/packages/<slug:package>/organizations/", "post"): OWN,
    ("catalog/packages/<slug:package>/organizations/<slug:org>/", "get"): VIEW,
    ("catalog/packages/<slug:package>/organizations/<slug:org>/", "delete"): OWN,
    ("catalog/publishers/", "get"): ADMINISTRATOR,
    ("catalog/requests/", "get"): ADMINISTRATOR,
    ("providers/", "get"): SIGNED_IN,
    ("providers/", "post"): SIGNED_IN,
    ("providers/<slug:provider>/verification/", "get"): ADMINISTRATOR,
    ("providers/<slug:provider>/verification/", "post"): ADMINISTRATOR,
    ("providers/<slug:provider>/versions/", "get"): VIEW,
    ("providers/<slug:provider>/versions/", "post"): OWN,
    ("providers/<slug:provider>/installs/", "get"): VIEW,
    ("providers/<slug:provider>/installs/export/", "get"): VIEW,
    ("providers/<slug:provider>/adoption/", "get"): VIEW,
    ("providers/<slug:provider>/support/", "get"): CHANGE,
    ("providers/<slug:provider>/support/<uuid:support>/", "get"): CHANGE,
    ("providers/<slug:provider>/support/<uuid:support>/logs/", "get"): CHANGE,
    ("providers/<slug:provider>/support/<uuid:support>/messages/", "get"): CHANGE,
    ("providers/<slug:provider>/support/<uuid:support>/messages/", "post"): CHANGE,
    ("support/<uuid:support>/", "get"): VIEW,
    ("support/<uuid:support>/", "delete"): CHANGE,
    ("support/<uuid:support>/messages/", "post"): CHANGE,
    ("services/<uuid:service>/support/", "get"): VIEW,
    ("services/<uuid:service>/support/", "post"): CHANGE,
    ("providers/<slug:provider>/usage/", "get"): VIEW,
    ("providers/<slug:provider>/usage/export/", "get"): VIEW,
    ("providers/<slug:provider>/packages/<slug:package>/prices/", "get"): SIGNED_IN,
    ("providers/<slug:provider>/packages/<slug:package>/prices/", "post"): OWN,
    ("providers/<slug:provider>/packages/<slug:package>/prices/<uuid:price>/", "get"): SIGNED_IN,
    ("providers/<slug:provider>/packages/<slug:package>/prices/<uuid:price>/", "delete"): OWN,
    ("organizations/<slug:org>/usage/", "get"): VIEW,
    ("organizations/<slug:org>/usage/export/", "get"): VIEW,
    ("providers/<slug:provider>/charts/index.yaml", "get"): SIGNED_IN,
    ("providers/<slug:provider>/charts/<str:file_name>", "get"): SIGNED_IN,
    ("providers/<slug:provider>/jobs/", "get"): VIEW,
    ("providers/<slug:provider>/jobs/", "post"): OWN,
    ("providers/<slug:provider>/jobs/<uuid:job>/", "get"): VIEW,
    ("providers/<slug:provider>/jobs/<uuid:job>/", "delete"): OWN,
    ("providers/<slug:provider>/token/", "post"): PUBLIC,
    ("providers/<slug:provider>/uploads/<uuid:upload>/", "get"): VIEW,
    ("providers/<slug:provider>/packages/", "get"): VIEW,
    ("providers/<slug:provider>/rollouts/", "get"): VIEW,
    ("providers/<slug:provider>/rollouts/", "post"): OWN,
    ("rollouts/<uuid:rollout>/", "get"): VIEW,
    ("rollouts/<uuid:rollout>/pause/", "post"): OWN,
    ("rollouts/<uuid:rollout>/continue/", "post"): OWN,
    ("rollouts/<uuid:rollout>/everybody/", "post"): OWN,
    ("rollouts/<uuid:rollout>/stop/", "post"): OWN,
    # repositories
    ("organizations/<slug:org>/repositories/", "get"): VIEW,
    ("organizations/<slug:org>/repositories/", "post"): OWN,
    ("organizations/<slug:org>/fetch/", "post"): VIEW,
    ("repositories/suggestions/", "get"): SIGNED_IN,
    ("repositories/<uuid:repository>/", "get"): VIEW,
    ("repositories/<uuid:repository>/", "patch"): OWN,
    ("repositories/<uuid:repository>/", "delete"): OWN,
    ("repositories/<uuid:repository>/refresh/", "post"): CHANGE,
    # services
    ("organizations/<slug:org>/overview/", "get"): VIEW,
    ("organizations/<slug:org>/preflight/", "post"): VIEW,
    ("organizations/<slug:org>/services/", "get"): VIEW,
    ("organizations/<slug:org>/services/", "post"): CHANGE,
    ("organizations/<slug:org>/services/bindable/", "get"): VIEW,
    ("organizations/<slug:org>/services/names/", "post"): VIEW,
    ("organizations/<slug:org>/services/summaries/", "get"): VIEW,
    ("organizations/<slug:org>/services/totals/", "get"): VIEW,
    ("organizations/<slug:org>/stacks/", "get"): VIEW,
    ("organizations/<slug:org>/stacks/", "post"): CHANGE,
    ("stacks/<uuid:stack>/", "get"): VIEW,
    ("stacks/<uuid:stack>/", "patch"): CHANGE,
    ("stacks/<uuid:stack>/plan/", "post"): VIEW,
    ("stacks/<uuid:stack>/retry/", "post"): CHANGE,
    ("stacks/<uuid:stack>/uninstall/", "get"): VIEW,
    ("stacks/<uuid:stack>/uninstall/", "post"): CHANGE,
    ("stacks/<uuid:stack>/restore/", "post"): CHANGE,
    ("organizations/<slug:org>/volumes/", "get"): VIEW,
    ("volumes/<uuid:volume>/", "get"): VIEW,
    ("volumes/<uuid:volume>/delete/", "post"): CHANGE,
    ("services/<uuid:service>/", "get"): VIEW,
    ("services/<uuid:service>/", "patch"): CHANGE,
    ("services/<uuid:service>/sizes/", "get"): VIEW,
    ("services/<uuid:service>/channel/", "get"): VIEW,
    ("services/<uuid:service>/channel/", "post"): CHANGE,
    ("services/<uuid:service>/labels/", "get"): VIEW,
    ("services/<uuid:service>/labels/", "patch"): CHANGE,
    ("services/<uuid:service>/updates/", "get"): VIEW,
    ("services/<uuid:service>/updates/", "post"): CHANGE,
    ("services/<uuid:service>/policies/", "get"): VIEW,
    ("services/<uuid:service>/policies/", "post"): CHANGE,
    ("services/<uuid:service>/policies/preview/", "post"): VIEW,
    ("policies/<uuid:policy>/", "get"): VIEW,
    ("policies/<uuid:policy>/", "patch"): CHANGE,
    ("policies/<uuid:policy>/", "delete"): CHANGE,
    ("policies/<uuid:policy>/continue/", "post"): CHANGE,
    ("organizations/<slug:org>/automation/", "get"): VIEW,
    ("organizations/<slug:org>/automation/", "post"): CHANGE,
    ("clusters/<uuid:cluster>/automation/", "get"): VIEW,
    ("clusters/<uuid:cluster>/automation/", "post"): CHANGE,
    ("services/<uuid:service>/plan/", "post"): VIEW,
    ("services/<uuid:service>/change/", "post"): CHANGE,
    ("services/<uuid:service>/rollback/", "post"): CHANGE,
    ("services/<uuid:service>/scale/", "post"): CHANGE,
    ("services/<uuid:service>/retry/", "post"): CHANGE,
    ("services/<uuid:service>/restart/", "post"): CHANGE,
    ("services/<uuid:service>/suspend/", "post"): CHANGE,
    ("services/<uuid:service>/resume/", "post"): CHANGE,
    ("services/<uuid:service>/uninstall/", "get"): VIEW,
    ("services/<uuid:service>/uninstall/", "post"): CHANGE,
    ("services/<uuid:service>/restore/", "post"): CHANGE,
    ("services/<uuid:service>/delete-data/", "post"): CHANGE,
    ("services/<uuid:service>/deletion-protection/", "post"): CHANGE,
    ("services/<uuid:service>/procedures/", "get"): VIEW,
    ("services/<uuid:service>/procedures/<slug:procedure>/", "post"): CHANGE,
    ("services/<uuid:service>/nodes/", "get"): VIEW,
    ("services/<uuid:service>/protection/", "get"): VIEW,
    ("services/<uuid:service>/backups/", "get"): VIEW,
    ("services/<uuid:service>/values/", "get"): VIEW,
    ("services/<uuid:service>/connect/", "get"): VIEW,
    ("services/<uuid:service>/connect/reveal/", "post"): CHANGE,
    ("services/<uuid:service>/forward/", "get"): CHANGE,
    ("services/<uuid:service>/logs/", "get"): VIEW,
    ("services/<uuid:service>/alert-rules/", "get"): VIEW,
    ("services/<uuid:service>/consoles/", "get"): VIEW,
    ("services/<uuid:service>/pages/", "get"): VIEW,
    ("services/<uuid:service>/export/", "get"): VIEW,
    ("services/<uuid:service>/issuers/", "get"): VIEW,
    ("services/<uuid:service>/gateways/", "get"): VIEW,
    ("services/<uuid:service>/pages/<slug:page>/open/", "post"): CHANGE,
    ("services/<uuid:service>/metrics/", "get"): VIEW,
    ("services/<uuid:service>/right-sizing/", "get"): VIEW,
    ("services/<uuid:service>/timeline/", "get"): VIEW,
    ("services/<uuid:service>/events/", "get"): VIEW,
    ("services/<uuid:service>/history/", "get"): VIEW,
    ("services/<uuid:service>/objects/", "get"): VIEW,
}
BY_NAME, BY_PROVIDER = "catalog/packages/<slug:package>/", "providers/<slug:provider>/packages/<slug:package>/"
# The same views also serve the URLs that include the provider.
EVERY = CASES | {(path.replace(BY_NAME, BY_PROVIDER), how): who for (path, how), who in CASES.items()}


@dataclass(frozen=True)
class World:
    """An organization with one of everything, its people, and a stranger from another one."""

    people: dict[str, Any]
    names: dict[str, str]


def build() -> World:
    """Return a new world."""
    people = {role: factories.user(f"{role}@example.com") for role in ("owner", "member", "viewer")}
    acme = factories.organization("acme", **people)
    people["stranger"] = factories.user("stranger@example.com")
    people["administrator"] = factories.user("administrator@example.com", is_staff=True)
    people["invited"] = factories.user("invited@example.com")
    elsewhere = factories.organization("elsewhere", owner=people["stranger"])
    factories.service(elsewhere, cluster=factories.cluster(elsewhere))
    factories.stack(elsewhere)
    other = factories.user("other@example.com")
    provider = factories.provider(acme, "team")
    package = factories.package("web", provider)
    package.latest.definition = {
        **{key: getattr(package, key) for key in ("title", "summary", "category")},
        "procedures": [{"name": "repair", "title": "Repair", "summary": "Mends.", "steps": []}],
        "nodes": [{"component": "node", "title": "Node", "workload": "{fullname}"}],
    }
    package.latest.digest = cache.store(archives.chart())
    package.latest.save(update_fields=["definition", "digest"])
    package.shares.create(organization=acme)
    job = {"issuer": "https://ci.example", "repository_id": "1", "workflow": "release.yml"}
    names = {
        "org": acme.slug,
        "member": str(acme.memberships.create(user=other, role=10).pk),
        "invitation": str(acme.invitations.create(email=people["invited"].email, role=10).pk),
        "cluster": str(factories.cluster(acme).pk),
        "join": str(joins.ask(acme, people["owner"], name="expected")[0].pk),
        "practice": str(factories.cluster(acme, is_practice=True, practice_id=uuid4().hex).pk),
        "operation": str(factories.operation(acme).pk),
        "page": "web",
        "service": str(factories.service(acme, package=package).pk),
        "job": str(provider.trusted_jobs.create(created_by=people["owner"], **job).pk),
        "upload": str(factories.operation(acme, kind="publish", subject_id=provider.pk).pk),
        "stack": str(factories.stack(acme).pk),
        "volume": str(factories.volume(acme).pk),
        "alert": str(factories.alert(acme).pk),
        "mute": str(factories.mute(acme).pk),
        "channel": str(factories.channel(acme).pk),
        "repository": str(factories.repository(acme).pk),
        "rollout": str(factories.rollout(package).pk),
        "policy": str(factories.policy(factories.service(acme, package=package)).pk),
        "procedure": "repair",
        "provider": provider.slug,
        "price": str(factories.price(package).pk),
        "support": str(factories.support_request(acme, package).pk),
        "package": package.name,
        "file_name": "web-1.0.0.tgz",
        "version": "1.0.0",
        "release_channel": package.release_channels.create(name="stable", version=package.latest).name,
        "token": "00000000-0000-4000-8000-000000000000",
    }
    return World(people, names)
