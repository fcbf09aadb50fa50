"""A real S3 client outside the cluster: boto3 at the address of the Service, of a pod, or of an ingress."""

import itertools
from collections.abc import Callable

import boto3
from botocore.config import Config

from tests.cluster.charts.release import Release, internal
from tests.cluster.node_ports import free_node_port

KEYS = ("access-key-id", "secret-access-key")
STORE = {"resources": {"cpu": "50m"}, "persistence": {"size": "2Gi"}}


def store(address: str, binding: dict[str, str], attempts: int = 1, seconds: int = 20, **login: str):
    """Return a client of the object store at an address (host:port); `login` overrides entries of the binding."""
    known = {**binding, **{key.replace("_", "-"): value for key, value in login.items()}}
    return boto3.client(
        "s3",
        endpoint_url=f"http://{address}",
        region_name=known["region"],
        aws_access_key_id=known["access-key-id"],
        aws_secret_access_key=known["secret-access-key"],
        config=Config(
            s3={"addressing_style": "path"},
            retries={"total_max_attempts": attempts},
            connect_timeout=3,
            read_timeout=seconds,
        ),
    )


def free_port(release: Release) -> dict:
    """Return values that expose the object store on an unused node port."""
    port = free_node_port(release.api)
    return {"service": {"type": "NodePort", "nodePort": port}, "networkPolicy": {"clients": "anywhere"}}


def addresses(release: Release) -> list[str]:
    """Return the object store's address on each node."""
    nodes = release.api.list_node(label_selector="type!=kwok").items
    port = release.external["service"]["nodePort"]
    return [f"{internal(node)}:{port}" for node in nodes]


def writer(release: Release, prefix: str = "numbers") -> Callable[[int], None]:
    """Return a function that writes a number as an object and tries another node if one does not respond."""
    places, binding, client = itertools.cycle(addresses(release)), release.binding(), None

    def write(number: int) -> None:
        nonlocal client
        client = client or store(next(places), binding)
        try:
            key = f"{prefix}/{number}"
            client.put_object(Bucket="data", Key=key, Body=key.encode())
        except Exception:
            client = None
            raise

    return write


def connected(release: Release, attempts: int = 8):
    """Return a client that retries, as the SDKs do."""
    return store(addresses(release)[0], release.binding(), attempts)


def numbers(client, bucket: str, prefix: str = "numbers") -> list[int]:
    """Return the numbers whose objects are in the bucket and can be read; each object holds its own name."""
    found = []
    for page in client.get_paginator("list_objects_v2").paginate(Bucket=bucket, Prefix=f"{prefix}/"):
        for item in page.get("Contents", []):
            content = client.get_object(Bucket=bucket, Key=item["Key"])["Body"].read()
            assert content == item["Key"].encode(), item["Key"]
            found.append(int(item["Key"].removeprefix(f"{prefix}/")))
    return found
