"""Fetches jars from a Maven repository and keeps only those with the right digest.

fetch.py LIST REPOSITORY FOLDER FOR…   LIST has lines "for SHA-256 path"; those for one of FOR are fetched into FOLDER
"""

import hashlib
import sys
import time
import urllib.error
import urllib.request
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

TRIES, SECONDS = 4, 60


def wanted(text, purposes):
    """Return path and digest of every jar for these purposes, each once."""
    lines = [line.split() for line in text.splitlines() if line.strip() and not line.startswith("#")]
    return {path: digest for purpose, digest, path in lines if purpose in purposes}


def save(answer, target):
    """Write a download to a file piece by piece, since a jar may not fit into memory, and return its digest."""
    digest = hashlib.sha256()
    with target.open("wb") as file:
        while piece := answer.read(1 << 20):
            digest.update(piece)
            file.write(piece)
    if answer.length:
        raise ConnectionError("the download broke off")
    return digest.hexdigest()


def fetch(repository, path, digest, folder):
    """Fetch one jar; raises OSError when the download fails, ValueError when the digest does not match."""
    target = folder / path.rsplit("/", 1)[1]
    for left in reversed(range(TRIES)):
        try:
            with urllib.request.urlopen(f"{repository.rstrip('/')}/{path}", timeout=SECONDS) as answer:
                found = save(answer, target)
            break
        except urllib.error.HTTPError as error:
            if error.code < 500 or not left:
                raise
        except OSError:
            if not left:
                raise
        time.sleep(2)
    if found != digest:
        target.unlink()
        raise ValueError(f"{path} is not the file that was tested: its SHA-256 does not match")
    target.chmod(0o644)


def main(listing, repository, folder, *purposes):
    """Fetch all jars; return 0 on success, or print the error and return 1."""
    jars = wanted(Path(listing).read_text(), purposes)
    with ThreadPoolExecutor(8) as pool:
        started = {path: pool.submit(fetch, repository, path, digest, Path(folder)) for path, digest in jars.items()}
    for path, result in started.items():
        error = result.exception()
        if error:
            print(f"cannot fetch {path} from {repository}: {error}", file=sys.stderr)
            print(
                "Name a repository that pods can reach (connectors.repository), or use an image that has the connectors"
                " (connectors.source: image).",
                file=sys.stderr,
            )
            return 1
    print(f"{len(jars)} jars fetched from {repository}")
    return 0


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
