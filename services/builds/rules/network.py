"""A company's certificate authorities, proxy and mirrors, as the programs in the portal's pods take them."""

from __future__ import annotations

import re
from collections.abc import Collection, Iterable
from urllib.parse import urlsplit

from services.core.rules.values.cluster_layer import ClusterFacts

# git, Go and uv, pip, Requests, curl, Node.js, conda and mamba
BUNDLE_VARIABLES = (
    "GIT_SSL_CAINFO", "SSL_CERT_FILE", "PIP_CERT", "REQUESTS_CA_BUNDLE", "CURL_CA_BUNDLE", "NODE_EXTRA_CA_CERTS",
    "CONDA_SSL_VERIFY", "MAMBA_SSL_VERIFY",
)  # fmt: skip
_INSIDE = ("localhost", "127.0.0.1", ".svc", ".cluster.local")
_CERTIFICATE = re.compile(r"-----BEGIN CERTIFICATE-----[\sA-Za-z0-9+/=]+-----END CERTIFICATE-----")


def certificates_in(text: str) -> str:
    """Return only the certificates of a PEM file, since every member may read the result."""
    return "".join("\n".join(map(str.strip, one.splitlines())) + "\n" for one in _CERTIFICATE.findall(text))


def proxy_variables(proxy: str, no_proxy: str, direct: Iterable[str] = ()) -> dict[str, str]:
    """Return the variables of a proxy, in both cases: curl reads only `http_proxy`, and others only `HTTP_PROXY`."""
    if not proxy:
        return {}
    exceptions = ",".join(dict.fromkeys([*_INSIDE, *direct, *no_proxy.replace(",", " ").split()]))
    variables = {"http_proxy": proxy, "https_proxy": proxy, "no_proxy": exceptions}
    return variables | {name.upper(): value for name, value in variables.items()}


def own_domain(facts: ClusterFacts) -> list[str]:
    """Return the suffix of the names in a cluster with a domain of its own, which a proxy does not know."""
    return [f".svc.{facts['dns_domain']}"] if "dns_domain" in facts else []


def mirror_variables(facts: ClusterFacts, given: Collection[str]) -> dict[str, str]:
    """Return the variables of a cluster's mirrors, except for those that are `given` otherwise."""
    variables = {"PIP_INDEX_URL": facts.get("pypi_mirror", ""), "MAVEN_MIRROR_URL": facts.get("maven_mirror", "")}
    if "PIP_INDEX_URL" not in given and variables["PIP_INDEX_URL"].startswith("http://"):
        variables["PIP_TRUSTED_HOST"] = urlsplit(variables["PIP_INDEX_URL"]).netloc
    return {name: value for name, value in variables.items() if value and name not in given}


def without_login(proxy: str) -> str:
    """Return a proxy's URL as it may be shown."""
    return re.sub(r"//.*@", "//", proxy)
