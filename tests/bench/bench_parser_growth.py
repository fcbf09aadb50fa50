"""The processor time of each parser for a text, and for ten times that text: linear cost grows tenfold.

The texts are the parser's sample with a long run of one token of its grammar at its start, after its first character,
in its middle or at its end. The peer is the same parser with the shorter text; the steepest growth is reported.
"""

from __future__ import annotations

import time
from collections.abc import Iterator
from typing import Any

import django

from tests.bench.result import Result

SIZE = 2_000  # characters of the shorter text
GOAL = 25.0  # times; caches and the collection of garbage make linear work grow by more than ten
NOISE = 0.005  # seconds for the longer text below which its growth does not count


def measure() -> Iterator[Result]:
    """Yield the steepest growth of each parser."""
    django.setup()
    from tests.support.parsers import PARSERS

    for name, parser in PARSERS.items():
        places = {0, 1, len(parser.sample) // 2, len(parser.sample)}
        timings = [(*_timings(parser, token, place), token) for token in parser.tokens for place in places]
        short, long, token = max(
            timings, key=lambda one: (one[1] > NOISE, one[1] / one[0] if one[1] > NOISE else one[1])
        )
        is_linear = long <= max(NOISE, GOAL * short)
        yield Result(
            f"{name}, ten times the text",
            long * 1e3,
            short * 1e3,
            "ms",
            f"≤ {GOAL:g} times",
            is_linear,
            repr(token),
            is_required=True,
        )


def _timings(parser: Any, token: str, place: int) -> tuple[float, float]:
    texts = (_text(parser.sample, token, place, size) for size in (SIZE, 10 * SIZE))
    short, long = (min(_seconds(parser, text) for _ in range(2)) for text in texts)
    return short, long


def _text(sample: str, token: str, place: int, size: int) -> str:
    run = "".join(token.replace("§", str(number)) for number in range(size // len(token)))
    return sample[:place] + run + sample[place:]


def _seconds(parser: Any, text: str) -> float:
    started = time.process_time()
    parser.run(text)
    return max(time.process_time() - started, 1e-6)
