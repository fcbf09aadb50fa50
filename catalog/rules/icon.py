"""A package's icon: its own SVG if that has no active content, a fetched image, or a placeholder."""

from __future__ import annotations

import base64
import re
import struct

MAX_BYTES = 64 * 1024
MAX_IMAGE = 256 * 1024
MAX_SIDE = 4096  # pixels; a small file can decode to gigabytes
PLACEHOLDER = (
    '<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 64 64" role="img" aria-label="A package">'
    '<rect width="64" height="64" rx="14" fill="#5b6b7a"/><path fill="none" stroke="#fff" stroke-width="3.5" '
    'stroke-linejoin="round" d="m32 13 17 9v20l-17 9-17-9V22zM15 22l17 9 17-9M32 31v20"/></svg>'
)
_JPEG_FRAMES = (0xC0, 0xC1, 0xC2)
_ACTIVE = re.compile(
    r"<\s*(script|foreignobject|iframe|object|embed|image|audio|video|handler|set|animate)\b"
    r"|\bon[a-z]+\s*=|javascript:|<!ENTITY|<!DOCTYPE|<\?xml-stylesheet|@import|url\(\s*['\"]?(?!#)|href\s*=\s*['\"]?(?!['\"]?#)",
    re.IGNORECASE,
)


def safe(svg: str) -> str:
    """Return the SVG, or "" if it is too large, is not an SVG, or could run scripts or load resources."""
    text = svg.strip()
    if not text or len(text.encode()) > MAX_BYTES or "<svg" not in text[:1000] or _ACTIVE.search(text):
        return ""
    return text


def framed(image: bytes) -> str:
    """Return an SVG that shows a PNG, JPEG, GIF or SVG on white; "" for anything else, or if it is too large.

    Browsers run no script in an SVG that is embedded as an image, and load nothing for it.
    """
    kind, sides = _kind_and_sides(image)
    if not kind or len(image) > MAX_IMAGE or max(sides) > MAX_SIDE:
        return ""
    return (
        '<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 48 48" role="img">'
        '<rect width="48" height="48" rx="10" fill="#fff"/><image x="4" y="4" width="40" height="40" '
        f'href="data:image/{kind};base64,{base64.b64encode(image).decode()}"/></svg>'
    )


def _kind_and_sides(image: bytes) -> tuple[str, tuple[int, ...]]:
    """Return the media subtype by the content, as servers often get it wrong, and the size in pixels."""
    try:
        if image.startswith(b"\x89PNG\r\n\x1a\n\0\0\0\rIHDR"):
            return "png", struct.unpack_from(">II", image, 16)
        if image.startswith((b"GIF87a", b"GIF89a")):
            return "gif", struct.unpack_from("<HH", image, 6)
        if image.startswith(b"\xff\xd8\xff"):
            at = 2
            while (segment := struct.unpack_from(">xBHxHH", image, at))[0] not in _JPEG_FRAMES:
                at += 2 + segment[1]
            return "jpeg", segment[2:]
    except struct.error:
        return "", (0,)
    start = image[:4096].lower()
    is_svg = b"<svg" in start and b"html" not in start.partition(b"<svg")[0] and b"http://www.w3.org/2000/svg" in start
    return "svg+xml" if is_svg else "", (0,)
