"""Where a Helm client outside the portal can download a chart."""

from __future__ import annotations

from typing import NamedTuple

OCI = "oci://"


class ChartSource(NamedTuple):
    """The location of a chart's repository; an OCI URL begins with oci:// and excludes the chart name.

    `name` is a suggested local name for the repository.
    """

    name: str
    url: str
    chart: str
    needs_login: bool = False
    is_portal: bool = False  # served by this portal, which authenticates users by API token
    kept_digest: str = ""  # digest of the portal's archive, if the repository has since replaced this version
    plain_http: bool = False  # a registry without TLS
    has_own_ca: bool = False
    has_query: bool = False  # `url` lacks a secret query

    @property
    def is_oci(self) -> bool:
        """Return whether it is an OCI registry."""
        return self.url.startswith(OCI)


def split_reference(url: str) -> tuple[str, str]:
    """Return (oci://host/path, chart) of oci://host/path/chart:tag@digest."""
    registry, _, last = url.rpartition("/")
    return registry, last.partition("@")[0].partition(":")[0]
