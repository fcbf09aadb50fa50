"""What the objects of real distributions say about their clusters."""

import pytest

from anywhere.clusters.rules import facts

pytestmark = pytest.mark.ci


@pytest.mark.parametrize(
    ("line", "domain"),
    [
        ("kubernetes cluster.local in-addr.arpa ip6.arpa {", "cluster.local"),
        ("kubernetes   in-addr.arpa 10.0.0.0/8 Corp.Example. {", "corp.example"),
        ("kubernetes east.test cluster.local {", "cluster.local"),
        ("# kubernetes old.test {", ""),
        ("kubernetes {$DOMAIN} {", ""),
        ("kubernetes", ""),
    ],
)
def test_the_domain_is_the_zone_that_coredns_serves(line, domain):
    assert facts.domain_in_corefile(f".:53 {{\n    errors\n    {line}\n    pods insecure\n}}") == domain


@pytest.mark.parametrize(
    "issuer", ["https://kubernetes.default.svc", "https://oidc.eks.eu-west-1.amazonaws.com/id/1", "rke", ""]
)
def test_another_issuer_names_no_domain(issuer):
    assert facts.domain_in_issuer(issuer) == ""


@pytest.mark.parametrize(
    ("addresses", "family"),
    [
        ({"kubernetes": "fd00::1", "web": "10.0.0.2"}, "IPv6"),
        ({"kubernetes": "10.0.0.1", "web": "fd00::2"}, "IPv4"),
        ({"web": "fd00::2", "peers": "None"}, "IPv6"),
        ({"web": "fd00::2", "db": "10.0.0.2"}, "IPv4"),
        ({"peers": "None"}, ""),
    ],
)
def test_the_ip_family_is_that_of_the_api_server_else_of_the_visible_services(addresses, family):
    services = [
        {"metadata": {"namespace": "default", "name": name}, "spec": {"clusterIP": address}}
        for name, address in addresses.items()
    ]
    assert facts.ip_family(services) == family


def test_one_node_with_selinux_is_enough():
    systems = ("Ubuntu 24.04.1 LTS", "Bottlerocket OS 1.26.1 (aws-k8s-1.31)")
    nodes = [{"status": {"nodeInfo": {"osImage": system}}} for system in systems]
    assert facts.has_selinux(nodes) and not facts.has_selinux(nodes[:1])
