"""Only unambiguous JSON is accepted."""

from __future__ import annotations

import io
import time

import pytest

from anywhere.lib.api.parsers import BadJson, StrictJSONParser, loads


@pytest.mark.parametrize(
    ("text", "named"),
    [
        ('{"a": 1, "a": 2}', "'a'"),
        ('{"a": {"b": 1, "b": 2}}', "'b'"),
        ('{"a": NaN}', "NaN"),
        ('{"a": Infinity}', "Infinity"),
        ('{"a": 1e999}', None),
        ('{"a": ' + "9" * 5000 + "}", None),
        ("[" * 33 + "]" * 33, "32"),
        ("[" * 100_000, "32"),
        ('{"a":' * 40 + "1" + "}" * 40, "32"),
        ('"\\ud800"', None),
        ('{"\\u0000": 1}', None),
        ("{", "1"),
        ("'a'", "1"),
    ],
)
def test_ambiguous_or_invalid_json_is_refused(text, named):
    with pytest.raises(BadJson, match=named):
        loads(text)


def test_plain_json_is_accepted_up_to_32_levels():
    assert loads('{"a": [1, 2.5, null, true, "ä😀"]}') == {"a": [1, 2.5, None, True, "ä😀"]}
    assert loads("[" * 32 + "]" * 32)


def test_a_large_flat_document_is_read_quickly():
    text = '{"a": [' + ",".join(['"x"'] * 300_000) + "]}"
    started = time.thread_time()
    assert len(loads(text)["a"]) == 300_000
    assert time.thread_time() - started < 3


def test_a_repeated_key_among_many_is_refused_quickly():
    text = "{" + "".join(f'"k{number}": 1, ' for number in range(100_000)) + '"last": 1, "last": 2}'
    started = time.thread_time()
    with pytest.raises(BadJson, match="last"):
        loads(text)
    assert time.thread_time() - started < 3


def test_an_empty_body_is_an_empty_object_and_other_encodings_are_refused():
    parser = StrictJSONParser()
    assert parser.parse(io.BytesIO(b" \n")) == {}
    with pytest.raises(BadJson, match="UTF-8"):
        parser.parse(io.BytesIO('{"a": "é"}'.encode("latin-1")))
