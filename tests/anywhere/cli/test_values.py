"""Values and files from the command line."""

from __future__ import annotations

import io
import sys

import pytest

from anywhere.cli.lib import files
from anywhere.cli.lib.errors import USAGE, CliError
from anywhere.cli.lib.values import ValueOptions
from tests.support.helm_values import FILES, OPTIONS, OPTIONS_WITH_FILES, as_json, write_files

FORM = {
    "secrets": ["auth.password", "users.*.password"],
    "schema": {
        "properties": {
            "image": {"$ref": "#/definitions/image"},
            "port": {"type": "integer"},
            "labels": {"additionalProperties": {"type": "string"}},
            "hosts": {"type": "array", "items": {"type": "string"}},
            "limit": {"type": ["string", "integer"]},
        },
        "definitions": {"image": {"properties": {"tag": {"type": "string"}}}},
    },
}


@pytest.fixture
def stdin(monkeypatch):
    """Return a function that sets standard input."""

    def write(data):
        monkeypatch.setattr(sys, "stdin", io.TextIOWrapper(io.BytesIO(data)))

    return write


def test_no_value_options_give_none():
    assert ValueOptions().read() is None
    assert ValueOptions(files=[], sets=[]).read() is None


def test_files_and_options_win_in_the_order_of_helm(tmp_path):
    (tmp_path / "a.yaml").write_text("a: {b: 1, c: 2}\nd: [1]\ne: 1")
    (tmp_path / "b.yaml").write_text("a: {b: 3}\nd: [2]")
    (tmp_path / "text").write_bytes(b"one\r\ntwo\n")
    given = ValueOptions(
        files=[str(tmp_path / "a.yaml"), str(tmp_path / "b.yaml")],
        sets=["a.c=x,e=2", "f.g=1"],
        strings=["f.g=2"],
        jsons=['e={"x": 1}', "h=[1]"],
        set_files=[f"i={tmp_path / 'text'}"],
    )
    wanted = {"a": {"b": 3, "c": "x"}, "d": [2], "e": 2, "f": {"g": "2"}, "h": [1], "i": "one\r\ntwo\n"}
    assert given.read() == wanted


@pytest.mark.parametrize("case", FILES)
def test_a_file_is_read_as_helm_reads_it(stdin, case):
    stdin(case["text"].encode())
    if "values" in case:
        assert as_json(ValueOptions(files=["-"]).read()) == as_json(case["values"])
        return
    with pytest.raises(CliError) as refused:
        ValueOptions(files=["-"]).read()
    assert refused.value.exit_code == USAGE
    assert f"Line {case.get('line', '')}" in refused.value.detail


@pytest.mark.parametrize("case", OPTIONS)
def test_an_option_is_read_as_helm_reads_it(case):
    name = {"--set": "sets", "--set-string": "strings", "--set-json": "jsons"}[case["option"]]
    given = ValueOptions(**{name: [case["text"]]})
    if "values" in case:
        assert as_json(given.read()) == as_json(case["values"])
        return
    with pytest.raises(CliError) as refused:
        given.read()
    assert refused.value.exit_code == USAGE


@pytest.mark.parametrize("case", OPTIONS_WITH_FILES)
def test_an_option_that_names_files_is_read_as_helm_reads_it(case, tmp_path, monkeypatch):
    monkeypatch.chdir(write_files(case, tmp_path))
    given = ValueOptions(**{{"--set-file": "set_files", "--values": "files"}[case["option"]]: [case["text"]]})
    if "values" in case:
        assert as_json(given.read()) == as_json(case["values"])
        return
    with pytest.raises(CliError) as refused:
        given.read()
    assert refused.value.exit_code == USAGE


def test_a_list_of_files_may_be_longer_than_the_name_of_a_file(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    (tmp_path / "a.yaml").write_text("a: 1")
    assert ValueOptions(files=[",".join(["a.yaml"] * 50)]).read() == {"a": 1}


def test_set_file_gives_the_text_of_a_utf_16_file_without_its_mark(stdin):
    stdin("Zürich".encode("utf-16"))
    assert ValueOptions(set_files=["a=-"]).read() == {"a": "Zürich"}


@pytest.mark.parametrize(
    ("text", "values"),
    [
        ("auth.password=12345678", {"auth": {"password": "12345678"}}),
        ("auth.password=0012345678", {"auth": {"password": "0012345678"}}),
        ("auth.password=true", {"auth": {"password": "true"}}),
        ("auth.password=null", {"auth": {"password": None}}),
        ("users[0].password=7", {"users": [{"password": "7"}]}),
        ("image.tag=18,port=18", {"image": {"tag": "18"}, "port": 18}),
        ("labels.tier=1,hosts={1,2}", {"labels": {"tier": "1"}, "hosts": ["1", "2"]}),
        ("limit=5,other=5", {"limit": 5, "other": 5}),
    ],
)
def test_where_the_package_wants_text_a_number_arrives_as_it_was_typed(text, values):
    assert ValueOptions(sets=[text]).read(lambda: FORM) == values


def test_the_form_is_only_asked_for_when_it_matters():
    assert ValueOptions(sets=["a=text,b=null"], strings=["c=1"]).read(lambda: pytest.fail("asked")) == {
        "a": "text",
        "b": None,
        "c": "1",
    }


@pytest.mark.parametrize("encoding", ["utf-8-sig", "utf-16", "utf-16-le", "utf-16-be", "utf-32"])
def test_files_of_windows_programs_are_read(tmp_path, encoding):
    path = tmp_path / "values.yaml"
    path.write_bytes("word: abc\r\nlist:\r\n  - Zürich\r\n".encode(encoding))
    assert ValueOptions(files=[str(path)]).read() == {"word": "abc", "list": ["Zürich"]}


@pytest.mark.parametrize(
    ("data", "words"),
    [("a: 1\nb: Zürich".encode("cp1252"), "0xFC"), (b"\xff\xfea", "UTF-16")],
)
def test_another_encoding_is_refused_with_its_cause(tmp_path, data, words):
    path = tmp_path / "values.yaml"
    path.write_bytes(data)
    with pytest.raises(CliError) as refused:
        ValueOptions(files=[str(path)]).read()
    assert words in refused.value.detail


def test_a_missing_file_is_a_usage_error():
    with pytest.raises(CliError) as refused:
        ValueOptions(files=["/no/such/file"]).read()
    assert (refused.value.exit_code, "No such file" in refused.value.detail) == (USAGE, True)


@pytest.mark.parametrize("data", [b"s3cret ", b"s3cret \n", b"s3cret \r\nmore", "s3cret \r\n".encode("utf-16")])
def test_a_password_ends_where_its_line_ends(stdin, data):
    stdin(data)
    assert files.read_password() == "s3cret "
