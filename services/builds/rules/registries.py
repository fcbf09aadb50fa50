"""Where images are pushed to and pulled from."""

from __future__ import annotations

from base64 import b64encode
from dataclasses import dataclass, field

DOCKER_HUB = {"docker.io": "https://index.docker.io/v1/"}  # clients look its login up under this name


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

    @property
    def auths(self) -> dict[str, dict[str, str]]:
        """Return the logins as Docker's config.json has them."""
        auth = b64encode(f"{self.username}:{self.password}".encode()).decode()
        hosts = [address.partition("/")[0] for address in (self.push, self.pull)]
        return {DOCKER_HUB.get(host, host): {"auth": auth} for host in hosts if self.password}


PRACTICE = ImageRegistry("practice", "registry.practice.invalid", "registry.practice.invalid")
