"""What a model returns, as the named tensors of the V2 protocol and as JSON."""

import base64
import datetime
from collections.abc import Mapping
from typing import Any

import numpy as np
import pandas as pd
from model_tensors import cells


def named(data: Any, name: str) -> dict[str, np.ndarray]:
    """Return a table, a mapping, a list of records or an array as tensors; an array gets the given name."""
    data = [_dumped(row) for row in data] if isinstance(data, list) else _dumped(data)
    if isinstance(data, list) and data and all(isinstance(row, Mapping) for row in data):
        data = pd.DataFrame(data, dtype=object)
    if isinstance(data, pd.DataFrame | Mapping):
        return {str(key): _tensor(values) for key, values in data.items()}
    return {name: _tensor(data)}


def _dumped(value: Any) -> Any:
    return value.model_dump() if hasattr(value, "model_dump") else value


def _tensor(values: Any) -> np.ndarray:
    if isinstance(values, pd.Series) and not isinstance(values.dtype, np.dtype):
        values = values.astype(object)  # else an integer beside a missing one becomes a float
    try:
        tensor = np.atleast_1d(np.asarray(values.toarray() if hasattr(values, "toarray") else values))
    except ValueError:  # rows of different lengths
        return cells(values)
    if tensor.dtype.kind in "US":
        tensor = np.atleast_1d(np.asarray(values, dtype=object))  # else NaN beside a text becomes "nan"
    if tensor.dtype != object:
        return tensor
    kind, missing = pd.api.types.infer_dtype(tensor.ravel()), pd.isna(tensor)
    if kind in ("floating", "mixed-integer-float") and not missing.all():
        return np.where(missing, np.nan, tensor).astype(float)
    return np.array(tensor.tolist()) if kind in ("integer", "boolean") and not missing.any() else tensor


def plain(value: Any) -> Any:
    """Return a value in the types of JSON, as MLflow's server writes it. A missing value is None, or a float NaN."""
    if isinstance(value, pd.DataFrame | pd.Series):
        value = pd.DataFrame(value).to_dict("records")
    value = _dumped(value)
    if isinstance(value, Mapping):
        return {str(key): plain(item) for key, item in value.items()}
    if hasattr(value, "toarray") or (hasattr(value, "__array__") and not isinstance(value, np.generic)):
        tensor = _tensor(value)
        return tensor.tolist() if tensor.dtype.kind in "fiub" else [plain(item) for item in tensor]
    return [plain(item) for item in value] if isinstance(value, list | tuple) else _scalar(value)


def _scalar(value: Any) -> Any:
    if pd.isna(value) is True:
        return None
    if isinstance(value, np.datetime64 | np.timedelta64):
        value = pd.Series([value])[0]
    if isinstance(value, datetime.date | datetime.time | pd.Timedelta):
        return value.isoformat()
    if isinstance(value, bytes):
        return base64.b64encode(value).decode()
    value = value.item() if isinstance(value, np.generic) else value
    return value if isinstance(value, str | int | float) else str(value)
