"""Reads files into documents, and gives an error about a document its file and line."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import contextmanager
from dataclasses import dataclass, field
from difflib import get_close_matches
from functools import cache
from itertools import islice
from typing import Any

import yaml

from anywhere.lib import helm_yaml
from anywhere.lib.errors import NotFoundFault, UserFault
from catalog.rules.validation import FieldProblem, problems
from catalog.rules.values import keys_of
from services.sets.errors import InvalidDocument, unknown
from services.sets.rules.schema import KINDS

MAX_DOCUMENTS, MAX_MESSAGES, MAX_CHARACTERS = 200, 10, 2 * 1024 * 1024
LIMITS = helm_yaml.YamlLimits(values=5000, depth=28)


@dataclass(frozen=True)
class SetDocument:
    """One YAML document; `number` is its position in the file."""

    file: str
    number: int
    text: str = field(repr=False)
    data: Any = field(repr=False)
    typed_file: Callable[[], list[Any]] = field(repr=False)  # the file's documents with their scalars as typed

    def place(self, path: str = "") -> str:
        """Return "file:line" of a path, or of the nearest key above it."""
        nodes = yaml.compose_all(self.text, Loader=getattr(yaml, "CSafeLoader", yaml.SafeLoader))
        marked = node = next(islice(nodes, self.number, None))
        for key in keys_of(path):
            children = {}
            if isinstance(node, yaml.MappingNode):
                children = {name.value: (name, value) for name, value in node.value}
            elif isinstance(node, yaml.SequenceNode):
                children = {str(number): (item, item) for number, item in enumerate(node.value)}
            if key not in children:
                break
            marked, node = children[key]
        return f"{self.file}:{marked.start_mark.line + 1}"

    @contextmanager
    def locating_errors(self) -> Iterator[None]:
        """Put file and line before each message of a refusal, and make them the keys of its fields."""
        try:
            yield
        except UserFault as refusal:
            located: dict[str, list[str]] = {}
            for path, messages in islice((refusal.fields or {"": [refusal.detail]}).items(), MAX_MESSAGES):
                located.setdefault(self.place(path), []).append(f"{path[:200]}: {messages[0]}".removeprefix(": "))
            refusal.detail = "\n".join(f"{place}: {text}" for place, texts in located.items() for text in texts)
            refusal.fields = located
            raise


@contextmanager
def errors_at(path: str, instead_of: str = "") -> Iterator[None]:
    """Put the fields of a refusal below a path of the document, which replaces their prefix `instead_of`."""
    try:
        yield
    except NotFoundFault as missing:
        raise InvalidDocument.of_field(path, missing.detail) from None
    except UserFault as refusal:
        fields = refusal.fields or {"": [refusal.detail]}
        refusal.fields = {
            key if key == path else f"{path}.{key.removeprefix(instead_of)}".strip("."): messages
            for key, messages in fields.items()
        }
        raise


def read(files: Sequence[Mapping[str, str]]) -> list[SetDocument]:
    """Return the documents of files ({name, text}) that are not empty; raise InvalidDocument."""
    documents: list[SetDocument] = []
    characters = 0
    for file in files:
        for document in _parse(file["name"], file["text"]):
            documents.append(document)
            characters += _size(document.data)
            with document.locating_errors():
                if len(documents) > MAX_DOCUMENTS or characters > MAX_CHARACTERS:
                    raise InvalidDocument(f"A set has at most {MAX_DOCUMENTS} documents and 2 MB. Split it.")
                _check_shape(document.data)
    if not documents:
        raise InvalidDocument("The files have no document.")
    return documents


def _parse(name: str, text: str) -> Iterator[SetDocument]:
    text = text.replace("\n\ufeff", "\n")  # files with byte order marks that were concatenated
    typed = cache(lambda: list(helm_yaml.load_all(text, limits=LIMITS, warnings=[], plain=helm_yaml.typed_text)))
    try:
        for number, data in enumerate(helm_yaml.load_all(text, limits=LIMITS)):
            if data is not None:
                yield SetDocument(name, number, text, data, typed)
    except helm_yaml.BadYaml as error:
        place = f"{name}:{error.line or 1}"
        reason = error.reason
        if reason.startswith("apiVersion appears twice"):
            reason = "apiVersion appears twice. Put a line with --- between two documents."
        raise InvalidDocument(f"{place}: {reason}", fields={place: [reason]}) from None


def _size(node: Any) -> int:
    if isinstance(node, dict):
        return sum(len(key) + _size(value) for key, value in node.items()) + 1
    return (sum(map(_size, node)) if isinstance(node, list) else len(str(node))) + 1


def _check_shape(data: Any) -> None:
    if not isinstance(data, dict) or "kind" not in data:
        raise InvalidDocument("A document is a map with apiVersion, kind and name.")
    if str(data["kind"]) not in KINDS:
        raise unknown("kind", "kind", KINDS)
    schema = KINDS[data["kind"]]
    if found := problems(schema, data):
        raise InvalidDocument(fields={problem.path: [_message(problem, schema)] for problem in found})


def _message(problem: FieldProblem, schema: Mapping[str, Any]) -> str:
    if problem.code == "unknown":
        similar = get_close_matches(problem.path[:60], schema["properties"], 1)
        return "This key is unknown here." + (f" Did you mean {similar[0]}?" if similar else "")
    if problem.code == "pattern":
        return "Use the letters a to z, digits, and dashes between them."
    return problem.message.replace("be text.", "be text, in quotes if it looks like a number, yes or no.")
