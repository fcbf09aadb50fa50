"""How large Helm's record of a release will be; it is kept in a Secret, which Kubernetes limits to 1 MiB."""

from __future__ import annotations

import base64
import gzip
import json
from collections.abc import Mapping, Sequence
from functools import lru_cache
from pathlib import Path
from typing import Any

from anywhere.lib.chart_archive import files_of

LIMIT = 1024 * 1024
_WORST = 1.5  # base64 overhead on incompressible data, plus a margin for the rest of the record


def packed_size(chart: Path, values: Mapping[str, Any], objects: Sequence[Mapping[str, Any]]) -> int:
    """Return about how many bytes the record takes: the chart's own files, the values and the rendered objects.

    Subcharts are not included. A record that is certainly small enough is not compressed; the result is then an upper
    bound.
    """
    texts = [json.dumps(values, ensure_ascii=False).encode(), json.dumps(objects, ensure_ascii=False).encode()]
    whole = _size_of_files(chart, chart.stat().st_mtime_ns) + sum(map(len, texts))
    if whole * _WORST < LIMIT:
        return int(whole * _WORST)
    record = b"\n".join([*(base64.b64encode(file) for file in _files(chart)), *texts])
    return len(gzip.compress(record, 9)) * 4 // 3


def too_large(chart: Path, values: Mapping[str, Any], objects: Sequence[Mapping[str, Any]]) -> str:
    """Return a message if the release is too large for Helm to store, else ""."""
    size = packed_size(chart, values, objects)
    if size <= LIMIT:
        return ""
    return (
        f"Helm keeps the chart's files, the values and the objects of a release in one Secret of at most 1 MiB. "
        f"Compressed, they take {size / LIMIT:.1f} MiB."
    )


@lru_cache(1024)
def _size_of_files(chart: Path, modified: int) -> int:
    return sum(map(len, _files(chart)))


def _files(chart: Path) -> list[bytes]:
    """Return the contents of the files of a packaged chart without those of its subcharts."""
    return [data for path, data in files_of(chart) if not path.startswith("charts/")]
