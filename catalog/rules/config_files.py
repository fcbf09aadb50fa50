"""Parser for `name = value` configuration files: .conf, .ini, .properties, .env and similar."""

from __future__ import annotations

import re

_FILE = re.compile(r"(?i)(^|[._-])(conf|config|cnf|cfg|ini|properties|env|toml)$")
_SECTION = re.compile(r"\[+([^\[\]]+)\]+\s*([#;].*)?\Z")
_ENTRY = re.compile(r"(?:export\s+)?([A-Za-z_][\w.-]*)\s*=\s*(.*)\Z|([A-Za-z_][\w.-]*):(?!//)\s*(\S.*)\Z")
_QUOTED = re.compile(r"""(["'])((?:\\.|(?!\1)[^\\])*)\1\s*([#;].*)?\Z""")
_PLACEHOLDER = re.compile(r"\$[{(]|\A\$\w+\Z|\{\{|%\(|\A<.*>\Z|\A@")  # a placeholder that is substituted later
MAX_CHARACTERS = 256 * 1024


def is_config_file(name: str) -> bool:
    """Return whether files of this name are written in lines of `name = value`."""
    return bool(_FILE.search(name))


def entries(text: str) -> dict[str, str]:
    """Return the non-empty entries, prefixed with their section as in `security.admin_user`; the last duplicate wins.

    Placeholders such as ${PASSWORD} are omitted.
    """
    found: dict[str, str] = {}
    section = ""
    for line in map(str.strip, text[:MAX_CHARACTERS].splitlines()):
        if heading := _SECTION.match(line):
            section = f"{heading[1].strip()}."
        elif entry := _ENTRY.match(line):
            name, value = (entry[1], entry[2]) if entry[1] else (entry[3], entry[4])
            found[section + name] = _plain(value)
    return {name: value for name, value in found.items() if value and not _PLACEHOLDER.search(value)}


def _plain(value: str) -> str:
    """Strip the quotes and any trailing comment from a value."""
    if quoted := _QUOTED.match(value):
        return re.sub(r"\\(.)", r"\1", quoted[2])
    return re.split(r"\s[#;]", value, maxsplit=1)[0].strip()
