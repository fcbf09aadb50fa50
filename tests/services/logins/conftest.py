"""A package with users on the cluster in memory. It is also an app that gets its own logins."""

from __future__ import annotations

import json

import pytest

from anywhere.kubernetes.gateway import Ref
from anywhere.operations.models import Operation
from catalog.models import Version
from catalog.rules.schema import secret_paths
from tests.services.core.operations.conftest import cell, world  # noqa: F401
from tests.services.sets.repository import Repository, git, service  # noqa: F401
from tests.support import fakes

DECLARED = {
    "users": {"access": {"read": {"access": "read"}, "write": {}}, "forBindings": True, "internal": ["auth.admin"]},
    "databases": {"delete": ["drop"]},
    "ownLogins": True,
    "public": {"endpoint": "sql", "uri": "sql://{host}:{port}"},
    "reports": [{"name": "sessions", "title": "Sessions", "command": ["sessions"], "cancel": ["cancel"],
                 "columns": [{"title": "Statement", "kind": "statement"}, {"title": "User"}]}],
}  # fmt: skip


def with_users(version: Version) -> None:
    version.definition |= DECLARED
    version.values |= {"users": [], "databases": [], "logins": {}, "bindings": {}, "service": {"type": "ClusterIP"}}
    version.values |= {"tls": {"hosts": []}, "auth": {"password": "", "username": "app", "database": "app"}}
    generated = {"type": "string", "writeOnly": True, "x-form": {"generate": "passwords"}}
    version.schema["properties"]["auth"]["properties"]["loginPasswords"] = generated
    version.secret_paths = secret_paths(version.schema)
    version.save()


def with_topics(version: Version) -> None:
    hooks = {"export": "export", "import": "import", "importTopic": "import-topic"}
    version.definition |= {"topics": {"command": ["topics"]}, "volumeBackups": [{"hooks": hooks}]}
    version.values |= {"topics": {"declared": []}, "backup": {"topics": ["order*"]}}
    version.save()


def with_pod(team, name="db"):
    place = Ref.named("StatefulSet", name, service(name).namespace)
    owner = fakes.FakeKubernetes(team.world.cell).get(place)["metadata"]
    meta = {"name": f"{name}-0", "namespace": owner["namespace"], "ownerReferences": [{"uid": owner["uid"]}]}
    status = {"phase": "Running", "conditions": [{"type": "Ready", "status": "True"}]}
    team.world.cell.put({"apiVersion": "v1", "kind": "Pod", "metadata": meta, "status": status})


class Team:
    """Calls the API, and plays the workers."""

    def __init__(self, repository: Repository) -> None:
        self.git, self.world, self.client = repository, repository.world, repository.client

    def post(self, service, path, **body):
        """Return the ended operation, or the code of the refusal."""
        answer = self.client.post(f"/api/v1/services/{service.pk}/{path}/", body, format="json").json()
        if "code" in answer:
            return answer["code"]
        self.git.work()
        service.refresh_from_db()
        return Operation.objects.get(pk=answer["id"])

    def users(self, service):
        found = self.client.get(f"/api/v1/services/{service.pk}/users/").json()["results"]
        return {user["name"]: [app["name"] for app in user["used_by"]] for user in found}

    def applied(self, release):
        """Return the values of each apply of a release."""
        return [request.values for request in self.world.cell.requests if request.release == release]

    def passwords(self, values):
        return json.loads(values["auth"]["loginPasswords"])


@pytest.fixture
def team(db, git):  # noqa: F811
    with_users(git.world.version)
    return Team(git)
