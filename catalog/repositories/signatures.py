"""Signatures of charts, checked with the key of their repository: Helm's provenance files, and cosign with a key."""

from __future__ import annotations

import base64
import json
from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from typing import Any

from cryptography.exceptions import InvalidSignature, UnsupportedAlgorithm
from cryptography.hazmat.primitives.asymmetric import ec, ed25519, padding, rsa
from cryptography.hazmat.primitives.hashes import SHA256
from cryptography.hazmat.primitives.serialization import load_pem_public_key

from anywhere.helm import provenance
from catalog.repositories import errors
from catalog.repositories.registry import Artifact, OciRegistry

PGP = "-----BEGIN PGP PUBLIC KEY BLOCK-----"
SIGNATURE = "dev.cosignproject.cosign/signature"
PAYLOAD = "application/vnd.dev.cosign.simplesigning.v1+json"
BUNDLE = "application/vnd.dev.sigstore.bundle.v0.3+json"
SIGNS = "https://sigstore.dev/cosign/sign/v1"
PublicKey = ec.EllipticCurvePublicKey | rsa.RSAPublicKey | ed25519.Ed25519PublicKey


def check_key(text: str) -> None:
    """Raise ValueError, with the reason, unless the key can verify charts."""
    if PGP in text:
        provenance.keyring_of(text)
    else:
        _cosign_key(text)


def is_pgp(text: str) -> bool:
    """Return whether the key is a PGP key for provenance files, rather than a cosign key."""
    return PGP in text


def check_provenance(name: str, file_name: str, archive: bytes, signature: bytes | None, key: str) -> None:
    """Raise WrongSignature unless the archive was signed with the key."""
    if signature is None:
        raise errors.no_signature(name)
    if why := provenance.problem(file_name, archive, signature, key):
        raise errors.wrong_signature(name, why)


def check_cosign(registry: OciRegistry, name: str, artifact: Artifact, key: str) -> None:
    """Raise WrongSignature unless the artifact has a cosign signature made with the key."""
    public, count = _cosign_key(key), 0
    for signed in _signatures(registry, name, artifact.digest):
        count += 1
        if _is_signed(public, signed) and artifact.digest in signed.digests:
            return
    if count:
        raise errors.wrong_signature(name, "none of its signatures matches.")
    raise errors.no_signature(name)


def _cosign_key(text: str) -> PublicKey:
    try:
        key = load_pem_public_key(text.strip().encode())
    except ValueError, UnsupportedAlgorithm:
        raise ValueError("Enter a PGP public key, or the public key of cosign in PEM (cosign.pub).") from None
    if not isinstance(key, PublicKey):
        raise ValueError("This key type cannot sign charts.")
    return key


@dataclass(frozen=True)
class _Signed:
    """A signed payload, its signature, and the digests of the manifests that it covers."""

    text: bytes
    signature: bytes
    digests: list[str]


def _signatures(registry: OciRegistry, name: str, digest: str) -> Iterator[_Signed]:
    """Return all signatures of a manifest: those of cosign 2 under a tag, those of cosign 3 attached as bundles."""
    tagged = registry.artifact(name, digest.replace(":", "-") + ".sig")
    attached = (registry.artifact(name, each) for each in registry.attached(name, digest))
    for found in (tagged, *attached):
        for layer in found.manifest["layers"] if found else []:
            read = {PAYLOAD: _simple, BUNDLE: _bundle}.get(str(layer.get("mediaType")))
            try:
                if read:
                    yield read(layer, registry.blob(name, layer))
            except ValueError, KeyError, TypeError, AttributeError, RecursionError:
                continue  # not a valid signature, despite its media type


def _simple(layer: Mapping[str, Any], payload: bytes) -> _Signed:
    signature = base64.b64decode(layer["annotations"][SIGNATURE], validate=True)
    return _Signed(payload, signature, [json.loads(payload)["critical"]["image"]["docker-manifest-digest"]])


def _bundle(layer: Mapping[str, Any], data: bytes) -> _Signed:
    """Read a Sigstore bundle with an in-toto statement in a DSSE envelope, whose type is signed, too."""
    envelope = json.loads(data)["dsseEnvelope"]
    payload, kind = base64.b64decode(envelope["payload"], validate=True), envelope["payloadType"].encode()
    signature = base64.b64decode(envelope["signatures"][0]["sig"], validate=True)
    statement = json.loads(payload)
    if statement["predicateType"] != SIGNS:
        raise ValueError("It attests something else.")
    text = b"DSSEv1 %d %s %d %s" % (len(kind), kind, len(payload), payload)
    return _Signed(text, signature, [f"sha256:{each['digest']['sha256']}" for each in statement["subject"]])


def _is_signed(key: PublicKey, signed: _Signed) -> bool:
    signature, payload = signed.signature, signed.text
    try:
        if isinstance(key, ec.EllipticCurvePublicKey):
            key.verify(signature, payload, ec.ECDSA(SHA256()))
        elif isinstance(key, rsa.RSAPublicKey):
            key.verify(signature, payload, padding.PKCS1v15(), SHA256())
        else:
            key.verify(signature, payload)
    except InvalidSignature:
        return False
    return True
