"""Every way in which a user makes the portal call an address, against servers of the test on loopback.

Private addresses are only judged: nothing is sent to one.
"""

from __future__ import annotations

import re
from contextlib import closing, suppress
from uuid import uuid4

import pytest

from anywhere.alerts.senders import requests as channels
from anywhere.clusters.connection import address_policy
from anywhere.clusters.gateways import connect
from anywhere.kubernetes import endpoint
from anywhere.kubernetes.access import ClusterAccess
from anywhere.lib import outgoing
from anywhere.lib.addresses import AddressPolicy, AddressRefused
from anywhere.lib.errors import AppError
from anywhere.lib.http_client import RequestError
from anywhere.lib.installation import ROOT
from anywhere.machines import issuer_keys
from anywhere.signon.models import IdentityProvider
from anywhere.signon.oidc import RelyingParty
from catalog import icons
from catalog.models import Repository
from catalog.repositories.client import RepositoryClient
from services.builds.operations.sources import GitHost
from services.builds.rules.recipes import Recipe
from services.previews import reporting as previews
from tests.support import receivers
from tests.support.odd_server import OddServer

pytestmark = pytest.mark.ci


def read_repository(url):
    with RepositoryClient(url).get(url, limit=100):
        pass


def ask_provider(url, organization):
    RelyingParty(None, IdentityProvider(issuer=url, organization_id=organization)).start("test", "/")


CALLERS = {
    "catalog/icons.py": lambda url: icons._download(url, Repository(url=url)),
    "catalog/repositories/client.py": read_repository,
    "platform/anywhere/alerts/senders/requests.py": lambda url: channels.post(url, {}),
    "platform/anywhere/machines/issuer_keys.py": issuer_keys._ask,
    "platform/anywhere/signon/adapters.py": lambda url: ask_provider(url, uuid4()),
    "services/builds/operations/sources.py": lambda url: GitHost(Recipe(url=url), "").commit(),
    "services/previews/reporting.py": lambda url: previews._post(url, {}, "token", ""),
}
OTHER_CONNECTIONS = {
    "platform/anywhere/accounts/mail.py": "an administrator's mail server",
    "platform/anywhere/cli/": "runs on the user's machine",
    "platform/anywhere/gate/": "the agent, and other gates",
    "platform/anywhere/helm/": "tested below",
    "platform/anywhere/kubernetes/": "tested below",
    "platform/anywhere/launcher/": "the portal's own programs",
    "platform/anywhere/lib/http_client.py": "the client of CALLERS",
    "platform/anywhere/web/reverse_proxy.py": "the portal's own web process",
    "services/pages/live/client.py": "through the cluster's API server",
}
CONNECTS = re.compile(
    r"HttpClient\(|ClientSession\(|urlopen\(|(create|open)_connection\(|^\s*import (httpx|requests|smtplib|subprocess)",
    re.MULTILINE,
)


@pytest.fixture(autouse=True)
def public_addresses_only(settings):
    settings.ALLOW_LOOPBACK_CLUSTERS = settings.ALLOW_PRIVATE_ADDRESSES = False
    settings.HTTP_PROXY = settings.HTTPS_PROXY = ""


@pytest.fixture
def policies(monkeypatch):
    """Return the policies by which requests are routed."""
    used, route = [], outgoing.route
    monkeypatch.setattr(outgoing, "route", lambda target, policy: used.append(policy) or route(target, policy))
    return used


def test_every_module_that_connects_is_listed():
    sources = [
        path for folder in ("platform/anywhere", "catalog", "services") for path in (ROOT / folder).rglob("*.py")
    ]
    connecting = {str(path.relative_to(ROOT)) for path in sources if CONNECTS.search(path.read_text())}
    assert {name for name in connecting if not name.startswith(tuple(OTHER_CONNECTIONS))} == CALLERS.keys()


@pytest.mark.parametrize("caller", CALLERS)
def test_a_caller_reaches_neither_the_portals_machine_nor_its_network(caller, settings, policies):
    with receivers.hook() as server:
        for is_allowed in (False, True):
            settings.ALLOW_LOOPBACK_CLUSTERS = is_allowed
            with suppress(AppError, RequestError):
                CALLERS[caller](server.url)
            assert bool(server.requests) == is_allowed
    assert {policy.allow_private for policy in policies} == {False}


def test_the_portals_own_identity_provider_may_be_private(policies):
    with receivers.hook() as server, pytest.raises(AppError):
        ask_provider(server.url, None)
    assert [policy.allow_private for policy in policies] == [True]


def test_a_listed_cluster_opens_one_port_of_one_address_to_clusters_only(settings):
    settings.PRIVATE_CLUSTERS = (("10.0.0.5", 6443), ("127.0.0.1", 6443))
    assert endpoint.choose("https://api.test:6443", address_policy(), lambda *_: ["10.0.0.5"]).port == 6443
    for server in ("10.0.0.5:8443", "10.0.0.6:6443", "127.0.0.1:6443", "100.64.0.1", "[fd00::1]", "[fec0::1]"):
        with pytest.raises(AppError):
            endpoint.choose(f"https://{server}", address_policy())
    with pytest.raises(AddressRefused):
        outgoing.route(outgoing.parse("https://10.0.0.5:6443"), outgoing.policy())


def test_a_cluster_on_the_portals_machine_is_not_called(tmp_path):
    with closing(OddServer(tmp_path, lambda conversation: None)) as server:
        access = ClusterAccess(server.url, ca_data=server.ca, token="token", policy=address_policy())
        with pytest.raises(AppError) as refusal, connect(access) as gateways:
            gateways.kubernetes.version()
        assert (refusal.value.code, server.connections) == ("address.loopback", 0)


@pytest.mark.parametrize("allows_private", [True, False])
def test_helm_follows_a_clusters_redirect_only_where_private_addresses_are_allowed(
    tmp_path, settings, helm, allows_private
):
    settings.HELM, heard = str(helm), []

    def redirect(conversation):
        heard.append(conversation.hear())
        conversation.answer("302 Found", b"", f"Location: {other.url}/", "Connection: close")

    with receivers.hook() as other, closing(OddServer(tmp_path, redirect)) as server:
        policy = AddressPolicy(allow_loopback=True, allow_private=allows_private)
        access = ClusterAccess(server.url, ca_data=server.ca, token="token", policy=policy)
        with suppress(AppError), connect(access) as gateways:
            gateways.helm.uninstall("orders", "default")
    assert heard[0].startswith(b"GET /")
    assert bool(other.requests) == allows_private
