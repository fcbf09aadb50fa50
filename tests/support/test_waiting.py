"""The polling helper returns what it waited for, and fails with the last state."""

import pytest

from tests.support.waiting import wait_for, wait_for_async


def test_the_first_true_result_is_returned_despite_expected_errors() -> None:
    results = iter([{}, {"state": ""}, {"state": "ready"}])
    assert wait_for(lambda: next(results)["state"], despite=KeyError) == "ready"
    with pytest.raises(KeyError):
        wait_for(lambda: {}["state"])


def test_a_failure_names_the_last_state_and_the_last_error() -> None:
    with pytest.raises(AssertionError, match="still empty") as failure:
        wait_for(lambda: {}["state"], lambda: "still empty", 0.05, despite=KeyError)
    assert isinstance(failure.value.__context__, KeyError)


async def test_an_awaitable_counts_by_its_result() -> None:
    async def never() -> bool:
        return False

    with pytest.raises(AssertionError):
        await wait_for_async(never, seconds=0.05)
