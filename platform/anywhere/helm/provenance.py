"""Checks the signature that Helm keeps beside a chart's archive (a `.prov` file), with `helm verify`."""

from __future__ import annotations

import base64
import binascii
import re
from pathlib import Path

from django.conf import settings

from anywhere.helm import private_dirs, process

SECONDS = 20.0
_ARMOR = re.compile(
    r"-----BEGIN PGP PUBLIC KEY BLOCK-----((?:(?!-----BEGIN ).)*?)-----END PGP PUBLIC KEY BLOCK-----", re.S
)
_FILE = re.compile(r"[\w.+-]{1,200}\.tgz\Z")


def keyring_of(text: str) -> bytes:
    """Return armored public keys in the binary form that Helm reads; raise ValueError when there is none."""
    keys = b""
    for block in _ARMOR.findall(text.replace("\r\n", "\n")):
        lines = block.partition("\n\n")[2] or block  # headers such as Version end with an empty line
        body = "".join(line.strip() for line in lines.splitlines() if not line.startswith("="))
        try:
            keys += base64.b64decode(body, validate=True)
        except binascii.Error:
            raise ValueError("A PGP key in it is damaged.") from None
    if not keys:
        raise ValueError("There is no PGP public key in it.")
    return keys


def problem(file_name: str, archive: bytes, provenance: bytes, keys: str) -> str:
    """Return why the archive's signature does not verify against these keys, or "" when it does.

    `file_name` must be the name that was signed: Helm looks for it in the provenance file.
    """
    if not _FILE.match(file_name):
        return f"The file name {file_name[:80]!r} cannot be checked."
    private_dir = private_dirs.make(Path(settings.RUN_DIR))
    try:
        for name, data in ((file_name, archive), (f"{file_name}.prov", provenance), ("keyring.gpg", keyring_of(keys))):
            private_dirs.write_private(private_dir / name, data)
        argv = [
            str(settings.HELM),
            "verify",
            str(private_dir / file_name),
            "--keyring",
            str(private_dir / "keyring.gpg"),
        ]
        ended = process.run(argv, env={"HOME": str(private_dir), "LANG": "C.UTF-8"}, cwd=private_dir, seconds=SECONDS)
    finally:
        private_dirs.remove(private_dir)
    if ended.code == 0:
        return ""
    lines = ended.stderr.decode(errors="replace").strip().replace(f"{private_dir}/", "").splitlines()
    return lines[-1].removeprefix("Error: ")[:300] if lines else "Helm gave no reason."
