"""Checks how the text files of a package were saved. Helm passes their bytes on as they are. Pure."""

from __future__ import annotations

import re
from collections.abc import Mapping

from anywhere.lib import text_files
from catalog.rules.faults import ArchiveRefused

_READ_BY_HELM = re.compile(r"values\.yaml|values\.schema\.json|templates/[^.]+\.(ya?ml|tpl|txt)|files/verbs\.(sh|py)")
_TEXT = re.compile(r"README\.md|CHANGELOG\.md|icon\.svg|templates/NOTES\.txt|files/.+\.(sh|py)")


def check(files: Mapping[str, bytes]) -> list[str]:
    """Return warnings about text that would be garbled; raise ArchiveRefused for a file that cannot work."""
    warnings = []
    for path, data in sorted(files.items()):
        if _READ_BY_HELM.fullmatch(path) and b"\0" in data:
            raise ArchiveRefused("package.invalid", f"{path}: It is UTF-16, or has a NUL character. Save it as UTF-8.")
        if not _TEXT.fullmatch(path):
            continue
        if path.endswith(".sh") and b"\r" in data:
            problem = f"{path}: It has Windows line ends (CR), which a shell cannot run. Save it with LF line ends."
            if path == "files/verbs.sh":
                raise ArchiveRefused("package.invalid", problem)
            warnings.append(problem)
        try:
            text_files.decode(data)
        except text_files.NotText as error:
            warnings.append(f"{path}: {error}")
    return warnings
