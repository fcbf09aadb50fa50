"""Sharing a service under a domain from the command line."""

from __future__ import annotations

from typing import Any

from rich.text import Text

from anywhere.cli.lib import output
from anywhere.cli.lib.client import Client
from anywhere.cli.lib.errors import DONE

INGRESS = "ingress"  # given instead of a Gateway: route through an Ingress


def domain_request(
    client: Client, address: str, domain: str, issuer: str, tls_secret: str, gateway: str
) -> dict[str, str]:
    """Return the domain and its certificate in the API's format; default to the preferred Gateway, if any."""
    if not (gateway or issuer or tls_secret):
        gateway = client.get(f"{address}gateways/")["preferred"]
    found = {"host": domain, "issuer": issuer, "tls_secret": tls_secret, "gateway": gateway.removeprefix(INGRESS)}
    if issuer:
        known = client.get(f"{address}issuers/")["results"]
        found["issuer_kind"] = next((one["kind"] for one in known if one["name"] == issuer), "ClusterIssuer")
    return found


def show(connection: dict[str, Any]) -> int:
    """Print the domain of a service, its URL and its DNS records."""
    domain = connection["domain"]
    if output.options.json:
        output.document(domain)
    elif domain is None or not domain["host"]:
        output.out.print("It has no domain." if domain else "Its package cannot be exposed on a domain.")
    else:
        urls = [one["url"] for one in connection["endpoints"] if one["host"] == domain["host"] and one["url"]]
        output.out.print(Text(next(iter(urls), domain["host"])), soft_wrap=True)
        rows = [(one["type"], one["name"], one["value"]) for one in domain["records"]]
        output.table(("DNS RECORD", "NAME", "VALUE"), rows, "It has no address yet for DNS to point to.")
    return DONE
