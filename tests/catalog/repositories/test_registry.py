"""Tests of charts in OCI registries: with and without a list of names, private, and signed."""

from __future__ import annotations

import base64
import json

import pytest
from cryptography.hazmat.primitives import hashes, serialization
from cryptography.hazmat.primitives.asymmetric import ec

from catalog.errors import WrongSignature
from catalog.models import ListedVersion, Package
from catalog.repositories import fetching
from catalog.repositories.errors import RepositoryFault
from tests.catalog.repositories.test_refreshing import at, refresh

pytestmark = pytest.mark.django_db
SIGNS = "https://sigstore.dev/cosign/sign/v1"
SIGNATURE_LAYER = "application/vnd.dev.cosign.simplesigning.v1+json"


def address(registry, path: str) -> str:
    return registry.url.replace("http://", "oci://") + f"/{path}"


def test_charts_under_a_path_get_the_metadata_of_their_newest_version(registry, repository):
    for version in ("1.0.0", "1.1.0", "1.2.0+b1"):
        registry.push("team/web", at(version))
    registry.push("team/deep/other", at("0.1.0", "other"))
    registry.push("elsewhere/third", at("1.0.0", "third"))
    registry.push("team/web", at("1.0.0"), tag="latest")
    row = repository(address(registry, "team"), plain_http=True)
    report = refresh(row)
    assert (report.packages, report.versions, report.refused) == (2, 4, 0)
    web = Package.objects.get(name="web")
    assert (web.newest, web.newest_app_version, web.summary) == ("1.2.0+b1", "2.1", "A web server.")
    assert fetching.fetch(web, "1.2.0+b1").version == "1.2.0+b1"
    assert fetching.fetch(web, "1.0.0").version == "1.0.0"

    refresh(row)
    registry.requests.clear()
    assert refresh(row).added == 0
    assert {request.method for request in registry.requests if "/manifests/" in request.path} == {"HEAD"}
    registry.push("team/web", at("1.0.0", description="Another one."))
    assert refresh(row).changed == 1
    assert ListedVersion.objects.get(name="web", version="1.0.0").digest != web.versions.get(version="1.0.0").digest


def test_a_registry_without_a_listing_needs_explicit_chart_names(registry, repository):
    registry.lists = False
    registry.push("team/web", at("1.0.0"))
    assert refresh(repository(address(registry, "team/web"), "one", plain_http=True)).packages == 1
    row = repository(address(registry, "team"), "unnamed", plain_http=True)
    with pytest.raises(RepositoryFault) as refused:
        refresh(row)
    assert refused.value.code == "repository.charts_unknown"
    row.charts = ["web"]
    row.save()
    assert refresh(row).packages == 1


def test_a_misspelt_chart_is_named(registry, repository):
    registry.push("team/web", at("1.0.0"))
    row = repository(address(registry, "team"), plain_http=True, charts=["web", "wbe"])
    for _ in range(2):
        report = refresh(row)
        assert (report.packages, [row["package"] for row in report.refusals]) == (1, ["wbe"])


def test_a_private_registry_gets_the_password_for_a_token_and_nobody_else_does(registry, charts, repository):
    registry.password = "hush"
    registry.push("team/web", at("1.0.0"))
    facts = {"plain_http": True, "credentials": {"user": "me", "password": "hush"}}
    row = repository(address(registry, "team"), **facts)
    assert refresh(row).packages == 1
    assert fetching.fetch(Package.objects.get(), "1.0.0")
    asked = {
        request.headers.get("authorization", "").split()[0] for request in registry.requests if "token" in request.path
    }
    assert asked == {"Basic"}
    registry.realm = charts.url.replace("127.0.0.1", "localhost") + "/token"
    with pytest.raises(RepositoryFault) as refused:
        refresh(row)
    assert refused.value.code == "repository.auth_host" and "localhost" in refused.value.detail
    assert charts.requests == []


