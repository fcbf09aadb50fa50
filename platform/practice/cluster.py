"""One practice cluster: its objects, rules and behaviour."""

from __future__ import annotations

import asyncio

from practice.access import Authorizer
from practice.addresses import Addresses
from practice.controller_state import ControllerState
from practice.counting import Counting
from practice.kinds import Obj, ResourceRegistry, ServedResource
from practice.settings import Settings
from practice.status import ApiError
from practice.store import Store

CRDS = "customresourcedefinitions.apiextensions.k8s.io"


class SimulatedCluster:
    """The complete state of one practice cluster."""

    def __init__(self, store: Store, authority: str = "") -> None:
        self.store, self.id, self.authority = store, store.cluster, authority
        self.settings = Settings().change(store.facts.get("settings") or {})
        self.registry, self.counting = ResourceRegistry(), Counting()
        self.access, self.addresses = Authorizer(store), Addresses(store)
        for entry in store.each(CRDS):
            self.registry.define(entry.obj())
        self.controllers = ControllerState(store)
        self.connections: set[asyncio.Transport] = set()

    def configure(self, values: Obj) -> Settings:
        """Change and persist the settings; raise 400 for an unknown setting."""
        self.settings = self.settings.change(values)
        self.store.facts["settings"] = self.settings.document()
        self.store.save_facts()
        if self.settings.fail == "unreachable":
            self.cut()
        return self.settings

    def cut(self) -> None:
        """Abort all open streaming connections without notifying the clients."""
        for one in list(self.connections):
            one.abort()
        self.connections.clear()

    def resource(self, key: str) -> ServedResource:
        """Return the resource of a table that is known to be served."""
        found = self.registry.by_key(key)
        if found is None:
            raise ApiError(404, "NotFound", "the server could not find the requested resource")
        return found

    def remove(self, resource: ServedResource, namespace: str, name: str) -> None:
        """Remove an object; for a custom resource definition, remove its custom resources too."""
        if resource.key == CRDS:
            for gone in self.registry.undefine(name):
                for entry in list(self.store.each(gone.key)):
                    self.store.remove(gone.key, entry.namespace, entry.name)
        self.store.remove(resource.key, namespace, name)

    def defined(self, resource: ServedResource, obj: Obj) -> None:
        """Start serving the resources of a stored custom resource definition; ignore other objects."""
        if resource.key == CRDS:
            self.registry.define(obj)
