"""Where images are pushed to and pulled from, and with which logins."""

from __future__ import annotations

import json
import re
from base64 import b64encode
from collections.abc import Mapping
from dataclasses import dataclass, field

from anywhere.kubernetes.objects import mapping_at

Auths = dict[str, dict[str, str]]  # logins as Docker's config.json has them
Logins = Mapping[str, Mapping[str, str]]  # `username` and `password` by host
_HUB, _HUB_KEY = "docker.io", "https://index.docker.io/v1/"  # clients look its login up under this name
_HUB_HOSTS = (_HUB, "index.docker.io", "registry-1.docker.io")
# The host, the user under which it takes a token, and what to do instead.
_SHORT_LIVED = (
    (
        r"[0-9]{12}\.dkr[.-]ecr.*\.(amazonaws\.com|amazonaws\.com\.cn|on\.aws)",
        "AWS",
        "An Amazon ECR password expires after 12 hours. For builds, install the package registry or name another one."
        " To run an image from ECR, give no login: the nodes of EKS pull it with their own role.",
    ),
    (
        r"(.+\.)?gcr\.io|.+\.pkg\.dev",
        "oauth2accesstoken",
        "A Google access token expires after an hour. Use the user _json_key_base64 with a service account's key.",
    ),
    (
        r".+\.azurecr\.(io|cn|us)",
        "00000000-0000-0000-0000-000000000000",
        "A token from `az acr login` expires after 3 hours. Use a service principal, or a token of `az acr token"
        " create`.",
    ),
)


@dataclass(frozen=True)
class ImageRegistry:
    """Pods push below `push`, and nodes pull below `pull`. `identity` differs for another store at that address."""

    identity: str
    push: str
    pull: str
    username: str = ""
    password: str = field(default="", repr=False)
    is_insecure: bool = False
    is_pruned: bool = False  # builds delete old images; an external registry has its own rules
    must_be_private: bool = False  # a build first checks that its repository cannot be read without a login

    @property
    def auths(self) -> Auths:
        """Return its login."""
        login = {"username": self.username, "password": self.password}
        return auths_of({host_of(address): login for address in (self.push, self.pull) if self.password})

    def holds(self, image: str) -> bool:
        """Return whether an image is on its host and, where accounts share a host, of the same account."""
        account = self.pull.split("/")[1:2]
        return host_of(image) == host_of(self.pull) and image.split("/")[1 : 1 + len(account)] == account


def host_of(address: str) -> str:
    """Return the host of an image, a registry or a key of config.json; Docker Hub has several names."""
    host = address.rpartition("://")[2].partition("/")[0]
    return _HUB if host in _HUB_HOSTS else host


def auths_of(logins: Logins) -> Auths:
    """Return logins in the form of config.json."""
    pairs = {_key(host): f"{login['username']}:{login['password']}" for host, login in logins.items()}
    return {key: {"auth": b64encode(pair.encode()).decode()} for key, pair in pairs.items()}


def auths_in(config: str) -> Auths:
    """Return the logins in the config.json of a pull Secret; none if it cannot be read."""
    try:
        entries = mapping_at(json.loads(config), "auths")
    except ValueError:
        return {}
    return {_key(key): dict(entry) for key, entry in entries.items() if isinstance(entry, dict)}


def auths_to_push(registry: ImageRegistry, repository: str, others: Auths) -> Auths:
    """Return the logins of a build. Where another one is for the same host, the registry's is for its repository."""
    auths = registry.auths | others
    for address in (registry.push, registry.pull):
        host, _, path = f"{address}/{repository}".partition("/")
        if registry.password and _key(host) in others:
            auths[f"{'index.docker.io' if host_of(host) == _HUB else host}/{path}"] = registry.auths[_key(host)]
    return auths


def auths_to_pull(image: str, registry: ImageRegistry | None, logins: Logins) -> Auths:
    """Return the organization's login for an image that it has not built: the one for its host, else the registry's."""
    if (host := host_of(image)) in logins:
        return auths_of({host: logins[host]})
    return registry.auths if registry and registry.holds(image) else {}


def why_short_lived(host: str, username: str) -> str:
    """Return why a login would soon stop working, and what to do instead; "" for one that lasts."""
    return next((why for hosts, user, why in _SHORT_LIVED if user == username and re.fullmatch(hosts, host)), "")


def _key(address: str) -> str:
    return _HUB_KEY if host_of(address) == _HUB else address.rpartition("://")[2].rstrip("/")


PRACTICE = ImageRegistry("practice", "registry.practice.invalid", "registry.practice.invalid")
