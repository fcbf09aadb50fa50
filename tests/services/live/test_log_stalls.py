"""Which silence of a followed log has it requested again."""

from __future__ import annotations

import asyncio

import pytest

from services.live.log_stalls import BUSY_BYTES, Stalled, until_stalled

STALL = 0.05
MUCH, LITTLE, SILENCE = b"x" * BUSY_BYTES, b"x", None


async def read(parts, has_new_lines=True):
    async def node():
        for part in parts:
            if part is SILENCE:
                await asyncio.sleep(4 * STALL)
            else:
                yield part

    return [chunk async for chunk in until_stalled(node(), lambda: has_new_lines, STALL)]


@pytest.mark.parametrize("parts", [[MUCH, SILENCE, LITTLE], [SILENCE, MUCH, SILENCE, LITTLE]])
async def test_a_busy_log_that_falls_silent_is_given_up(parts):
    with pytest.raises(Stalled):
        await read(parts)


@pytest.mark.parametrize(
    ("parts", "has_new_lines"),
    [
        pytest.param([LITTLE, SILENCE, LITTLE], True, id="quiet"),
        pytest.param([MUCH, SILENCE, LITTLE], False, id="only known lines"),
        pytest.param([LITTLE, SILENCE, MUCH, SILENCE, MUCH], True, id="continued before"),
    ],
)
async def test_other_logs_may_be_silent(parts, has_new_lines):
    assert await read(parts, has_new_lines) == [part for part in parts if part]
