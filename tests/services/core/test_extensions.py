"""Each function that an extension point names exists and has the point's signature."""

import ast
import inspect
from collections.abc import Callable, Iterable, Sequence
from typing import Any, get_args, get_origin, get_type_hints

import pytest
from django.utils.module_loading import import_string

from anywhere.lib.api import views
from services.core import extensions
from services.core.models import Service

IMPORTED = {  # also what the module imports only for type checkers
    alias.name: import_string(f"{node.module}.{alias.name}")
    for node in ast.walk(ast.parse(inspect.getsource(extensions)))
    if isinstance(node, ast.ImportFrom)
    for alias in node.names
}
TYPES = get_type_hints(extensions, localns=IMPORTED)
POINTS = {name: point for name, point in vars(extensions).items() if isinstance(point, extensions.Point)}


def is_subtype(given: Any, wanted: Any) -> bool:
    """Return whether the types are equal, or `given` is a narrower container of the same items."""
    outer = get_origin(given), get_origin(wanted)
    return given == wanted or (all(outer) and issubclass(*outer) and get_args(given) == get_args(wanted))


def fits(function: Callable[..., Any], signature: Any) -> bool:
    arguments, result = get_args(signature)
    hints = get_type_hints(function)
    parameters = [hints[name] for name in inspect.signature(function).parameters]
    return (
        len(arguments) == len(parameters)
        and all(map(is_subtype, arguments, parameters, strict=True))
        and is_subtype(hints["return"], result or type(None))
    )


@pytest.mark.parametrize("name", POINTS)
def test_each_function_exists_and_fits_its_point(name):
    (signature,) = get_args(TYPES[name])
    functions = list(POINTS[name])
    assert len(set(functions)) == len(functions) > 0
    assert [function.__name__ for function in functions if not fits(function, signature)] == []


def names_of(services: Sequence[Service]) -> list[str]:
    return [service.name for service in services]


@pytest.mark.parametrize(
    ("signature", "is_fit"),
    [
        (Callable[[list[Service]], Iterable[str]], True),
        (Callable[[Iterable[Service]], list[str]], False),
        (Callable[[Service], list[str]], False),
        (Callable[[list[Service], str], list[str]], False),
        (Callable[[list[Service]], None], False),
    ],
)
def test_other_parameters_or_another_result_do_not_fit(signature, is_fit):
    assert fits(names_of, signature) == is_fit


def test_the_views_of_the_platform_use_the_point_of_the_core():
    assert views.AROUND_WRITES is extensions.AROUND_WRITES
