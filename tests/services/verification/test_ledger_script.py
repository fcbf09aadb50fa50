"""ledger.sh with real shells and writers that end, fail, hang and print other things."""

from __future__ import annotations

import os
import shutil
import subprocess

import pytest

from catalog.rules.conformance import CHECKS
from services.verification.rules import ledger
from tests.support.waiting import PATIENCE, wait_for

pytestmark = [pytest.mark.ci, pytest.mark.skipif(not shutil.which("setsid"), reason="It needs Linux.")]


@pytest.mark.parametrize(
    ("write", "first"),
    [
        ('echo "$FIRST"', [1000, 1100, 1200]),
        ('echo connected; echo 7; echo "$FIRST"; echo $((FIRST + 1)); printf 99999; exit 1', [1000, 1001, 1101]),
        ('[ "$FIRST" -gt 1000 ] || exit 1; echo "$FIRST"', [1100, 1200, 1300]),
        ('echo "$FIRST"; sleep 600 | cat', [1000, 1100, 1200]),
    ],
)
def test_only_acknowledged_numbers_are_recorded_and_a_writer_restarts_with_an_unused_one(tmp_path, write, first):
    env = {"PATH": os.environ["PATH"], "HOME": str(tmp_path), "WRITE": write, "FIRST": "1000", "SILENCE": "2"}

    def ask(verb):
        return subprocess.run(
            ledger.command(verb), env=env, capture_output=True, text=True, check=True, timeout=PATIENCE
        ).stdout

    with subprocess.Popen(ledger.command("write"), env=env) as pod:
        try:
            wait_for(lambda: int(ask("count")) >= 3, "three writes", 60)
        finally:
            record = ledger.record_of(ask("stop"))
            pod.kill()
    assert [number for _, number in record][:3] == first


def test_the_figures_count_what_this_and_earlier_checks_have_lost():
    record = ledger.record_of("1.00 10\n1.50 11\n8.75 111\n")
    earlier = ledger.of_ranges(ledger.as_ranges([1, 2, 3, 5]))
    stored = ledger.numbers_of("number\n 1\n3\r\n5\n10\n12\n111\n(2 rows)\n")
    assert ledger.figures(record, earlier, stored) == {"acknowledged": 3, "lost": 2, "pause_seconds": 7.2}


def test_a_write_without_an_acknowledgement_is_no_invention():
    spans = [(5_000_000, 5_000_900), (70_000_000, 70_000_010)]
    assert ledger.count_unwritten({5_000_000, 5_000_450, 5_001_200, 70_000_011}, spans) == 0
    assert ledger.count_unwritten({1, 4_999_999, 6_000_000, 80_000_000}, spans) == 4


def test_the_numbers_of_a_whole_suite_fit_a_32_bit_integer():
    restarts_in_two_hours = 72_000  # each skips 100 numbers
    assert len(CHECKS) * (ledger.gaps(len(CHECKS)).stop + 100 * restarts_in_two_hours) < 2**31
