"""Reads and writes the request bodies of MLflow's own server."""

import base64
from collections.abc import Sequence
from typing import Any

import numpy as np
from model_results import plain
from model_tensors import SignatureField, Tensors, cells, fitted

FORMATS = ("dataframe_records", "dataframe_split", "inputs", "instances")
UNNAMED = "input"  # an input that the signature does not name


def inputs_of(body: Any, fields: Sequence[SignatureField]) -> dict[str, np.ndarray]:
    """Return the inputs of a body, fitted to the signature; raise ValueError if that cannot be done."""
    formats = [key for key in FORMATS if key in body] if isinstance(body, dict) else []
    if len(formats) != 1:
        raise ValueError(f"the body needs exactly one of {', '.join(FORMATS)}")
    read = {"dataframe_records": _records, "dataframe_split": _split}.get(formats[0], _values)
    given, names = read(body[formats[0]], fields), [field.name for field in fields]
    if UNNAMED not in (*given, *names) and given.keys().isdisjoint(names):  # only V2 lets one tensor have any name
        raise ValueError(f"these inputs are missing: {', '.join(names)}")
    inputs = fitted(given, fields)
    for name in inputs.keys() & {field.name for field in fields if field.dtype.kind == "S" and field.takes_null}:
        inputs[name] = cells([_decoded(name, cell) for cell in inputs[name]])
    return inputs


def body_of(inputs: Tensors, is_table: bool) -> dict[str, Any]:
    """Return the body that sends these inputs."""
    columns = plain(inputs)
    if list(columns) == [UNNAMED]:
        return {"inputs": columns[UNNAMED]}
    if not is_table:
        return {"inputs": columns}
    return {"dataframe_records": [dict(zip(columns, row, strict=True)) for row in zip(*columns.values(), strict=True)]}


def _decoded(name: str, cell: object) -> object:
    try:
        return base64.b64decode(b"".join(cell.split()), validate=True) if isinstance(cell, bytes) else cell
    except ValueError:
        raise ValueError(f"{name} has values that are not base64") from None


def _records(rows: Any, fields: Sequence[SignatureField]) -> Tensors:
    if not isinstance(rows, list) or not all(isinstance(row, dict) for row in rows):
        raise ValueError("dataframe_records must be a list of objects")
    names = dict.fromkeys(name for row in rows for name in row)
    if lacking := [one.name for one in fields if one.is_required and 0 < sum(one.name in r for r in rows) < len(rows)]:
        raise ValueError(f"some rows lack these inputs: {', '.join(lacking)}")
    return _columns({name: [row.get(name) for row in rows] for name in names}, fields)


def _split(table: Any, fields: Sequence[SignatureField]) -> Tensors:
    rows = table.get("data") if isinstance(table, dict) else None
    if not isinstance(rows, list) or not all(isinstance(row, list) for row in rows):
        raise ValueError("dataframe_split needs data, a list of rows")
    width = len(rows[0]) if rows else 0
    names = table.get("columns") or ([field.name for field in fields] if len(fields) == width else list(range(width)))
    if not isinstance(names, list) or any(len(row) != len(set(map(str, names))) for row in rows):
        raise ValueError("each row needs one value for each column")
    return _columns({str(name): [row[place] for row in rows] for place, name in enumerate(names)}, fields)


def _columns(columns: dict[str, list[Any]], fields: Sequence[SignatureField]) -> Tensors:
    """Return the columns as tensors; as one matrix, if that is all that the model takes."""
    if len(fields) == 1 and fields[0].name not in columns and fields[0].shape[1:] == (len(columns),):
        return {UNNAMED: np.stack([cells(values) for values in columns.values()], axis=1)}
    return {name: np.array(values, dtype=object) for name, values in columns.items()}


def _values(data: Any, fields: Sequence[SignatureField]) -> Tensors:
    """Read `inputs` or `instances`: one value, a list of values or of records, one record, or a mapping of columns."""
    are_objects_cells = [(field.name, field.shape) for field in fields] == [(UNNAMED, ())]
    if isinstance(data, dict) and not are_objects_cells:
        if all(isinstance(values, list) for values in data.values()) and all(field.shape for field in fields):
            return _columns(data, fields)
        return _records([data], fields)
    rows = data if isinstance(data, list) else [data]
    if rows and isinstance(rows[0], dict) and not are_objects_cells:
        return _records(rows, fields)
    return {UNNAMED: np.array(rows, dtype=object)}
