"""Hostile archives are rejected entirely, before anything else reads them."""

from __future__ import annotations

import gzip
import random
import tarfile

import pytest

from catalog.rules.archive import scan
from catalog.rules.faults import ArchiveRefused
from tests.catalog.archives import CHART, chart, entry, raw_entry, tar

GOOD = entry("web/Chart.yaml", CHART.encode())


def test_a_plain_chart_is_read():
    archive = scan(chart({"README.md": "# Web", "charts/sub.tgz": chart(name="sub")}))
    assert archive.name == "web"
    assert sorted(archive.files) == [
        "Chart.yaml",
        "README.md",
        "charts/sub.tgz",
        "templates/deployment.yaml",
        "values.yaml",
    ]
    assert archive.text("README.md") == "# Web"


@pytest.mark.parametrize(
    ("extra", "code"),
    [
        (entry("web/../../etc/passwd", b"x"), "archive.path"),
        (entry("/etc/passwd", b"x"), "archive.path"),
        (entry("web//x", b"x"), "archive.path"),
        (entry("other/x", b"x"), "archive.path"),
        (entry("x", b"x"), "archive.path"),
        (entry("web\\..\\b", b"x"), "archive.path"),
        (entry("web/a\nb", b"x"), "archive.path"),
        (entry("web/" + "x" * 1100, b"x"), "archive.path"),
        (entry("web/link", type=tarfile.SYMTYPE, linkname="/etc/passwd"), "archive.link"),
        (entry("web/link", type=tarfile.LNKTYPE, linkname="web/Chart.yaml"), "archive.link"),
        (entry("web/pipe", type=tarfile.FIFOTYPE), "archive.link"),
        (entry("web/device", type=tarfile.CHRTYPE), "archive.link"),
        (entry("web/run", b"x", mode=0o4755), "archive.mode"),
        (entry("web/Chart.yaml", b"x"), "archive.duplicate"),
        (entry("web/big", random.Random(1).randbytes(5 * 1024 * 1024 + 1)), "archive.file_too_large"),
        (entry("web/x", b"x", pax_headers={"GNU.sparse.major": "1"}), "archive.header"),
    ],
)
def test_an_entry_that_is_not_a_regular_file_inside_the_chart_is_refused(extra, code):
    with pytest.raises(ArchiveRefused) as refused:
        scan(tar([GOOD, extra]))
    assert refused.value.code == code


@pytest.mark.parametrize(
    ("records", "times", "code"),
    [
        (b"1" * 5000, 1, "archive.header"),
        (b"5008 a=" + b"1" * 5000 + b"\n", 1, "archive.header"),
        (b"2 " * 5000 + b"=\n", 1, "archive.header"),
        (b"6 a=b\n" * 101, 1, "archive.header"),
        (b"6 a=b\n", 900, "archive.broken"),
    ],
    ids=["digits", "a long number", "overlapping records", "many records", "a chain of headers"],
)
def test_pax_headers_that_are_costly_to_read_are_refused(records, times, code):
    with pytest.raises(ArchiveRefused) as refused:
        scan(gzip.compress(raw_entry(tarfile.XHDTYPE, records) * times + gzip.decompress(tar([GOOD]))))
    assert refused.value.code == code


def test_a_global_header_that_renames_files_is_refused():
    header = tarfile.TarInfo.create_pax_global_header({"path": "web/Chart.yaml"})
    with pytest.raises(ArchiveRefused) as refused:
        scan(gzip.compress(header + gzip.decompress(tar([entry("web/other", CHART.encode())]))))
    assert refused.value.code == "archive.header"


def test_bombs_are_refused():
    zeros = bytes(4 * 1024 * 1024)
    cases = {
        "archive.bomb": tar([GOOD, *(entry(f"web/{n}", zeros) for n in range(20))]),
        "archive.too_large": tar([GOOD, *(entry(f"web/{n}", zeros) for n in range(26))]),
        "archive.too_many_files": tar([GOOD, *(entry(f"web/{n}") for n in range(5001))]),
    }
    for code, data in cases.items():
        with pytest.raises(ArchiveRefused) as refused:
            scan(data)
        assert refused.value.code == code


def test_deeply_nested_subcharts_are_refused():
    data = chart(name="web")
    for _ in range(3):
        data = chart({"charts/web.tgz": data})
    with pytest.raises(ArchiveRefused) as refused:
        scan(data)
    assert refused.value.code == "archive.nested"


@pytest.mark.parametrize(
    ("data", "code"),
    [
        (b"", "archive.broken"),
        (b"not gzip", "archive.broken"),
        (chart()[:-20], "archive.broken"),
        (gzip.compress(b"not tar" * 100), "archive.broken"),
        (chart() + b"more", "archive.trailing_data"),
        (chart() + chart(), "archive.trailing_data"),
        (tar([entry("web/values.yaml", b"a: 1")]), "archive.no_chart"),
        (b"x" * (16 * 1024 * 1024 + 1), "archive.too_large"),
    ],
    ids=["empty", "no-gzip", "cut", "no-tar", "trailing", "two-members", "no-chart", "large"],
)
def test_an_invalid_chart_archive_is_refused(data, code):
    with pytest.raises(ArchiveRefused) as refused:
        scan(data)
    assert refused.value.code == code
