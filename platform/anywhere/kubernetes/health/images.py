"""Why an image cannot be pulled, derived from the kubelet's message."""

from __future__ import annotations

import re

_BACK_OFF = re.compile(r'^Back-off pulling image "[^"]*":?\s*')
_NOT_FOUND = re.compile(r"not found|manifest unknown|NotFound|does not exist|no such manifest|name unknown", re.I)
_DENIED = re.compile(r"\b40[13]\b|unauthorized|denied|forbidden|authoriz|no basic auth", re.I)
_UNREACHABLE = re.compile(
    r"no such host|timeout|timed out|connection refused|i/o|dial tcp|TLS|x509|EOF|reset by peer", re.I
)
_RATE_LIMITED = re.compile(r"too ?many ?requests|pull rate limit|(status|status code|http):? 429\b", re.I)

WHY = {
    "image.not_found": "The registry has no image of this name and tag. Check both: one may be misspelt.",
    "image.invalid_name": "Check the registry, the name and the tag that were given.",
    "image.pull_denied": "Add a pull secret for this registry to the cluster, or choose a public image.",
    "image.registry_unreachable": "The nodes get no answer from it. Check that they may reach it, or choose another.",
    "image.rate_limited": (
        "The nodes retry automatically, but the limit can last hours. Add a pull secret for this registry, which"
        " raises it, or pull from a mirror."
    ),
    "image.never_pulled": "Let the nodes pull images, or put this one on them.",
}


def read(image: str, reason: str, message: str) -> tuple[str, str, bool]:
    """Return (code, title, certain) for a container that waits for its image."""
    text = _BACK_OFF.sub("", message)
    if reason == "InvalidImageName":
        return "image.invalid_name", f"{image} is not a valid image name", True
    if reason == "ErrImageNeverPull":
        return "image.never_pulled", f"Image {image} is not on the node, and pulling it is forbidden", True
    if _RATE_LIMITED.search(text):
        return "image.rate_limited", f"The registry of image {image} limits the rate of pulls (429)", False
    missing, denied = bool(_NOT_FOUND.search(text)), bool(_DENIED.search(text))
    if missing and denied:
        return "image.not_found", f"Image {image} was not found, or its registry requires a login", True
    if missing:
        return "image.not_found", f"Image {image} was not found", True
    if denied and not _UNREACHABLE.search(text):
        return "image.pull_denied", f"The registry requires a login for the image {image}", True
    backing_off = reason == "ImagePullBackOff"
    if _UNREACHABLE.search(text):
        return "image.registry_unreachable", f"The registry of image {image} cannot be reached from the cluster", False
    return "image.pull_failed", f"Image {image} cannot be pulled", backing_off and bool(text)
