"""Load the YAML files of charts and stacks as Helm does; errors include the file name."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

from anywhere.lib import helm_yaml, text_files
from catalog.rules.faults import ArchiveRefused


def load(text: str | bytes, name: str = "The document", warnings: list[str] | None = None) -> Any:
    """Return the data of one YAML document; raise ArchiveRefused with `yaml.unsafe` or `yaml.invalid`.

    With `warnings`, a duplicate key is reported there and its last value wins, as in Helm.
    """
    return _read(helm_yaml.load, text, name, warnings)


def load_values(text: str | bytes, name: str, warnings: list[str] | None = None) -> dict[str, Any]:
    """Load a values file as `load` does; the error code is `chart.values` if it is not a map."""
    found: dict[str, Any] = _read(helm_yaml.load_values, text, name, warnings)
    return found


def load_metadata(text: bytes, warnings: list[str]) -> Any:
    """Load a Chart.yaml as `load` does, with the types that Helm gives its fields."""
    return _read(helm_yaml.load_metadata, text, "Chart.yaml", warnings)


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