def test_a_blob_in_another_store_is_fetched_without_the_token(registry, charts, repository):
    registry.password = "hush"
    data = at("1.0.0")
    registry.push("team/web", data)
    row = repository(address(registry, "team"), plain_http=True, credentials={"user": "me", "password": "hush"})
    refresh(row)
    charts.publish(data)
    blob = next(digest for digest, kept in registry.blobs.items() if kept == data)
    registry.redirects[f"/v2/team/web/blobs/{blob}"] = f"{charts.url}/web-1.0.0.tgz"
    assert fetching.fetch(Package.objects.get(), "1.0.0")
    assert "authorization" not in charts.requests[-1].headers


def sign(registry, name: str, digest: str, key: ec.EllipticCurvePrivateKey, signed: str = "") -> None:
    payload = json.dumps({"critical": {"image": {"docker-manifest-digest": signed or digest}}}).encode()
    signature = base64.b64encode(key.sign(payload, ec.ECDSA(hashes.SHA256()))).decode()
    layer = registry.blob(payload, SIGNATURE_LAYER, annotations={"dev.cosignproject.cosign/signature": signature})
    registry.put(name, digest.replace(":", "-") + ".sig", registry.blob(b"{}", "application/json"), [layer])


def attach(registry, name: str, digest: str, key: ec.EllipticCurvePrivateKey, kind: str = SIGNS) -> None:
    """Sign as cosign 3 does: attach a bundle and list it under the referrers tag."""
    statement = {"subject": [{"digest": {"sha256": digest.removeprefix("sha256:")}}], "predicateType": kind}
    payload = json.dumps(statement).encode()
    text = b"DSSEv1 28 application/vnd.in-toto+json %d %s" % (len(payload), payload)
    signature = base64.b64encode(key.sign(text, ec.ECDSA(hashes.SHA256()))).decode()
    envelope = {"payload": base64.b64encode(payload).decode(), "payloadType": "application/vnd.in-toto+json"}
    bundle = json.dumps({"dsseEnvelope": {**envelope, "signatures": [{"sig": signature}]}}).encode()
    layer = registry.blob(bundle, "application/vnd.dev.sigstore.bundle.v0.3+json")
    made = registry.put(name, "attached", registry.blob(b"{}", "application/json"), [layer])
    index = registry.blob(json.dumps({"manifests": [{"digest": made}]}).encode())["digest"]
    registry.tags[name][digest.replace(":", "-")] = index


def test_a_chart_needs_a_cosign_signature_where_the_repository_has_a_key(registry, repository):
    key, other = (ec.generate_private_key(ec.SECP256R1()) for _ in range(2))
    form = (serialization.Encoding.PEM, serialization.PublicFormat.SubjectPublicKeyInfo)
    digests = {
        version: registry.push("team/web", at(version))
        for version in ("1.0.0", "1.1.0", "1.2.0", "1.3.0", "1.4.0", "1.5.0")
    }
    sign(registry, "team/web", digests["1.0.0"], key)
    sign(registry, "team/web", digests["1.1.0"], other)
    sign(registry, "team/web", digests["1.2.0"], key, signed=digests["1.0.0"])
    attach(registry, "team/web", digests["1.4.0"], key)
    attach(registry, "team/web", digests["1.5.0"], key, "https://slsa.dev/provenance/v1")
    row = repository(
        address(registry, "team"), plain_http=True, verification_key=key.public_key().public_bytes(*form).decode()
    )
    assert refresh(row).versions == 6
    package = Package.objects.get()
    assert fetching.fetch(package, "1.0.0") and fetching.fetch(package, "1.4.0")
    wrong, missing = "none of its signatures", "has no signature"
    for version, why in {"1.1.0": wrong, "1.2.0": wrong, "1.3.0": missing, "1.5.0": missing}.items():
        with pytest.raises(WrongSignature, match=why):
            fetching.fetch(package, version)
