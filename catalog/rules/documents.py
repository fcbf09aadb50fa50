"""The YAML files of charts and stacks: read as Helm reads them, refused with the file's name."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

from anywhere.lib import helm_yaml, text_files
from catalog.rules.faults import ArchiveRefused


def load(text: str | bytes, name: str = "The document", warnings: list[str] | None = None) -> Any:
    """Return the data of one YAML document; raise ArchiveRefused with `yaml.unsafe` or `yaml.invalid`.

    With `warnings`, a key that stands twice is added to them and its last value counts, as in Helm.
    """
    return _read(helm_yaml.load, text, name, warnings)


def load_values(text: str | bytes, name: str, warnings: list[str] | None = None) -> dict[str, Any]:
    """Return the values of a file, as `load` does; `chart.values` when it holds no values."""
    found: dict[str, Any] = _read(helm_yaml.load_values, text, name, warnings)
    return found


def _read(reader: Callable[..., Any], text: str | bytes, name: str, warnings: list[str] | None) -> Any:
    found: list[str] | None = None if warnings is None else []
    try:
        data = reader(text_files.decode(text) if isinstance(text, bytes) else text, warnings=found)
    except text_files.NotText as error:
        raise ArchiveRefused("yaml.invalid", f"{name}: {error}") from None
    except helm_yaml.NoValues:
        raise ArchiveRefused("chart.values", f"{name} is not a map of names to values.") from None
    except helm_yaml.BadYaml as error:
        raise ArchiveRefused(error.code, f"{name}: {error}") from None
    if warnings is not None:
        warnings += [f"{name}: {warning}" for warning in found or []]
    return data
