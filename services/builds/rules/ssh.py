"""Repositories at SSH addresses."""

from __future__ import annotations

import re

_ADDRESS = re.compile(r"ssh://[^@]+@([^:/]+)(?::([0-9]+))?/.+|[^@/]+@([^:/]+):.+")
# As these hosts publish them.
_HOST_KEYS = {
    "github.com": "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIOMqqnkVzrm0SdG6UOoqKLsabgH5C9okWi0dh2l9GKJl",
    "gitlab.com": "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIAfuCHKVTjquxvt6CM6tdG4SLp1Btn/nOeHHE5UOzRdf",
    "bitbucket.org": "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIIazEu89wgQZ4bqs3d63QSMzYVa0MuJ2e2gKTKqu+UUO",
}
PASSWD = "root:x:0:0::/tmp:/bin/sh\nbuild:x:1000:1000::/tmp:/bin/sh\n"  # ssh refuses to run as a user without a name


def host_of(url: str) -> str:
    """Return the host of an SSH address; "" for another one."""
    match = _ADDRESS.fullmatch(url)
    return (match[1] or match[3]) if match else ""


def variables(url: str, host_key: str) -> dict[str, str]:
    """Return what source.sh reads about an SSH address; nothing for another one."""
    if not (match := _ADDRESS.fullmatch(url)):
        return {}
    host = host_of(url)
    return {"GIT_HOST": host, "GIT_PORT": match[2] or "22", "GIT_HOST_KEY": host_key or _HOST_KEYS.get(host, "")}
