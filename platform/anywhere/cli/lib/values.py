"""Values from the command line, read as `helm install` reads them: files, then --set-json, --set and the others."""

from __future__ import annotations

import csv
from collections.abc import Callable, Mapping
from dataclasses import dataclass
from typing import Annotated, Any

import typer

from anywhere.cli.lib import errors, files
from anywhere.lib import helm_set, helm_yaml, variables

Files = Annotated[
    list[str] | None, typer.Option("-f", "--values", help="A YAML file with values; - reads standard input.")
]
Sets = Annotated[
    list[str] | None,
    typer.Option("--set", help="Set values as in Helm: a.b=1,list={x,y}. Put secrets into a file instead."),
]
Strings = Annotated[list[str] | None, typer.Option("--set-string", help="Like --set; every value is a string.")]
Jsons = Annotated[list[str] | None, typer.Option("--set-json", help="Like --set; every value is JSON.")]
SetFiles = Annotated[list[str] | None, typer.Option("--set-file", help="Like --set; every value is read from a file.")]
FormOf = Callable[[], Mapping[str, Any]]


@dataclass(frozen=True)
class ValueOptions:
    """The command-line options that set values."""

    files: list[str] | None = None
    sets: list[str] | None = None
    strings: list[str] | None = None
    jsons: list[str] | None = None
    set_files: list[str] | None = None

    def read(self, form: FormOf | None = None) -> dict[str, Any] | None:
        """Return the merged values, later ones overriding earlier ones; None when no option was given.

        `form` returns the package's install form. Where it expects a string, --set keeps even a number as a string.
        """
        if not any((self.files, self.sets, self.strings, self.jsons, self.set_files)):
            return None
        values: dict[str, Any] = {}
        for text in self.files or []:
            for name in _file_names(text):
                helm_yaml.merge_values(values, load(name, form=form))
        _put("--set-json", self.jsons, lambda text: helm_set.put_json(values, text))
        _put("--set", self.sets, lambda text: helm_set.put(values, text, _typed_for(form)))
        _put("--set-string", self.strings, lambda text: helm_set.put(values, text, helm_set.as_text))
        _put("--set-file", self.set_files, lambda text: helm_set.put(values, text, _content))
        return values


def load(name: str, what: str = "values file", form: FormOf | None = None) -> dict[str, Any]:
    """Return the mapping in a YAML file; otherwise raise CliError, calling the file `what`.

    With the package's `form`, its variables are as they were typed.
    """
    text = files.read(name, f"The {what} cannot be read")
    try:
        values, typed = helm_yaml.load_values(text), helm_yaml.load_values(text, plain=helm_yaml.typed_text)
    except helm_yaml.NoValues as error:
        raise errors.unreadable(f"The {what} has no values", name, error) from None
    except helm_yaml.BadYaml as error:
        raise errors.unreadable(f"The {what} is not valid YAML", name, error) from None
    if form and variables.is_respelled(values, typed):
        return variables.as_typed(values, form()["schema"] or {}, lambda: typed)
    return values


def _file_names(text: str) -> list[str]:
    """Return the files of one -f option: the text itself if that file exists, else its comma-separated parts."""
    if files.exists(text):
        return [text]
    try:
        return next(csv.reader([text], strict=True))
    except csv.Error:
        return [text]


def _put(option: str, texts: list[str] | None, put: Callable[[str], None]) -> None:
    for text in texts or []:
        try:
            put(text)
        except helm_set.BadSet as error:
            raise errors.unreadable(f"{option} cannot be read", "", error) from None


def _content(keys: helm_set.Keys, name: str) -> str:
    return files.read(name, "The file of --set-file cannot be read", keep_utf8_mark=True)


def _typed_for(form: FormOf | None) -> helm_set.Read:
    def read(keys: helm_set.Keys, text: str) -> Any:
        value = helm_set.typed(keys, text)
        if isinstance(value, str) or value is None or form is None or not wants_text(form(), keys):
            return value
        return text

    return read


def wants_text(form: Mapping[str, Any], keys: helm_set.Keys) -> bool:
    """Return whether the value at `keys` must be a string: it is a secret, or its schema type is string."""
    names = [str(key) for key in keys]
    if any(_matches(path, names) for path in form["secrets"]):
        return True
    schema = form["schema"]
    node: Any = schema
    for key in keys:
        node = resolved(schema, node)
        below = node.get("items") if isinstance(key, int) else (node.get("properties") or {}).get(key)
        node = below if isinstance(below, Mapping) else node.get("additionalProperties")
        if not isinstance(node, Mapping):
            return False
    return bool(resolved(schema, node).get("type") == "string")


def _matches(path: str, names: list[str]) -> bool:
    parts = [part.replace("\0", ".") for part in path.replace("\\.", "\0").split(".")]
    return len(parts) == len(names) and all(part in ("*", name) for part, name in zip(parts, names, strict=True))


def resolved(schema: Mapping[str, Any], node: Mapping[str, Any]) -> Mapping[str, Any]:
    """Return a schema node, following its `$ref` if it has one."""
    if not isinstance(node.get("$ref"), str):
        return node
    found: Any = schema
    for part in node["$ref"].removeprefix("#").strip("/").split("/"):
        found = found.get(part) if isinstance(found, Mapping) else None
    return found if isinstance(found, Mapping) else {}
