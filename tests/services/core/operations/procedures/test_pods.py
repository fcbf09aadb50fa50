"""What the result of a package's command gives to parsers, and what to people."""

import pytest

from anywhere.kubernetes.gateway import ExecResult
from anywhere.lib.redact import MASK
from services.core.operations.procedures.pods import CommandResult


def test_the_answer_is_the_standard_output_even_where_it_contains_a_secret():
    result = CommandResult(ExecResult(0, "WARNING: slow\n0/1234AB\n", errors="WARNING: slow\n"), {"1234"})
    assert (result.answer, result.lines) == ("0/1234AB", ["WARNING: slow", f"0/{MASK}AB"])


@pytest.mark.parametrize(
    ("output", "errors", "shown"),
    [
        ("begun\nno key\nline\n", "no key\nline\n", [f"no {MASK}"]),
        ("begun\n\nno key\nline\n", "", ["begun", f"no {MASK}"]),
        ("", "", ["It ended with exit code 2."]),
    ],
)
def test_a_failure_is_explained_without_a_secret_of_several_lines(output, errors, shown):
    assert CommandResult(ExecResult(2, output, errors=errors), {"key\nline"}).error_lines == shown
