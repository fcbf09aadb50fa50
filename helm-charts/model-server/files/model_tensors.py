"""Converts between the named tensors of the V2 protocol and what an MLflow model takes and returns."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass

import numpy as np
import pandas as pd


@dataclass(frozen=True)
class SignatureField:
    """A column or tensor of a model's signature. In a shape, -1 is any length; a nested column has no shape."""

    name: str
    dtype: np.dtype
    shape: tuple[int, ...] = (-1,)
    is_required: bool = True


def named(data: object, name: str) -> dict[str, np.ndarray]:
    """Return a table, a mapping, a list of records or an array as tensors; an array gets the given name."""
    if isinstance(data, list) and data and isinstance(data[0], Mapping):
        data = pd.DataFrame(data)
    if isinstance(data, pd.DataFrame | Mapping):
        return {str(key): np.atleast_1d(np.asarray(values)) for key, values in data.items()}
    return {name: np.atleast_1d(np.asarray(data))}


def fitted(tensors: Mapping[str, np.ndarray], fields: Sequence[SignatureField]) -> dict[str, np.ndarray]:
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
    if not tensor.ndim or not tensor.size:
        raise ValueError(f"{field.name} has no rows")
    if not field.shape:
        return tensor
    if len(field.shape) == 1 and tensor.shape[1:] == (1,):
        tensor = tensor[:, 0]
    if tensor.ndim != len(field.shape) or any(a not in (-1, b) for a, b in zip(field.shape, tensor.shape, strict=True)):
        raise ValueError(f"{field.name} has the shape {list(tensor.shape)}, not {list(field.shape)}")
    if tensor.dtype == field.dtype:
        return tensor
    try:
        with np.errstate(invalid="ignore"):
            converted = tensor.astype(field.dtype)
    except (ValueError, TypeError, OverflowError):
        converted = None
    if converted is None or (field.dtype.kind in "iub" and not np.array_equal(converted, tensor)):
        raise ValueError(f"{field.name} has values that are not {field.dtype.name}")
    return converted
