"""The title, category and licence of a chart without package.yaml, inferred from its Chart.yaml."""

from __future__ import annotations

import re
from collections.abc import Mapping
from typing import Any

_TITLES = ("catalog.cattle.io/display-name", "charts.openshift.io/name")
_CATEGORIES = ("artifacthub.io/category", "category")
_LICENSES = ("artifacthub.io/license", "licenses", "license", "org.opencontainers.image.licenses")
ANNOTATIONS = (*_TITLES, *_CATEGORIES)  # those that a card needs before the chart is fetched
_SPELLING_TEXT = """
AI API AWS CD CI CLI CMS CNI CRD CRDs CSI DB DNS EBS EFS GPU HA HTTP IP LLM ML MQTT NATS NFS OAuth2 OIDC PHP RBAC S3
SMTP SNMP SQL SSH TLS UI VPA VPN ActiveMQ ChartMuseum ClickHouse CloudNativePG CockroachDB CoreDNS CouchDB etcd GitHub
GitLab HAProxy InfluxDB JupyterHub KEDA LocalStack MariaDB MetalLB MinIO MLflow MongoDB MySQL n8n NGINX OpenEBS
OpenLDAP OpenSearch OpenTelemetry pgAdmin PgBouncer phpMyAdmin PostgreSQL RabbitMQ RustFS SeaweedFS SonarQube
TimescaleDB vLLM WordPress ZooKeeper
"""
_SPELLINGS = {word.lower(): word for word in _SPELLING_TEXT.split()}
# Of two categories with the same score the earlier wins: a database's exporter belongs to observability.
_HINT_TEXTS = {
    "observability": """observability monitoring metrics logs logging prometheus grafana tracing exporter alerting
        alertmanager loki tempo mimir thanos jaeger opentelemetry telemetry fluent fluentd promtail telegraf kibana
        logstash uptime apm""",
    "security": """security vault openbao secrets cert certificates tls keycloak sso oauth2 oidc openid ldap openldap
        identity authentication authorization dex authentik authelia policy kyverno gatekeeper falco trivy
        vulnerability password""",
    "caches": "caches cache caching redis valkey memcached dragonfly keydb varnish",
    "streaming": """streaming kafka queue broker messaging rabbitmq nats pulsar mqtt amqp activemq redpanda strimzi
        emqx mosquitto zookeeper""",
    "databases": """databases database sql nosql postgres postgresql pg mysql mariadb mongo mongodb couchdb cassandra db
        clickhouse cockroachdb elasticsearch opensearch solr meilisearch influxdb timescaledb neo4j etcd qdrant milvus
        weaviate pgadmin pgbouncer""",
    "machine-learning": "ml ai llm learning mlflow model inference serving triton vllm ollama kubeflow kserve",
    "compute": "compute spark flink notebook jupyter jupyterhub batch airflow dask ray trino analytics etl workflow",
    "storage": "storage s3 minio seaweedfs csi nfs ceph rook longhorn openebs volumes provisioner backup velero",
    "developer-tools": """ci cd cicd gitops delivery deployment developertools git gitea gitlab forgejo jenkins argo
        argocd flux tekton runner registry harbor nexus artifactory chartmuseum sonarqube testing backstage""",
    "networking": """networking network ingress gateway proxy dns coredns balancer loadbalancer mesh cni vpn traefik
        haproxy envoy istio linkerd cilium calico metallb kong consul""",
    "cluster-tools": """autoscaler autoscaling keda karpenter descheduler scheduler reloader reflector kured crossplane
        headlamp rancher""",
    "web": """web http nginx apache cms blog wiki wordpress ghost drupal nextcloud chat collaboration ecommerce php
        website""",
}
_HINTS = {name: {name, *text.split()} for name, text in _HINT_TEXTS.items()}
_HINT_WORDS = {word for hints in _HINTS.values() for word in hints}


def title(name: str, metadata: Mapping[str, Any]) -> str:
    """Return the publisher's title, else the name's words as they are usually, or in the description, spelled."""
    if given := _annotation(metadata, *_TITLES):
        return given[:80]
    written = re.findall(r"[A-Za-z0-9]+", str(metadata.get("description") or "")[:300])
    spellings = {word.lower(): word for word in written if word[1:] != word[1:].lower()} | _SPELLINGS
    words = [word for word in name.split("-") if word]
    return spellings.get("".join(words)) or " ".join(spellings.get(word) or word.capitalize() for word in words)


def category(name: str, metadata: Mapping[str, Any]) -> str:
    """Return the category with the most evidence: the name weighs most, then annotations, keywords and description."""
    keywords = metadata.get("keywords")
    evidence = (
        (8, name),
        (6, _annotation(metadata, *_CATEGORIES)),
        (2, " ".join(word for word in keywords[:20] if isinstance(word, str)) if isinstance(keywords, list) else ""),
        (1, description if isinstance(description := metadata.get("description"), str) else ""),
    )
    scores = dict.fromkeys(_HINTS, 0)
    for weight, text in evidence:
        if words := _HINT_WORDS.intersection(re.findall(r"[a-z0-9]+", text[:1000].lower())):
            for key, hints in _HINTS.items():
                if not hints.isdisjoint(words):
                    scores[key] += weight * min(len(words & hints), 2)
    best = max(scores, key=scores.__getitem__)
    return best if scores[best] else "other"


def license_of(metadata: Mapping[str, Any]) -> str:
    """Return the licence by the annotations of Artifact Hub or Bitnami, or ""."""
    return _annotation(metadata, *_LICENSES)[:60]


def _annotation(metadata: Mapping[str, Any], *names: str) -> str:
    annotations = metadata.get("annotations")
    values = [annotations.get(name) for name in names] if isinstance(annotations, Mapping) else []
    return next((" ".join(value[:200].split()) for value in values if isinstance(value, str) and value.strip()), "")
