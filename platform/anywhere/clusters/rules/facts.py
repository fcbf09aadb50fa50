"""What a cluster's objects say about its DNS domain, its IP family and its security model. Pure."""

from __future__ import annotations

import re
from collections.abc import Iterable, Sequence

from anywhere.kubernetes.objects import Raw, name_of, namespace_of, text_at

DEFAULT_DOMAIN = "cluster.local"
MIRRORS = ("image_mirror", "pypi_mirror", "maven_mirror")
OPENSHIFT_API = "security.openshift.io/"
_DOMAIN = re.compile(r"[a-z0-9](?:[a-z0-9.-]{0,178}[a-z0-9])?")
_PLUGIN = re.compile(r"^[ \t]*kubernetes[ \t]+([^{#\n]*)", re.MULTILINE)
_ISSUER = "https://kubernetes.default.svc."
# A node does not report whether it enforces SELinux. These systems can, and a level does nothing where they do not.
_WITH_SELINUX = re.compile(r"Bottlerocket|Red Hat|CoreOS|Fedora|CentOS|Rocky|AlmaLinux|Oracle Linux|SUSE.* Micro")


def domain_in_corefile(corefile: str) -> str:
    """Return the zone of CoreDNS's plugin `kubernetes`, the usual one if that is among several; "" without one."""
    named = [zone.rstrip(".").lower() for zones in _PLUGIN.findall(corefile) for zone in zones.split()]
    zones = [zone for zone in named if _DOMAIN.fullmatch(zone) and not zone.endswith(("in-addr.arpa", "ip6.arpa"))]
    return DEFAULT_DOMAIN if DEFAULT_DOMAIN in zones else next(iter(zones), "")


def domain_in_issuer(issuer: str) -> str:
    """Return the domain in the issuer of service account tokens, as kubeadm and k3s write it; "" for another form."""
    domain = issuer.removeprefix(_ISSUER)
    return domain if issuer.startswith(_ISSUER) and _DOMAIN.fullmatch(domain) else ""


def ip_family(services: Sequence[Raw]) -> str:
    """Return the family that a Service gets unless it asks for one: IPv4, IPv6, or "" if no Service shows it.

    The API server's own Service has that family. Where it is not visible, one Service with IPv4 is enough.
    """
    of_api = [one for one in services if (namespace_of(one), name_of(one)) == ("default", "kubernetes")]
    addresses = {text_at(one, "spec", "clusterIP") for one in of_api or services} - {"", "None"}
    if not addresses:
        return ""
    return "IPv6" if all(":" in address for address in addresses) else "IPv4"


def has_selinux(nodes: Iterable[Raw]) -> bool:
    """Return whether the operating system of any node comes with SELinux."""
    return any(_WITH_SELINUX.search(text_at(node, "status", "nodeInfo", "osImage")) for node in nodes)
