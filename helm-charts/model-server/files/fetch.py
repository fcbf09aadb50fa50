"""Fetches a model before its server starts: a file over http, or a file or a folder from the bound object store.

URI is the source; SHA256, if set, is the expected digest of the file.
"""

import hashlib
import os
import sys
import time
import urllib.parse
import urllib.request
from pathlib import Path
from xml.etree import ElementTree

from s3 import FAILURES, lasting, opened, signed

TARGET = Path("/mnt/models")
TRIES = 5


class FetchRefused(Exception):
    """An error that retrying cannot fix."""


def again(what, action):
    """Return the action's result, retrying after network failures; raise FetchRefused if retrying does not help."""
    for left in reversed(range(TRIES)):
        try:
            return action()
        except FAILURES as error:
            if lasting(error):
                raise FetchRefused(f"the server returned {error.code} {error.reason}") from None
            if not left:
                raise FetchRefused(f"it failed {TRIES} times, last with: {error}") from None
            print(f"{what}: {error}; retrying", flush=True)
            time.sleep(2 ** (TRIES - left))


def save(request, file):
    """Write the response to a file atomically and return its digest."""

    def once():
        digest = hashlib.sha256()
        part = file.with_name(file.name + ".part")
        file.parent.mkdir(parents=True, exist_ok=True)
        with opened(request()) as answer, part.open("wb") as out:
            expected, size = answer.headers.get("Content-Length"), 0
            while block := answer.read(1 << 20):
                out.write(block)
                digest.update(block)
                size += len(block)
        if expected is not None and size != int(expected):
            raise ConnectionError(f"received {size} of {expected} bytes")
        part.rename(file)
        print(f"{file}: {size} bytes, SHA-256 {digest.hexdigest()}", flush=True)
        return digest.hexdigest()

    return again(file.name, once)


def listing(bucket, prefix):
    """Return the keys below a prefix."""
    query, more = {"list-type": "2", "prefix": prefix}, True
    while more:
        with again(prefix, lambda: opened(signed("GET", bucket, "", query))) as answer:
            page = ElementTree.fromstring(answer.read())
        space = page.tag.partition("}")[0] + "}" if page.tag.startswith("{") else ""
        for item in page.iter(f"{space}Contents"):
            yield item.findtext(f"{space}Key")
        token = page.findtext(f"{space}NextContinuationToken")
        more = page.findtext(f"{space}IsTruncated") == "true" and bool(token)
        query["continuation-token"] = token or ""


def folder(bucket, prefix):
    """Fetch all objects under a prefix, keeping their relative paths."""
    keys = [key for key in listing(bucket, prefix) if not key.endswith("/")]
    if not keys:
        raise FetchRefused("the folder is empty")
    for key in keys:
        file = TARGET / key[len(prefix) :]
        if TARGET not in Path(os.path.normpath(file)).parents:
            raise FetchRefused(f"the key {key!r} points outside the folder")
        save(lambda key=key: signed("GET", bucket, key), file)


def fetch(uri):
    """Fetch the file or folder at the URI."""
    parts = urllib.parse.urlsplit(uri)
    key = parts.path.lstrip("/")
    if parts.scheme == "s3" and key.endswith("/"):
        return folder(parts.netloc, key)
    file = TARGET / key.rpartition("/")[2]
    store = parts.scheme == "s3"
    found = save(lambda: signed("GET", parts.netloc, key) if store else urllib.request.Request(uri), file)
    wanted = os.environ.get("SHA256")
    if wanted and found != wanted:
        file.unlink()
        raise FetchRefused(f"its SHA-256 is {found}, not {wanted}")
    return None


if __name__ == "__main__":
    try:
        fetch(os.environ["URI"])
    except FetchRefused as error:
        sys.exit(f"Cannot fetch {os.environ['URI']}: {error}.")
