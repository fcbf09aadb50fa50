"""The Kubernetes objects of the agent."""

from __future__ import annotations

import base64
import hashlib
import json
from pathlib import Path
from typing import Any

from django.conf import settings

from anywhere.gate import agent, tunnel
from anywhere.kubernetes import kinds

NAMESPACE = "anywhere-system"
LABELS = {"app.kubernetes.io/name": "anywhere", "app.kubernetes.io/managed-by": "anywhere"}
FILES = {"agent.py": Path(agent.__file__), "tunnel.py": Path(tunnel.__file__), "manifest.py": Path(__file__)}
CODE_DIGEST = agent.digest()
USER = 65532
EVICTION_SECONDS = 20  # on a lost node; the default is 300

Object = dict[str, Any]


def name_of(cluster_id: object) -> str:
    """Return the name of the agent's objects, including its service account; each registration has its own agent."""
    return f"anywhere-agent-{hashlib.sha256(str(cluster_id).encode()).hexdigest()[:8]}"


def user_name(cluster_id: object, namespace: str) -> str:
    """Return the name by which the cluster's API server knows the agent."""
    return f"system:serviceaccount:{namespace or NAMESPACE}:{name_of(cluster_id)}"


def objects(
    cluster_id: object,
    gate_url: str,
    namespace: str = NAMESPACE,
    *,
    image: str = "",
    proxy: str = "",
    no_proxy: str = "",
    ca: str = "",
) -> list[Object]:
    """Return the objects to apply (server-side, forcing conflicts) to install an agent.

    `gate_url` is the gate's URL as seen from the cluster, `proxy` the URL of an HTTP proxy including its password, `ca`
    the PEM of a custom CA that signed the gate's certificate. A namespace chosen by the user is not modified.
    """
    options = {"GATE": f"{gate_url.rstrip('/')}/agent/{cluster_id}"}
    options |= {"HTTPS_PROXY": proxy, "NO_PROXY": no_proxy, "GATE_CA": ca}
    name = name_of(cluster_id)
    space = {**kinds.type_meta("Namespace"), "metadata": {"name": namespace, "labels": dict(LABELS)}}
    secret = _object("Secret", name, namespace)
    secret["data"] = {key: base64.b64encode(value.encode()).decode() for key, value in options.items() if value}
    account = _object("ServiceAccount", name, namespace) | {"automountServiceAccountToken": False}
    code, deployment = program(cluster_id, namespace, image=image)
    # Pods do not notice a changed Secret automatically.
    noted = hashlib.sha256(json.dumps(options).encode()).hexdigest()[:16]
    deployment["spec"]["template"]["metadata"]["annotations"]["anywhere/settings"] = noted
    return [*([space] if namespace == NAMESPACE else []), account, secret, code, deployment]


def program(cluster_id: object, namespace: str = NAMESPACE, *, image: str = "") -> tuple[Object, Object]:
    """Return the objects that change with a new version of the portal: the agent's ConfigMap and Deployment."""
    name = name_of(cluster_id)
    code = _object("ConfigMap", name, namespace)
    code["data"] = {file: path.read_text(encoding="utf-8") for file, path in FILES.items()}
    deployment = _object("Deployment", name, namespace)
    labels = {"app.kubernetes.io/name": "anywhere-agent", "app.kubernetes.io/instance": name}
    deployment["spec"] = {
        "replicas": 2,
        "revisionHistoryLimit": 1,
        "strategy": {"type": "RollingUpdate", "rollingUpdate": {"maxSurge": 1, "maxUnavailable": 0}},
        "selector": {"matchLabels": labels},
        "template": {
            "metadata": {"labels": labels, "annotations": {"anywhere/code": CODE_DIGEST}},
            "spec": _pod(name, image or settings.AGENT_IMAGE) | _placement(labels),
        },
    }
    return code, deployment


def _object(kind: str, name: str, namespace: str) -> Object:
    metadata = {"name": name, "namespace": namespace, "labels": dict(LABELS)}
    return {**kinds.type_meta(kind), "metadata": metadata}


def _placement(labels: dict[str, str]) -> Object:
    """Return what puts the pods of one revision on different nodes where there are several, and moves them quickly."""
    spread = {
        "topologyKey": "kubernetes.io/hostname", "maxSkew": 1, "whenUnsatisfiable": "ScheduleAnyway",
        "labelSelector": {"matchLabels": labels}, "matchLabelKeys": ["pod-template-hash"],
    }  # fmt: skip
    lost = {"operator": "Exists", "effect": "NoExecute", "tolerationSeconds": EVICTION_SECONDS}
    tolerations = [{"key": f"node.kubernetes.io/{state}", **lost} for state in ("not-ready", "unreachable")]
    return {"topologySpreadConstraints": [spread], "tolerations": tolerations}


def _pod(name: str, image: str) -> Object:
    token = {"serviceAccountToken": {"path": "token", "expirationSeconds": 3600}}
    code = [{"key": file, "path": f"anywhere/gate/{file}"} for file in FILES]
    return {
        "serviceAccountName": name,
        "automountServiceAccountToken": False,
        "enableServiceLinks": False,
        "terminationGracePeriodSeconds": 30,
        "nodeSelector": {"kubernetes.io/os": "linux"},
        "securityContext": {
            "runAsNonRoot": True,
            "runAsUser": USER,
            "runAsGroup": USER,
            "fsGroup": USER,
            "seccompProfile": {"type": "RuntimeDefault"},
        },
        "containers": [
            {
                "name": "agent",
                "image": image,
                "command": ["python3", "-u", "-m", "anywhere.gate.agent"],
                "workingDir": "/agent",
                "env": [{"name": "PYTHONDONTWRITEBYTECODE", "value": "1"}],
                "envFrom": [{"secretRef": {"name": name}}],
                "readinessProbe": {"exec": {"command": ["test", "-f", str(agent.CONNECTED)]}, "periodSeconds": 3},
                "resources": {"requests": {"cpu": "100m", "memory": "32Mi"}, "limits": {"memory": "128Mi"}},
                "securityContext": {
                    "allowPrivilegeEscalation": False,
                    "readOnlyRootFilesystem": True,
                    "capabilities": {"drop": ["ALL"]},
                },
                "volumeMounts": [
                    {"name": "code", "mountPath": "/agent", "readOnly": True},
                    {"name": "run", "mountPath": str(agent.CONNECTED.parent)},
                    {"name": "token", "mountPath": str(agent.TOKEN.parent), "readOnly": True},
                ],
            }
        ],
        "volumes": [
            {"name": "code", "configMap": {"name": name, "items": code}},
            {"name": "run", "emptyDir": {"sizeLimit": "1Mi"}},
            {"name": "token", "projected": {"sources": [token]}},
        ],
    }
