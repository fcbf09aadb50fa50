"""Reads git's pack files and trees within limits: https://git-scm.com/docs/gitformat-pack.

Libraries for git unpack whatever a stranger's server sends; here each size is checked first.
"""

from __future__ import annotations

import hashlib
import zlib
from collections.abc import Iterator, Mapping

from services.builds.rules.planning.tree import MOST_PATHS, PATH_CHARACTERS, NotRead

UNPACKED_BYTES = 64 << 20
_KINDS = {1: b"commit", 2: b"tree", 3: b"blob", 4: b"tag"}
_BY_OFFSET, _BY_NAME = 6, 7
_TOO_LARGE = "The repository is too large."


def pack_in(response: bytes) -> bytes:
    """Return the pack in the response to a fetch: the packets of side band 1."""
    parts, at = [], 0
    try:
        while at < len(response):
            size = max(int(response[at : at + 4], 16), 4)
            if size > 4 and response[at + 4] == 1:
                parts.append(response[at + 5 : at + size])
            at += size
    except ValueError, IndexError:
        raise NotRead("The git host's answer cannot be read.") from None
    return b"".join(parts)


def objects(pack: bytes) -> dict[str, bytes]:
    """Return the content of each object by its name."""
    try:
        return dict(_PackReader(pack).objects())
    except IndexError, KeyError, ValueError, zlib.error:
        raise NotRead("The git host's answer cannot be read.") from None


def files(found: Mapping[str, bytes], commit: str) -> dict[str, str]:
    """Return the name of each file's content by its path; "" for a link or a submodule."""
    listed: dict[str, str] = {}
    try:
        folders, count, characters = [("", found[commit][5:45].decode())], 0, 0
        while folders:
            (folder, name), at = folders.pop(), 0
            tree = found[name]
            while at < len(tree):
                end = tree.index(0, at)
                mode, _, entry = tree[at:end].decode(errors="replace").partition(" ")
                name, at, count = tree[end + 1 : end + 21].hex(), end + 21, count + 1
                characters += len(folder) + len(entry)
                if count > MOST_PATHS or characters > PATH_CHARACTERS:
                    raise NotRead(_TOO_LARGE)
                if mode == "40000":
                    folders.append((f"{folder}{entry}/", name))
                else:
                    listed[folder + entry] = name if mode.startswith("100") else ""
    except KeyError, ValueError:
        raise NotRead("The git host's answer is incomplete.") from None
    return listed


class _PackReader:
    def __init__(self, data: bytes) -> None:
        self.data, self.at, self.left = data, 0, UNPACKED_BYTES

    def objects(self) -> Iterator[tuple[str, bytes]]:
        if self._take(8) != b"PACK\0\0\0\2":
            raise ValueError
        if (count := int.from_bytes(self._take(4))) > MOST_PATHS:
            raise NotRead(_TOO_LARGE)
        known: dict[int | str, tuple[bytes, bytes]] = {}
        for _ in range(count):
            start, first = self.at, self._take(1)[0]
            code, size = first >> 4 & 7, first & 15 | (self._size() << 4 if first & 128 else 0)
            if code in (_BY_OFFSET, _BY_NAME):
                kind, base = known[start - self._offset() if code == _BY_OFFSET else self._take(20).hex()]
                content = self._patched(base, self._inflated(size))
            else:
                kind, content = _KINDS[code], self._inflated(size)
            name = hashlib.sha1(b"%s %d\0%s" % (kind, len(content), content), usedforsecurity=False).hexdigest()
            known[start] = known[name] = kind, content
            yield name, content

    def _take(self, count: int) -> bytes:
        self.at += count
        return self.data[self.at - count : self.at]

    def _spend(self, size: int) -> int:
        self.left -= size
        if self.left < 0:
            raise NotRead(_TOO_LARGE)
        return size

    def _size(self) -> int:
        size = 0
        for shift in range(0, 63, 7):
            size |= ((byte := self._take(1)[0]) & 127) << shift
            if byte < 128:
                return size
        raise ValueError

    def _offset(self) -> int:
        offset = -1
        for _ in range(9):
            offset = (offset + 1) << 7 | (byte := self._take(1)[0]) & 127
            if byte < 128:
                return offset
        raise ValueError

    def _inflated(self, size: int) -> bytes:
        unpacker, content = zlib.decompressobj(), bytearray()
        self._spend(size)
        while not unpacker.eof:
            part = self.data[self.at : self.at + 4096]
            content += unpacker.decompress(part, size + 1 - len(content))
            if not part or len(content) > size:
                raise ValueError
            self.at += len(part) - len(unpacker.unused_data)
        return bytes(content)

    def _patched(self, base: bytes, delta: bytes) -> bytes:
        reader, content = _PackReader(delta), bytearray()
        reader._size()
        size = self._spend(reader._size())
        while reader.at < len(delta):
            if (command := reader._take(1)[0]) < 128:
                part = reader._take(command)
            else:
                fields = bytes(reader._take(1)[0] if command >> bit & 1 else 0 for bit in range(7))
                start = int.from_bytes(fields[:4], "little")
                part = base[start : start + (int.from_bytes(fields[4:], "little") or 0x10000)]
            self._spend(64)  # an instruction takes time, too
            content += part
            if len(content) > size:
                raise ValueError
        return bytes(content)
