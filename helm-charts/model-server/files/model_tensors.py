"""Fits the values of a request to a model's signature. A value of another type is refused, never converted."""

import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass

import numpy as np
import pandas as pd

Tensors = Mapping[str, np.ndarray]
DATE = re.compile(r"\d{4}-\d\d-\d\d|NaT$")  # MLflow writes a missing time as NaT
TYPE_WORDS = {"U": "texts", "S": "bytes", "M": "ISO 8601 times without a zone", "b": "true or false"}


@dataclass(frozen=True)
class SignatureField:
    """A column or tensor of a model's signature. In a shape, -1 is any length; a nested column has no shape.

    The dtype of a nested column is that of its items if it holds lists of numbers, else object.
    """

    name: str
    dtype: np.dtype
    shape: tuple[int, ...] = (-1,)
    is_required: bool = True
    takes_null: bool = False  # a floating-point number always does


def cells(values: Sequence[object]) -> np.ndarray:
    """Return a column with these values, even if they are lists."""
    return np.fromiter(values, dtype=object, count=len(values))


def fitted(tensors: Tensors, fields: Sequence[SignatureField]) -> dict[str, np.ndarray]:
    """Return the tensors with the names, types and shapes of the signature; raise ValueError if they do not fit.

    A single tensor may have any name, and may hold all columns in their order.
    """
    if len(tensors) == 1:
        [tensor] = tensors.values()
        if len(fields) == 1:
            tensors = {fields[0].name: tensor}
        elif tensor.shape[1:] == (len(fields),) and all(field.shape == (-1,) for field in fields):
            tensors = {field.name: column for field, column in zip(fields, tensor.T, strict=True)}
    given = [field for field in fields if field.name in tensors]
    if missing := [field.name for field in fields if field.name not in tensors and (field.is_required or not given)]:
        raise ValueError(f"these inputs are missing: {', '.join(missing)}")
    return {field.name: _fit(tensors[field.name], field) for field in given}


def _fit(tensor: np.ndarray, field: SignatureField) -> np.ndarray:
    if not tensor.ndim or not len(tensor):
        raise ValueError(f"{field.name} has no rows")
    if not field.shape:
        return cells([_nested(cell, field) for cell in tensor.tolist()])
    if len(field.shape) == 1 and tensor.shape[1:] == (1,):
        tensor = tensor[:, 0]
    if tensor.ndim != len(field.shape) or any(a not in (-1, b) for a, b in zip(field.shape, tensor.shape, strict=True)):
        raise ValueError(f"{field.name} has the shape {list(tensor.shape)}, not {list(field.shape)}")
    if not tensor.size:
        raise ValueError(f"{field.name} has no values")
    return cast(tensor, field)


def _nested(cell: object, field: SignatureField) -> object:
    """Return a list of numbers with their declared type, which JSON has lost. MLflow checks all other cells."""
    if field.dtype.kind == "O" or not isinstance(cell, list):
        return cell
    numbers = cast(cells(cell), field)
    return numbers.tolist() if field.dtype.itemsize == 8 else numbers


def cast(tensor: np.ndarray, field: SignatureField) -> np.ndarray:
    """Return the values in the field's type; raise ValueError if one has another type or would change.

    Texts, bytes, and booleans with gaps stay objects. A missing value is NaN, as pandas reads it from a file.
    """
    kind = field.dtype.kind
    if kind == "O" or tensor.dtype == field.dtype:
        return tensor
    missing = pd.isna(tensor)
    if (has_gaps := missing.any()) and not (field.takes_null or kind == "f"):
        raise ValueError(f"{field.name} cannot be null")
    try:
        present = CONVERSIONS.get(kind, _numbers)(tensor[~missing] if has_gaps else tensor.ravel(), field.dtype)
    except (ValueError, TypeError, OverflowError, FloatingPointError):
        raise ValueError(f"{field.name} has values that are not {TYPE_WORDS.get(kind, field.dtype.name)}") from None
    if not has_gaps:
        return present.reshape(tensor.shape)
    whole = np.full(tensor.shape, "NaT" if kind == "M" else np.nan, field.dtype if kind in "fM" else object)
    whole[~missing] = present
    return whole


def _numbers(values: np.ndarray, dtype: np.dtype) -> np.ndarray:
    types = set(map(type, values)) if values.dtype == object else {type(value) for value in values[:1].tolist()}
    if not types <= ({int, float, bool} if dtype.kind == "b" else {int, float}):
        raise TypeError
    with np.errstate(invalid="ignore", over="raise"):
        converted = values.astype(dtype)
    if dtype.kind != "f" and not np.array_equal(converted, values):
        raise ValueError
    return converted


def _texts(values: np.ndarray, dtype: np.dtype) -> np.ndarray:
    if not set(map(type, values)) <= {str, bytes}:
        raise TypeError
    if dtype.kind == "S":
        return cells([value.encode() if isinstance(value, str) else value for value in values])
    return cells([value.decode() if isinstance(value, bytes) else value for value in values])


def _times(values: np.ndarray, dtype: np.dtype) -> np.ndarray:
    times = [pd.Timestamp(text) for text in _texts(values, np.dtype(str)) if DATE.match(text)]
    if len(times) < len(values) or any(time.tzinfo for time in times):
        raise ValueError
    return np.array([time.value for time in times], "datetime64[ns]").astype(dtype)


CONVERSIONS = {"U": _texts, "S": _texts, "M": _times}
