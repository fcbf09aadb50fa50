"""Well-known public repositories, offered to be added with one click. None is added by default."""

from __future__ import annotations

from dataclasses import dataclass


@dataclass(frozen=True)
class Suggestion:
    """A repository that many people use."""

    name: str
    title: str
    url: str
    summary: str
    charts: tuple[str, ...] = ()  # chart names, for a registry that does not list them


SUGGESTIONS = (
    Suggestion(
        "prometheus-community", "Prometheus Community", "https://prometheus-community.github.io/helm-charts",
        "Prometheus, Alertmanager and exporters.",
    ),
    Suggestion(
        "grafana", "Grafana Community", "https://grafana-community.github.io/helm-charts", "Grafana, Loki and Tempo."
    ),
    Suggestion("argo", "Argo", "https://argoproj.github.io/argo-helm", "Argo CD, Workflows, Rollouts and Events."),
    Suggestion("jetstack", "Jetstack", "https://charts.jetstack.io", "cert-manager and its helpers."),
    Suggestion("traefik", "Traefik", "https://traefik.github.io/charts", "A controller for Ingress and Gateway API."),
    Suggestion("hashicorp", "HashiCorp", "https://helm.releases.hashicorp.com", "Vault, Consul and Terraform."),
    Suggestion("gitlab", "GitLab", "https://charts.gitlab.io", "GitLab and its runners."),
    Suggestion("jenkins", "Jenkins", "https://charts.jenkins.io", "The build server Jenkins."),
    Suggestion(
        "groundhog2k", "groundhog2k", "https://groundhog2k.github.io/helm-charts",
        "Small charts of databases and web applications on the official images.",
    ),
    Suggestion(
        "cloudpirates", "CloudPirates", "oci://registry-1.docker.io/cloudpirates",
        "Databases, caches and web servers on the official images.",
        ("etcd", "ghost", "kafka", "keycloak", "mariadb", "memcached", "minio", "mongodb", "nginx", "postgres",
         "rabbitmq", "redis", "rustfs", "timescaledb", "valkey", "zookeeper"),
    ),
)  # fmt: skip
