"""Back up the home folder to the bound object store: `store` adds a backup, `list` lists them, `restore` unpacks one.

A backup is a .tar.gz file that is streamed as a multipart upload.
"""

import contextlib
import errno
import fcntl
import http.client
import io
import json
import os
import re
import shutil
import signal
import subprocess
import sys
import tarfile
import time
import urllib.error
import zlib
from collections.abc import Iterator
from datetime import UTC, datetime, timedelta
from pathlib import Path
from xml.etree import ElementTree

from s3 import FAILURES, known, lasting, opened, signed

SETTINGS = json.loads(Path("/etc/anywhere/settings.json").read_text())["backup"]
HOME = Path(os.environ["HOME"])
PART = 16 << 20  # bytes; S3 takes parts of 5 MiB and more, 10 000 of them at most, so they grow with the backup
TRIES = 5
NAME = "%Y-%m-%dT%H-%M-%S-%fZ.tar.gz"
STAMP = r"\d{4}-\d\d-\d\dT\d\d-\d\d-\d\d-\d{6}Z"
LEFT_OUT = re.compile(rf"\.cache|\.local/share/Trash|\.archive\.part|lost\+found|restored-{STAMP}(\.part)?")
ABANDONED = timedelta(days=1)


class BackupRefused(Exception):
    """An error that retrying cannot fix."""


def ask(verb: str, key: str = "", query: dict[str, str] | None = None, body: bytes = b"") -> tuple[dict, bytes]:
    """Return the response's headers and body, retrying after failures; raise BackupRefused if all attempts fail."""
    for left in reversed(range(TRIES)):
        try:
            with opened(signed(verb, known("bucket"), key, query, body)) as answer:
                return dict(answer.headers), answer.read()
        except urllib.error.HTTPError as error:
            if not left or lasting(error):
                raise BackupRefused(f"the object store returned {error.code} {reason(error)}") from None
        except FAILURES as error:
            if not left:
                raise BackupRefused(f"the object store does not respond: {error}") from None
        time.sleep(2 ** (TRIES - left))
    raise AssertionError


def reason(error: urllib.error.HTTPError) -> str:
    """Return the store's error code, such as RequestTimeTooSkewed, or else the HTTP reason."""
    with contextlib.suppress(*FAILURES):
        found = re.search(rb"<Code>(\w+)</Code>", error.read())
        if found:
            return found[1].decode()
    return error.reason


def tree(body: bytes) -> list[tuple[str, str]]:
    """Return name and text of every element of an XML response. Raises BackupRefused for any other response."""
    try:
        return [(item.tag.rpartition("}")[2], item.text or "") for item in ElementTree.fromstring(body).iter()]
    except ElementTree.ParseError:
        raise BackupRefused("the endpoint is not an object store: its response is not XML") from None


def copies(folder: str) -> list[str]:
    """Return the keys of the backups in a folder, oldest first. Other files are ignored."""
    found, query = [], {"list-type": "2", "prefix": f"{folder}/"}
    while True:
        page = tree(ask("GET", "", query)[1])
        found += [text for name, text in page if name == "Key"]
        token = next((text for name, text in page if name == "NextContinuationToken" and text), "")
        if not token:
            return sorted(key for key in found if is_copy(folder, key))
        query["continuation-token"] = token


def is_copy(folder: str, key: str) -> bool:
    """Return whether a key is that of a backup directly in this folder."""
    return bool(re.fullmatch(rf"{re.escape(folder)}/{STAMP}\.tar\.gz", key))


