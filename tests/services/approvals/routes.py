"""What each route that writes or reveals does on a cluster that needs a second person."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass, field
from datetime import timedelta
from typing import Any

from django.utils import timezone

from anywhere.clusters.models import Cluster
from anywhere.kubernetes.gateway import Ref
from catalog.models import Provider
from catalog.references import PORTAL
from services.backups import actions as backups
from services.builds.models import BuildSettings
from services.core.models import ManagementOffer, Service
from services.imports.models import ServiceImport
from services.multicluster.models import StagedChange
from services.projects.models import CopiedApp
from services.projects.rules.held_work import IDLE_RELEASE
from services.standbys.models import Standby
from tests.services.approvals.conftest import Company
from tests.services.logins.conftest import with_topics, with_users
from tests.support import factories, fakes

ORG, SERVICE, CLUSTER = "organizations/<slug:org>/", "services/<uuid:service>/", "clusters/<uuid:cluster>/"
STACK, POLICY, SHARE = "stacks/<uuid:stack>/", "policies/<uuid:policy>/", f"{ORG}shares/<uuid:share>/"
ENVIRONMENT = "environments/<uuid:environment>/"
Key = tuple[str, str]


@dataclass(frozen=True)
class Call:
    """A valid body. `prepare` creates what the call needs, and may return more fields of the body."""

    body: dict[str, Any] = field(default_factory=dict)
    prepare: Callable[[Company], dict[str, Any] | None] = lambda company: None


def _set(company: Company, **fields: Any) -> None:
    Service.objects.filter(pk=company.db.pk).update(**fields)


def _uninstalled(company: Company) -> None:
    _set(company, state="uninstalled", release="none", restorable_until=timezone.now() + timedelta(days=1))


def _stack(company: Company) -> None:
    row = factories.stack(company.organization, "pair", cluster=company.production)
    row.services.update(package=company.db.package, version=company.db.version)
    company.names["stack"] = str(row.pk)


def _stack_package(company: Company) -> dict[str, Any]:
    return {"stack": factories.stack_package("pair", company.db.package.provider).reference}


def _uninstalled_stack(company: Company) -> None:
    _stack(company)
    gone = {"state": "uninstalled", "restorable_until": timezone.now() + timedelta(days=1)}
    Service.objects.filter(stack=company.names["stack"]).update(**gone)


def _volume(company: Company) -> None:
    _uninstalled(company)
    company.names["volume"] = str(factories.volume(company.organization, "data", service=company.db).pk)


def _policy(company: Company) -> None:
    company.names["policy"] = str(factories.policy(company.db, spec=NIGHTLY).pk)


def _share(company: Company) -> None:
    company.names["share"] = str(factories.cluster_share(company.production, factories.organization()).pk)


def _guest(company: Company) -> dict[str, Any]:
    Cluster.objects.update(access_mode="cluster")
    return {"guest": factories.organization("lab").slug}


def _monitoring_package(company: Company) -> None:
    portal, _ = Provider.objects.get_or_create(slug=PORTAL, defaults={"organization": factories.organization()})
    factories.package("monitoring", portal)


def _channel(company: Company) -> None:
    company.db.package.release_channels.create(name="stable", version=company.db.version)


def _procedure(company: Company) -> None:
    company.declare(procedures=[{"name": "repair", "title": "Repair", "summary": "Mends.", "steps": []}])
    company.names["procedure"] = "repair"


def _upgradable(company: Company, **values: str) -> None:
    guide = {"path": "server", "from": "<2.0", "to": ">=2.0", "how": "guided", "guided": {"previous": "previous"}}
    company.declare(upgrades=[guide | {"reason": "The files differ."}])
    company.world.version.schema["properties"]["server"] = {"enum": ["1.0", "2.0"]}
    company.world.version.save()
    _set(company, values={"server": "1.0"} | values)


def _upgraded(company: Company) -> None:
    _upgradable(company, server="2.0", previous="1.0")


def _drift(company: Company) -> dict[str, Any]:
    fakes.FakeKubernetes(company.world.cell).delete(Ref.named("Secret", "db-binding", "db"))
    found = company.bob.get(f"/api/v1/services/{company.db.pk}/healing/").json()
    return {"differences": [one["id"] for one in found["differences"] if one["kind"] == "Secret"]}


def _pod_on_lost_node(company: Company) -> None:
    owner = fakes.FakeKubernetes(company.world.cell).get(Ref.named("StatefulSet", "db", "db"))["metadata"]
    metadata = {
        "name": "db-0", "namespace": "db", "labels": owner["labels"], "deletionTimestamp": "2020-01-01T00:00:00Z",
        "ownerReferences": [{"kind": "StatefulSet", "uid": owner["uid"]}],
    }  # fmt: skip
    company.world.cell.put({"apiVersion": "v1", "kind": "Pod", "metadata": metadata, "spec": {"nodeName": "n1"}})


def _built(company: Company) -> None:
    company.declare(build={})
    _set(company, values={"source": {"git": {"url": "https://git.example/shop.git"}}})


def _volumes(company: Company) -> None:
    company.observe("data")


def _hooks(company: Company) -> None:
    backups.save_hooks(company.db, {"export": "dump", "import": "load $HOST"})


def _model(company: Company, stage: str = "canary") -> None:
    company.db.model_versions.create(model="m", number=1, registered=1, stage=stage, since=timezone.now())


def _standby(company: Company, stage: str = "following") -> Service:
    follower = company.on_staging("follower", values={"follow": True})
    company.archive()
    return Standby.objects.create(service=follower, source=company.db, stage=stage).service


def _importing(company: Company) -> None:
    company.declare(**{"import": [{"schemes": ["sql"], "files": [], "command": "import"}]})


def _with_users(company: Company) -> None:
    with_users(company.world.version)
    _set(company, values={"users": [{"name": "bi"}], "service": {"type": "NodePort"}})


def _with_topics(company: Company) -> None:
    company.back_up()
    company.db.backup_repositories.update(method="export", volume="Export")
    with_topics(company.world.version)


def _copied(company: Company) -> None:
    ServiceImport.objects.create(service=company.db, stage="copied", source="sql://db.example.com/shop")


def _at_standby(company: Company) -> None:
    company.names["service"] = str(_standby(company).pk)


def _former_primary(company: Company) -> None:
    _standby(company, "promoted")
    _set(company, suspension="suspended")


def _stopped_change(company: Company) -> None:
    change = StagedChange(
        service=company.db, operation=factories.operation(company.organization, "change_copies", state="failed"),
        copies=[str(company.db.pk)], watch_seconds=1, applied={str(company.db.pk): {"revision": 1, "generation": 1}},
    )  # fmt: skip
    change.request = {**NOTE, "generated": {}}
    change.save()


def _job(company: Company) -> None:
    company.declare(runs={"cronJob": "{fullname}"})


def _run(company: Company) -> None:
    _job(company)
    company.names["run"] = str(factories.job_run(company.db.pk).number)


def _queued(company: Company) -> None:
    company.names["operation"] = str(company.world.change(company.db, **NOTE).pk)


def _support(company: Company) -> None:
    request = factories.support_request(company.organization, company.db.package)
    Service.objects.filter(pk=request.service_id).update(cluster=company.production)
    company.names["support"] = str(request.pk)


def _management_offer(company: Company) -> None:
    ManagementOffer.objects.create(package=company.db.package)


def _grant(company: Company) -> None:
    factories.grant(company.db)


def _environment(company: Company) -> None:
    _built(company)
    company.db.refresh_from_db()
    company.names["environment"] = str(factories.environment(company.db).pk)


def _staging(company: Company) -> None:
    twin = company.on_staging("db")
    _environment(company)
    Service.objects.filter(pk=twin.pk).update(values=company.db.values)
    built = {"id": "tested", "key": "k", "image": "registry.example/db@sha256:1"}
    twin.revisions.update(values={"built": built})
    twin.builds.create(number=1, built=built, key="k", registry="registry.example")
    BuildSettings.objects.create(organization=company.organization, registry="registry.example")
    company.names["environment"] = str(factories.environment(twin, "staging").pk)


def _held_work(company: Company) -> None:
    company.names["environment"] = str(factories.environment(company.db).pk)
    Service.objects.filter(pk=company.db.pk).update(values={**company.db.values, "release": {"command": IDLE_RELEASE}})
    app = CopiedApp(service=company.db)
    app.given, app.held = {}, {"release": "migrate"}
    app.save()


def _fork(company: Company) -> None:
    company.names["preview"] = str(factories.preview(factories.environment(company.db)).pk)


NOTE, CONFIRM, TO_STAGING = {"values": {"note": "new"}}, {"confirm": "db"}, {"cluster": "staging"}
NIGHTLY = {"action": "scale", "cron": "0 3 * * *", "time_zone": "UTC", "component": "node", "replicas": 2}
FILE = "apiVersion: anywhere/v1\nkind: Service\nname: new\npackage: store\ncluster: production\n"

# Nothing happens until a second person has approved the call.
HELD: dict[Key, Call] = {
    (f"{ORG}services/", "post"): Call({"package": "store", "name": "new", "cluster": "production"}),
    (f"{ORG}stacks/", "post"): Call({"name": "new", "cluster": "production"}, _stack_package),
    (f"{ORG}apply/", "post"): Call({"files": [{"name": "a.yaml", "text": FILE}]}),
    (f"{ORG}shares/", "post"): Call({"cluster": "production"}, _guest),
    (SHARE, "patch"): Call({"pod_security": "baseline"}, _share),
    (f"{SHARE}end/", "post"): Call({}, _share),
    (CLUSTER, "patch"): Call({"name": "other"}, Company.forget_inventories),
    (CLUSTER, "delete"): Call({}, _uninstalled),
    (f"{CLUSTER}approval-rule/", "post"): Call({"is_required": False}),
    (f"{CLUSTER}monitoring/", "post"): Call({}, _monitoring_package),
    (f"{CLUSTER}monitoring/", "delete"): Call(),
    (f"{CLUSTER}verify/", "post"): Call({"packages": ["store"]}),
    (STACK, "patch"): Call({"values": {"first": {"note": "new"}}}, _stack),
    (f"{STACK}retry/", "post"): Call({}, _stack),
    (f"{STACK}uninstall/", "post"): Call({}, _stack),
    (f"{STACK}restore/", "post"): Call({}, _uninstalled_stack),
    ("volumes/<uuid:volume>/delete/", "post"): Call({"confirm": "data"}, _volume),
    (POLICY, "patch"): Call({"spec": NIGHTLY | {"replicas": 3}}, _policy),
    (POLICY, "delete"): Call({}, _policy),
    (SERVICE, "patch"): Call(NOTE),
    (f"{SERVICE}change/", "post"): Call(NOTE),
    (f"{SERVICE}rollback/", "post"): Call({"revision": 1}),
    (f"{SERVICE}scale/", "post"): Call({"replicas": 2}),
    (f"{SERVICE}retry/", "post"): Call(),
    (f"{SERVICE}suspend/", "post"): Call(),
    (f"{SERVICE}uninstall/", "post"): Call(),
    (f"{SERVICE}restore/", "post"): Call({}, _uninstalled),
    (f"{SERVICE}delete-data/", "post"): Call(CONFIRM, _uninstalled),
    (f"{SERVICE}deletion-protection/", "post"): Call({"enabled": True}),
    (f"{SERVICE}procedures/<slug:procedure>/", "post"): Call({}, _procedure),
    (f"{SERVICE}major-upgrade/", "post"): Call({}, _upgradable),
    (f"{SERVICE}major-upgrade/rollback/", "post"): Call(CONFIRM, _upgraded),
    (f"{SERVICE}major-upgrade/finish/", "post"): Call(CONFIRM, _upgraded),
    (f"{SERVICE}channel/", "post"): Call({"channel": "stable"}, _channel),
    (f"{SERVICE}updates/", "post"): Call({"automatic": True}),
    (f"{SERVICE}policies/", "post"): Call({"kind": "schedule", "spec": NIGHTLY}),
    (f"{SERVICE}healing/revert/", "post"): Call({}, _drift),
    (f"{SERVICE}healing/accept/", "post"): Call({"state": "ignored"}, _drift),
    (f"{SERVICE}healing/repair/", "post"): Call({"playbook": "lost_node", "confirm": "n1"}, _pod_on_lost_node),
    (f"{SERVICE}deployments/", "post"): Call({}, _built),
    (f"{SERVICE}deploy-on-push/", "put"): Call({"webhook": True}, _built),
    (f"{SERVICE}volume-backups/schedule/", "post"): Call({"enabled": True}, _volumes),
    (f"{SERVICE}volume-backups/hooks/", "post"): Call({"export_command": "a", "import_command": "b $HOST"}, _volumes),
    (f"{SERVICE}volume-backups/hooks/", "delete"): Call({}, _hooks),
    (f"{SERVICE}volume-backups/restore/", "post"): Call({"name": "new"}, Company.back_up),
    (f"{SERVICE}model-versions/promote/", "post"): Call({"version": 1}, _model),
    (f"{SERVICE}import/", "post"): Call({"uri": "sql://shop:hunter2@db.example.com/shop"}, _importing),
    (f"{SERVICE}import/finish/", "post"): Call({}, _copied),
    (f"{SERVICE}users/", "post"): Call({"name": "etl"}, _with_users),
    (f"{SERVICE}users/rotate/", "post"): Call({}, _with_users),
    (f"{SERVICE}users/delete/", "post"): Call({"name": "bi"}, _with_users),
    (f"{SERVICE}databases/", "post"): Call({"name": "shop"}, _with_users),
    (f"{SERVICE}delete-database/", "post"): Call({"name": "a", "confirm": "a", "skip_backup": True}, _with_users),
    (f"{SERVICE}topics/", "post"): Call({"name": "a"}, _with_topics),
    (f"{SERVICE}change-topic/", "post"): Call({"name": "a", "partitions": 2}, _with_topics),
    (f"{SERVICE}delete-topic/", "post"): Call({"name": "a", "confirm": "a", "skip_backup": True}, _with_topics),
    (f"{SERVICE}reset-offsets/", "post"): Call({"name": "a", "group": "b", "to": "latest"}, _with_topics),
    (f"{SERVICE}restore-topic/", "post"): Call({"name": "a", "new_name": "b"}, _with_topics),
    (f"{SERVICE}public/", "post"): Call({"allowed": ["203.0.113.7"]}, _with_users),
    (f"{SERVICE}public/", "delete"): Call({}, _with_users),
    (f"{SERVICE}standbys/", "post"): Call(TO_STAGING, Company.archive),
    (f"{SERVICE}standbys/promote/", "post"): Call({}, _at_standby),
    (f"{SERVICE}standbys/release/", "post"): Call(CONFIRM, _former_primary),
    (f"{SERVICE}copies/", "post"): Call(TO_STAGING),
    (f"{SERVICE}copies/change/", "post"): Call(NOTE),
    (f"{SERVICE}copies/continue/", "post"): Call({}, _stopped_change),
    (f"{SERVICE}copies/undo/", "post"): Call({}, _stopped_change),
    (f"{SERVICE}move/", "post"): Call(TO_STAGING),
    (f"{SERVICE}support/", "post"): Call({"text": "It stopped."}),
    (f"{SERVICE}management/", "post"): Call({}, _management_offer),
    (f"{ENVIRONMENT}copy/", "post"): Call({"name": "staging", **TO_STAGING}, _environment),
    (f"{ENVIRONMENT}promote/", "post"): Call({}, _staging),
    (f"{ENVIRONMENT}accept-credentials/", "post"): Call({}, _held_work),
    (f"{ENVIRONMENT}remove/", "post"): Call({"confirm": "production"}, _environment),
    (f"{ENVIRONMENT}previews/", "put"): Call({"enabled": True, **TO_STAGING}, _environment),
    ("previews/<uuid:preview>/allow/", "post"): Call({"commit": "a" * 7}, _fork),
}

# They lead to a secret, and need an hour of access to the service.
REVEALING: dict[Key, Call] = {
    (f"{SERVICE}connect/reveal/", "post"): Call(),
    (f"{SERVICE}forward/", "get"): Call(),
    (f"{SERVICE}topics/records/", "get"): Call(),
    (f"{SERVICE}pages/<slug:page>/open/", "post"): Call({}, lambda company: company.names.update(page="web")),
    (f"{SERVICE}volume-backups/download/", "get"): Call({}),
    (f"{SERVICE}volume-backups/hooks/", "get"): Call({}, _hooks),
    (f"{SERVICE}deploy-on-push/secret/", "post"): Call({"renew": True}),
    (f"{ENVIRONMENT}previews/secret/", "post"): Call({"renew": True}, _environment),
}

# One person does these alone. They bring no code, reveal nothing, and leave versions and values as they are.
ROUTINE: dict[Key, Call] = {
    (f"{ORG}preflight/", "post"): Call({"package": "store"}),
    (f"{ORG}services/names/", "post"): Call(),
    (f"{ORG}automation/", "post"): Call({"paused": True}),
    (f"{CLUSTER}automation/", "post"): Call({"paused": True}),
    (f"{CLUSTER}refresh/", "post"): Call(),
    (f"{CLUSTER}releases/adopt/", "post"): Call({"name": "found", "namespace": "found"}),
    (f"{STACK}plan/", "post"): Call({"values": {"first": {"note": "new"}}}, _stack),
    (f"{POLICY}continue/", "post"): Call({}, _policy),
    ("operations/<uuid:operation>/cancel/", "post"): Call({}, _queued),
    ("support/<uuid:support>/", "delete"): Call({}, _support),
    ("support/<uuid:support>/messages/", "post"): Call({"text": "Any news?"}, _support),
    (f"{SERVICE}management/", "delete"): Call({}, _grant),
    (f"{SERVICE}plan/", "post"): Call(NOTE),
    (f"{SERVICE}move/plan/", "post"): Call(TO_STAGING),
    (f"{SERVICE}volume-backups/restore/plan/", "post"): Call({}, Company.back_up),
    (f"{SERVICE}policies/preview/", "post"): Call({"kind": "schedule", "spec": NIGHTLY}),
    (f"{SERVICE}major-upgrade/check/", "post"): Call({}, _upgradable),
    (f"{SERVICE}labels/", "patch"): Call({"labels": {"team": "shop"}}),
    (f"{SERVICE}restart/", "post"): Call(),
    (f"{SERVICE}import/cancel/", "post"): Call({}, _copied),
    (f"{SERVICE}probe/", "post"): Call(),
    (f"{SERVICE}test/", "post"): Call(),
    (f"{SERVICE}resume/", "post"): Call({}, lambda company: _set(company, suspension="suspended")),
    (f"{SERVICE}runs/", "post"): Call({}, _job),
    (f"{SERVICE}runs/<int:run>/stop/", "post"): Call({}, _run),
    (f"{SERVICE}volume-backups/", "post"): Call({}, Company.back_up),
    (f"{SERVICE}volume-backups/drill/", "post"): Call({}, Company.back_up),
    (f"{SERVICE}model-versions/reject/", "post"): Call({"version": 1}, _model),
}

# They reach the cluster without its rule, which does not stop an owner. Members are refused.
OWNERS: set[Key] = {
    (f"{CLUSTER}credential/", "post"),
    (f"{ORG}backup-storage/", "post"),
    (f"{ORG}backup-storage/trial/", "post"),
    (f"{ORG}backup-storage/recovery/", "post"),
    (f"{ORG}backup-storage/recovery-key/", "post"),
    (f"{ORG}build-settings/", "put"),
    (f"{SHARE}accept/", "post"),
}

# Why each of the rest needs no approval. The threat model has those that leave a risk.
EXEMPT: dict[Key, str] = {
    (f"{ORG}approvals/<uuid:held>/approve/", "post"): "it is the approval",
    (f"{ORG}approvals/<uuid:held>/reject/", "post"): "it ends a request",
    (f"{SERVICE}model-versions/approve/", "post"): "the gate counts two people",
    (f"{SERVICE}deploy-on-push/webhook/", "post"): "turning it on and reading its secret are held",
    (f"{ENVIRONMENT}previews/webhook/", "post"): "turning previews on and reading their secret are held",
    (f"{ORG}projects/", "post"): "it names a place, and changes no service",
    ("projects/<uuid:project>/", "delete"): "its services keep running",
    ("projects/<uuid:project>/environments/", "post"): "it names a place, and changes no service",
    (ENVIRONMENT, "put"): "it names a place, and changes no service",
    (ENVIRONMENT, "delete"): "its services keep running",
    (f"{CLUSTER}releases/", "get"): "it lists Helm releases without their values",
    (f"{SERVICE}reports/<slug:name>/cancel/", "post"): "it stops a statement, as a restart would",
    (f"{SERVICE}import/file/", "put"): "only an import that was approved waits for a file",
    (f"{ORG}build-plan/", "post"): "it only reads a source",
    (f"{ORG}uploads/", "post"): "an upload runs only once values name it",
    (f"{ORG}fetch/", "post"): "it reads a chart from a repository",
    (f"{ORG}clusters/", "post"): "a new registration needs its own credential",
    (f"{ORG}clusters/inspect/", "post"): "it reads a kubeconfig",
    (f"{ORG}clusters/join/", "post"): "only an owner gets a command for a cluster with the rule",
    (f"{ORG}clusters/join/<uuid:join>/", "get"): "it shows no code",
    (f"{ORG}clusters/join/<uuid:join>/", "delete"): "it ends a command",
    (f"{ORG}sample/", "post"): "it acts only on a simulated cluster of its own, whose rule holds it",
    (f"{ORG}sample/", "delete"): "it acts only on a simulated cluster of its own, whose rule holds it",
    (f"{ORG}clusters/practice/", "post"): "it creates a simulated cluster",
    ("clusters/<uuid:practice>/practice/", "patch"): "it configures a simulation",
    ("organizations/", "post"): "a new organization has no cluster",
    (ORG, "patch"): "it cannot lift a cluster's rule",
    (ORG, "delete"): "its clusters are removed first",
}

# Nothing below these paths touches a cluster or a service, except a provider's actions: see tests/services/support.
ELSEWHERE = (
    "auth/", "account/", "admin/", "invitations/", "service-accounts/", "alerts/", "mutes/", "channels/", "catalog/",
    "providers/", "rollouts/", "repositories/",
    *(f"{ORG}{part}/" for part in ("members", "teams", "authentication", "service-accounts")),
    *(f"{ORG}{part}/" for part in ("alerts", "attention", "mutes", "channels", "repositories")),
)  # fmt: skip
