"""Decoding of user-supplied text files: UTF-8, and the Unicode encodings that Windows writes."""

from __future__ import annotations

import codecs

_MARKS = (
    (codecs.BOM_UTF8, "utf-8"),
    (codecs.BOM_UTF32_LE, "utf-32-le"),  # begins like UTF-16, so it is looked for first
    (codecs.BOM_UTF32_BE, "utf-32-be"),
    (codecs.BOM_UTF16_LE, "utf-16-le"),
    (codecs.BOM_UTF16_BE, "utf-16-be"),
)


class NotText(ValueError):
    """The bytes are not text in a known encoding; the message says where, and what to do."""


def decode(data: bytes) -> str:
    """Return the text of a file without its byte order mark. Line endings stay.

    Accepts UTF-8, and UTF-16 and UTF-32 with a byte order mark or with every second byte zero. Raise NotText for
    anything else: a code page such as Windows-1252 cannot be distinguished from another one.
    """
    mark, encoding = next(((mark, name) for mark, name in _MARKS if data.startswith(mark)), (b"", _unmarked(data)))
    content = data[len(mark) :]
    try:
        return content.decode(encoding)
    except UnicodeDecodeError as error:
        if encoding != "utf-8":
            raise NotText(f"It begins like {encoding[:6].upper()}, but is not. Save it as UTF-8.") from None
        line = content.count(b"\n", 0, error.start) + 1
        byte = content[error.start]
        raise NotText(
            f"Line {line} is not UTF-8 (byte 0x{byte:02X}). Save the file as UTF-8; "
            "Windows programs often write their own code page, called ANSI."
        ) from None


def with_line_feeds(text: str) -> str:
    """Return a text with LF in place of the line ends of Windows and of old Macs."""
    return text.replace("\r\n", "\n").replace("\r", "\n")


def _unmarked(data: bytes) -> str:
    """Guess the encoding of text without a byte order mark: ASCII in UTF-16 has a zero in each pair of bytes."""
    start = data[:64]
    if len(start) >= 4 and len(data) % 2 == 0:
        if not any(start[1::2]) and all(start[::2]):
            return "utf-16-le"
        if not any(start[::2]) and all(start[1::2]):
            return "utf-16-be"
    return "utf-8"
