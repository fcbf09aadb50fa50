"""Variables reach an app as they were written."""

from __future__ import annotations

import json
from pathlib import Path

import pytest

from anywhere.cli.apps.variables import read_dotenv
from anywhere.cli.lib.errors import CliError
from anywhere.cli.lib.values import ValueOptions

# The browser's reader is tested with the same files.
FILES = json.loads((Path(__file__).parents[2] / "support/dotenv_files.json").read_text())
DOTENV = r"""# keys
THEME="{\"color\":\"#fff\",\"key\":\"abc\"}"

export SIGNING="first line
second line"
PRICE = '${HOME}$5\n' # a comment
URL=https://example.org/#top
EMPTY=
"""


@pytest.mark.parametrize(("encoding", "newline"), [("utf-8", "\n"), ("utf-8-sig", "\r\n"), ("utf-16", "\r\n")])
def test_a_dotenv_file_is_read_whole_and_nothing_is_expanded(tmp_path, encoding, newline):
    (tmp_path / ".env").write_text(DOTENV, encoding=encoding, newline=newline)
    assert read_dotenv(str(tmp_path / ".env")) == {
        "THEME": '{"color":"#fff","key":"abc"}', "SIGNING": "first line\nsecond line", "PRICE": r"${HOME}$5\n",
        "URL": "https://example.org/#top", "EMPTY": "",
    }  # fmt: skip


@pytest.mark.parametrize("line", ['B="hunter22', "hunter22", "my name=hunter22", "a.b=hunter22", 'B="a" hunter22'])
def test_a_line_that_cannot_be_read_is_named_without_its_text(tmp_path, line):
    (tmp_path / ".env").write_text(f"A=1\n\n{line}\nC=2\n")
    with pytest.raises(CliError) as raised:
        read_dotenv(str(tmp_path / ".env"))
    assert "line 3 " in raised.value.detail and "hunter22" not in raised.value.detail


@pytest.mark.parametrize("file", [file for file in FILES if "variables" in file])
def test_a_file_is_read_as_in_the_browser(tmp_path, file):
    (tmp_path / ".env").write_bytes(file["text"].encode())
    assert read_dotenv(str(tmp_path / ".env")) == file["variables"]


@pytest.mark.parametrize("file", [file for file in FILES if "badLine" in file])
def test_a_file_is_refused_as_in_the_browser(tmp_path, file):
    (tmp_path / ".env").write_bytes(file["text"].encode())
    with pytest.raises(CliError) as raised:
        read_dotenv(str(tmp_path / ".env"))
    assert f"line {file['badLine']} " in raised.value.detail


def test_variables_in_a_values_file_stay_as_typed_and_other_values_are_read_as_by_helm(tmp_path):
    (tmp_path / "values.yaml").write_text("env: {RELEASE: 1.10, ON: off, PORT: 80}\nratio: 1.10\n")
    form = {"schema": {"properties": {"env": {"x-form": {"widget": "variables"}}}}}
    values = ValueOptions([str(tmp_path / "values.yaml")]).read(lambda: form)
    assert values == {"env": {"RELEASE": "1.10", "ON": "off", "PORT": 80}, "ratio": 1.1}
