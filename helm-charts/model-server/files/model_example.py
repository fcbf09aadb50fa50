"""A model's input example, which may be rows of training data: no value of it belongs in a log."""

import json
import re
import traceback
from collections.abc import Iterator
from pathlib import Path
from typing import Any

from mlflow.models import convert_input_example_to_serving_input
from mlflow_bodies import FORMATS

# A model may quote a part of a value, or one that it has changed.
_DERIVED = re.compile(r"""(?<!\w)('[^']*('|$)|"[^"]*("|$)|\d[\d.]{3,})""")


def example_body(model: Any, folder: str) -> dict[str, Any] | None:
    """Return the example as a request body, or None if the model has none."""
    if not (saved := model.metadata.saved_input_example_info):
        return None
    if path := saved.get("serving_input_path"):
        body = json.loads(Path(folder, path).read_bytes())
    else:  # before MLflow 2.16
        body = json.loads(convert_input_example_to_serving_input(model.input_example))
    return body if body.keys() & FORMATS else {"inputs": body}  # MLflow does not wrap what looks like a chat


def explained(error: BaseException, body: object) -> str:
    """Return where and why a model has failed on this body, without the body's values."""
    while cause := error.__cause__ or (None if error.__suppress_context__ else error.__context__):
        error = cause  # MLflow's own errors wrap it, and quote all rows
    message = str(error).strip().partition("\n")[0][:2000]
    for value in sorted({text for text in _values(body) if len(text) > 2 and text in message}, key=len, reverse=True):
        message = re.sub(rf"(?<!\w){re.escape(value)}(?!\w)", "…", message)
    message = _DERIVED.sub("…", message)
    place = traceback.extract_tb(error.__traceback__)[-1]
    return f"{type(error).__name__}: {message[:300]} ({Path(place.filename).name}, line {place.lineno})"


def _values(data: object) -> Iterator[str]:
    if isinstance(data, dict):
        data = [value for key, value in data.items() if key != "columns"]
    if isinstance(data, list):
        for item in data:
            yield from _values(item)
    elif isinstance(data, str):
        yield from (data, repr(data)[1:-1], *data.splitlines())
    elif isinstance(data, int | float) and not isinstance(data, bool):
        yield str(data)
