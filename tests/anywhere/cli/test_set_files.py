"""Which files and variables `anywhere apply` sends."""

from __future__ import annotations

import pytest

from anywhere.cli.lib.errors import CliError
from anywhere.cli.services import set_files


def test_a_folder_gives_each_yaml_file_once_whatever_its_encoding(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    for name, encoding in {"a.yaml": "utf-8-sig", "b/c.YML": "utf-16", ".git/d.yml": "utf-8", "e.md": "utf-8"}.items():
        (tmp_path / name).parent.mkdir(exist_ok=True)
        (tmp_path / name).write_text("name: Zoë", encoding)
    (tmp_path / "b" / "loop").symlink_to(tmp_path)
    assert set_files.read([".", "a.yaml"]) == [{"name": name, "text": "name: Zoë"} for name in ("a.yaml", "b/c.YML")]


@pytest.mark.parametrize("content", [b"a: 1\nb: Zo\xeb\n", b"a: 1\nb: \0\n"])
def test_a_file_that_is_no_text_names_its_line(tmp_path, content):
    (tmp_path / "a.yaml").write_bytes(content)
    with pytest.raises(CliError) as refused:
        set_files.read([str(tmp_path)])
    assert "a.yaml" in refused.value.detail and "Line 2" in refused.value.detail


def test_only_named_variables_are_sent_and_never_the_own_token():
    variables = {"A": "1", "B": "2", "ANYWHERE_TOKEN": "3"}
    assert set_files.secrets_of([{"name": "a", "text": "a: [{$env: A}] # {$env: B}"}], variables) == {"A": "1"}
    with pytest.raises(CliError):
        set_files.secrets_of([{"name": "a", "text": "a: {$env: ANYWHERE_TOKEN}"}], variables)