class MultipartUpload(io.RawIOBase):
    """An upload to the object store; the object appears only when it is complete."""

    def __init__(self, key: str) -> None:
        self.key, self.upload, self.buffer, self.tags, self.size, self.over = key, "", bytearray(), [], 0, False

    def writable(self) -> bool:
        return True

    def write(self, data) -> int:
        if not self.over:
            self.buffer += data
            self.size += len(data)
            while len(self.buffer) >= (part := PART * (1 + len(self.tags) // 1000)):
                self.send(part)
        return len(data)

    def send(self, size: int) -> None:
        """Upload the next part. After a failure, further data is discarded."""
        self.over = True
        if not self.upload:
            self.upload = dict(tree(ask("POST", self.key, {"uploads": ""})[1])).get("UploadId", "")
            if not self.upload:
                raise BackupRefused("the object store did not start a multipart upload")
        query = {"partNumber": str(len(self.tags) + 1), "uploadId": self.upload}
        headers, _ = ask("PUT", self.key, query, bytes(self.buffer[:size]))
        self.over = False
        self.tags.append(next(value for name, value in headers.items() if name.lower() == "etag"))
        del self.buffer[:size]

    def finish(self) -> None:
        """Upload the remaining data and complete the upload."""
        if not self.upload:
            ask("PUT", self.key, body=bytes(self.buffer))
            return
        if self.buffer:
            self.send(len(self.buffer))
        parts = "".join(
            f"<Part><PartNumber>{number}</PartNumber><ETag>{tag}</ETag></Part>"
            for number, tag in enumerate(self.tags, 1)
        )
        whole = f"<CompleteMultipartUpload>{parts}</CompleteMultipartUpload>".encode()
        try:
            elements = dict(tree(ask("POST", self.key, {"uploadId": self.upload}, whole)[1]))
            if "ETag" not in elements:
                raise BackupRefused(
                    f"the object store did not complete the multipart upload: {elements.get('Code', '')}"
                )
        except BackupRefused as error:
            # An earlier attempt may have succeeded and its response been lost.
            try:
                ask("HEAD", self.key)
            except BackupRefused:
                raise error from None

    def forget(self) -> None:
        """Abort the upload and delete its parts; further writes are discarded."""
        self.over = True
        if self.upload:
            with contextlib.suppress(BackupRefused):
                ask("DELETE", self.key, {"uploadId": self.upload})


class GzipWriter:
    """Compresses into an upload. After a failed write, gzip.GzipFile would print a traceback when the program ends."""

    def __init__(self, upload: MultipartUpload) -> None:
        self.upload, self.compressor = upload, zlib.compressobj(3, wbits=31)  # 31: with gzip's header and checksum

    def write(self, data: bytes) -> None:
        self.upload.write(self.compressor.compress(data))

    def close(self) -> None:
        self.upload.write(self.compressor.flush())


class FixedSizeReader:
    """A reader that returns a fixed number of bytes, even if the file changes while it is read."""

    def __init__(self, file: io.BufferedReader, size: int) -> None:
        self.file, self.left = file, size

    def read(self, size: int) -> bytes:
        data = self.file.read(min(size, self.left))
        data += bytes(min(size, self.left) - len(data))
        self.left -= len(data)
        return data


def store() -> None:
    """Add a backup, then delete the oldest beyond the retention count."""
    folder = SETTINGS["folder"]
    tidy(folder)
    upload, number = MultipartUpload(f"{folder}/{datetime.now(UTC):{NAME}}"), 0
    try:
        with contextlib.closing(GzipWriter(upload)) as packed, tarfile.open(fileobj=packed, mode="w|") as archive:
            for file in walked(HOME):
                number += add(archive, file)
        upload.finish()
    except BaseException:
        upload.forget()
        raise
    print(f"{upload.key}: {number} files, {upload.size} bytes")
    for old in copies(folder)[: -SETTINGS["keep"]]:
        if old < upload.key:
            ask("DELETE", old)
            print(f"{old}: deleted, keeping the newest {SETTINGS['keep']}")


def tidy(folder: str) -> None:
    """Abort unfinished multipart uploads, if the store can list them."""
    abandoned = f"{folder}/{datetime.now(UTC) - ABANDONED:{NAME}}"
    with contextlib.suppress(BackupRefused):
        key = ""
        for name, text in tree(ask("GET", "", {"uploads": "", "prefix": f"{folder}/"})[1]):
            if name == "Key":
                key = text
            elif name == "UploadId" and is_copy(folder, key) and key < abandoned:
                ask("DELETE", key, {"uploadId": text})


def walked(folder: Path) -> Iterator[Path]:
    """Yield the paths below a folder, each folder before its content, except the excluded ones."""
    folders = [folder]
    while folders:
        folder = folders.pop()
        try:
            entries = sorted(os.scandir(folder), key=lambda entry: entry.name)
        except OSError as error:
            left_out(folder, error.strerror)
            continue
        for entry in entries:
            file = Path(entry.path)
            if LEFT_OUT.fullmatch(str(file.relative_to(HOME))):
                left_out(file, "it is excluded from backups")
                continue
            yield file
            if entry.is_dir(follow_symlinks=False):
                folders.append(file)


def left_out(file: Path, why: str | None) -> None:
    """Report a path that is not backed up."""
    print(f"{file.relative_to(HOME)}: skipped, {why}")


def add(archive: tarfile.TarFile, file: Path) -> int:
    """Add a file, folder or link; return 0 if it is gone, cannot be opened, or is none of these."""
    with contextlib.ExitStack() as stack:
        try:
            member = archive.gettarinfo(file, arcname=str(file.relative_to(HOME)))
            archive.inodes.clear()  # a hard link is stored as a separate file
            if member is None or not (member.isreg() or member.isdir() or member.issym()):
                left_out(file, "it is not a regular file")
                return 0
            content = stack.enter_context(file.open("rb")) if member.isreg() else None
        except (FileNotFoundError, PermissionError, NotADirectoryError) as error:
            left_out(file, error.strerror)
            return 0
        # The archive now expects this file: any error fails the backup.
        archive.addfile(member, FixedSizeReader(content, member.size) if content else None)
    archive.members.clear()  # they would fill the memory
    return 1


class Download(io.RawIOBase):
    """A download that counts its bytes, because a broken connection looks like the end of the file."""

    def __init__(self, answer: http.client.HTTPResponse) -> None:
        self.answer, self.left = answer, int(answer.headers.get("Content-Length") or 0)

    def readable(self) -> bool:
        return True

    def read(self, size: int = -1) -> bytes:
        data = self.answer.read(size)
        self.left -= len(data)
        if not data and self.left > 0:
            raise BackupRefused(f"the connection to the object store broke, with {self.left} bytes remaining")
        return data


def restore(which: str = "") -> None:
    """Unpack the latest or the named backup into a new folder; existing files are left unchanged."""
    alone = os.open(HOME, os.O_RDONLY)
    try:
        fcntl.flock(alone, fcntl.LOCK_EX | fcntl.LOCK_NB)
    except BlockingIOError:
        raise BackupRefused("another restore is in progress: wait until it finishes") from None
    found = [key for key in copies(SETTINGS["from"]) if key.rpartition("/")[2].startswith(which)]
    if not found:
        raise BackupRefused(f"there is no backup {which or 'yet'} in the folder {SETTINGS['from']} of the bucket")
    name = found[-1].rpartition("/")[2].removesuffix(".tar.gz")
    target, part = HOME / f"restored-{name}", HOME / f"restored-{name}.part"
    if target.exists():
        raise BackupRefused(f"{target} already exists: delete it or take the files from it")
    for old in HOME.glob("restored-*.part"):
        if LEFT_OUT.fullmatch(old.name):
            shutil.rmtree(old)
    try:
        with opened(signed("GET", known("bucket"), found[-1])) as answer:
            download, free = Download(answer), shutil.disk_usage(HOME).free
            if download.left > free:
                raise BackupRefused(
                    f"the backup has {download.left} bytes and {free} are free in the home folder: free up space"
                )
            part.mkdir()
            unpack(download, part)
        subprocess.run(["sync", "-f", part], check=True)
        part.rename(target)
    except urllib.error.HTTPError as error:
        raise BackupRefused(f"the object store returned {error.code} {reason(error)}") from None
    finally:
        shutil.rmtree(part, ignore_errors=True)
    print(f"{found[-1]} was restored to {target}: move the files you need into place")


def unpack(download: Download, part: Path) -> None:
    """Unpack an archive to its end. Links come last, so that no file can be written through one."""
    links = []
    with tarfile.open(fileobj=download, mode="r|gz") as archive:
        while (member := archive.next()) is not None:
            archive.members.clear()
            if member.issym():
                links.append((member.name, member.linkname))
                continue
            try:
                archive.extract(member, part, filter="data")
            except tarfile.FilterError as error:
                print(f"{member.name}: skipped, {error}")
            except (OSError, RecursionError) as error:
                if isinstance(error, OSError) and error.errno != errno.ENAMETOOLONG:
                    raise
                print(f"{member.name}: skipped, its path is too long")
        while download.read(1 << 20):
            pass
    inside = part.resolve()
    for name, target in links:
        place = Path(os.path.normpath(part / name))
        # An earlier link may redirect the parent of this one.
        if not place.parent.resolve().is_relative_to(inside):
            print(f"{name}: skipped, it is outside the restored folder")
            continue
        try:
            place.parent.mkdir(parents=True, exist_ok=True)
            place.symlink_to(target)
        except OSError as error:
            print(f"{name}: skipped, {error.strerror}")


def main(verb: str = "", *more: str) -> None:
    """Run the requested command."""
    if not known("endpoint"):
        raise BackupRefused("no object store is bound: set bindings.objectStore")
    if verb == "store":
        store()
    elif verb == "restore":
        restore(*more[:1])
    else:
        print("\n".join(copies(SETTINGS["from"])) or "there is no backup yet")


signal.signal(signal.SIGTERM, lambda *_: sys.exit("stopped"))
try:
    main(*sys.argv[1:])
except (BackupRefused, *FAILURES, tarfile.TarError, EOFError) as error:
    sys.exit(f"cannot {' '.join(sys.argv[1:2]) or 'list'}: {error}")
