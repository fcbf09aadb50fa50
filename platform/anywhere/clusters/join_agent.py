"""The agent of a joining cluster: its prerequisites, its manifest, and the in-cluster API server endpoint."""

from __future__ import annotations

import base64
from collections.abc import Mapping
from typing import Any
from urllib.parse import urlsplit

import yaml
from django.conf import settings

from anywhere.clusters import errors
from anywhere.clusters.models import Cluster
from anywhere.gate import manifest as gate
from anywhere.lib.addresses import AddressPolicy, AddressRefused, host_in_url


def check(report: Mapping[str, Any], away: str = "") -> None:
    """Raise ClusterOutOfReach when an agent cannot be used; `away` says why the server is not directly reachable."""
    if not (report["identity"] and report["root"] and report["service"]):
        raise errors.agent_not_possible(
            away, "your account may not read the objects that an agent needs. Ask an administrator to run the command"
        )
    try:
        AddressPolicy().check_host(urlsplit(settings.GATE_URL).hostname or "")
    except AddressRefused:
        raise errors.agent_not_possible(
            away, f"an agent in the cluster cannot reach the portal at {settings.GATE_URL}: set ANYWHERE_GATE_URL"
        ) from None


def endpoint(report: Mapping[str, Any]) -> dict[str, str]:
    """Return the API server as pods see it, with the CA that they trust."""
    address, port = report["service"]["clusterIP"], report["service"]["ports"][0]["port"]
    return {"server": f"https://{host_in_url(address)}:{port}", "certificate-authority-data": authority(report["root"])}


def authority(root: Mapping[str, Any]) -> str:
    """Return the CA from a cluster's ConfigMap `kube-root-ca.crt`, base64-encoded as in a kubeconfig."""
    return base64.b64encode(str(root.get("ca.crt") or "").encode()).decode()


def manifest(cluster: Cluster, options: Mapping[str, str]) -> str:
    """Return the agent's objects as YAML."""
    objects = gate.objects(cluster.pk, settings.GATE_URL, cluster.namespace or gate.NAMESPACE, **options)
    return yaml.safe_dump_all(objects, sort_keys=False, width=10_000)
