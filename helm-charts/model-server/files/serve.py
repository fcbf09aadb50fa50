"""Serves one version of an MLflow model with KServe's server. The variable SETTINGS holds its settings as JSON."""

import asyncio
import json
import logging
import os
import sys
import uuid
import warnings
from collections.abc import Callable, Mapping
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from pathlib import Path
from typing import Any

import kserve
import numpy as np
import orjson
import pandas as pd
from drift_monitor import MIN_ROWS, DriftMonitor, WindowRule
from fastapi import Request, Response
from fastapi.exception_handlers import request_validation_exception_handler
from fastapi.exceptions import RequestValidationError
from kserve.errors import InvalidInput
from kserve.model_server import app
from kserve.utils.numpy_codec import from_np_dtype, to_np_dtype
from mlflow.exceptions import MlflowException
from mlflow_bodies import FORMATS, body_of, inputs_of
from model_example import example_body, explained
from model_results import named, plain
from model_tensors import SignatureField, Tensors, cast, cells, fitted
from prometheus_client import REGISTRY, start_http_server
from pyfunc_model import PyfuncModel
from request_metrics import VersionMiddleware

OUTPUT = "predict"  # for a tensor that the signature does not name
MAX_EXAMPLE_ROWS, EXAMPLE_BATCH = 5000, 64


def described(fields: list[SignatureField]) -> list[dict]:
    """Return the fields as the protocol's metadata."""
    types = [from_np_dtype(one.dtype) if one.shape else "BYTES" for one in fields]
    return [{"name": f.name, "datatype": t, "shape": list(f.shape)} for f, t in zip(fields, types, strict=True)]


def tensor_of(given: kserve.InferInput) -> np.ndarray:
    """Return a tensor of a request. KServe's own reading of JSON makes 1 of 1.5, and true of "false"."""
    if not isinstance(given.data, list) or (dtype := to_np_dtype(given.datatype)) is None:
        return given.as_numpy()
    is_column = dtype is np.object_ and list(given.shape) == [len(given.data)]  # its cells may be lists
    values = cells(given.data) if is_column else np.array(given.data, dtype=object).reshape(given.shape)
    return cast(values, SignatureField(given.name, np.dtype(dtype), takes_null=True))


class ObjectOutput(kserve.InferOutput):
    """A tensor of texts, or with gaps, which KServe would send as "None". Lists and records are JSON texts."""

    def __init__(self, name: str, tensor: np.ndarray) -> None:
        datatype = {"integer": "INT64", "boolean": "BOOL"}.get(pd.api.types.infer_dtype(tensor.ravel()), "BYTES")
        values = [value if isinstance(value, bytes) else plain(value) for value in tensor.flat]
        if datatype == "BYTES":
            values = [v if v is None or isinstance(v, str | bytes) else json.dumps(v) for v in values]
        super().__init__(name, list(tensor.shape), datatype, cells(values).reshape(tensor.shape))

    def set_data_from_numpy(self, output_tensor: np.ndarray, binary_data: bool = True) -> None:
        """Encode the values; raise InvalidInput if the format that the client asks for cannot hold them."""
        if binary_data and any(value is None for value in output_tensor.flat):
            raise InvalidInput(f"The output {self.name} has missing values. Ask for it as JSON.")
        if binary_data:
            return super().set_data_from_numpy(output_tensor, binary_data)
        try:
            self._data = [value.decode() if isinstance(value, bytes) else value for value in output_tensor.flat]
        except UnicodeDecodeError:
            raise InvalidInput(f"The output {self.name} is not text. Ask for it as binary data.") from None


def output_of(name: str, tensor: np.ndarray) -> kserve.InferOutput:
    """Return a tensor of the response."""
    if tensor.dtype.kind in "fiub":
        return kserve.InferOutput(name, list(tensor.shape), from_np_dtype(tensor.dtype), tensor)
    return ObjectOutput(name, tensor)


def is_refusal(error: Exception, inputs: Tensors, is_proven: bool) -> bool:
    """Return whether a model's error is about the request. A model `is_proven` once it has answered its example."""
    if isinstance(error, MlflowException) and error.error_code == "INVALID_PARAMETER_VALUE":
        return True
    if is_proven and isinstance(error, ValueError):
        return True
    is_of_values = isinstance(error, ValueError | TypeError | AttributeError | KeyError)
    return is_of_values and any(pd.isna(tensor).any() for tensor in inputs.values())


class ModelEndpoint(kserve.Model):
    """Answers the V2 protocol and the requests of MLflow's own server."""

    def __init__(self, name: str, version: str, folder: str, threads: int, timeout: float | None) -> None:
        super().__init__(name)
        self.version, self.timeout, self.folder = version, timeout, folder
        self.model = PyfuncModel(folder, OUTPUT)
        self.pool = ThreadPoolExecutor(threads) if threads else None
        self.monitor: DriftMonitor | None = None
        self.ready = True

    def try_example(self) -> tuple[Tensors, list[Tensors]]:
        """Return the rows of the model's input example, and its results for them; exit if it fails on them."""
        if (body := example_body(self.model.pyfunc, self.folder)) is None:
            return {}, []
        try:
            whole = inputs_of(body, self.model.inputs)
            self.model.note_categories(whole)
            if (rows := min(MAX_EXAMPLE_ROWS, *map(len, whole.values()))) > EXAMPLE_BATCH:
                inputs = rows_of(whole, 0, rows)
                batches = (rows_of(inputs, start, EXAMPLE_BATCH) for start in range(0, rows, EXAMPLE_BATCH))
                with suppress(Exception):  # a model of a series may need all of it
                    return inputs, [self._outputs(batch) for batch in batches]
            return whole, [self._outputs(whole)]
        except Exception as error:  # whatever the model raises
            sys.exit(f"The model fails on its own input example. {explained(error, body)}")

    def require_prediction_per_row(self, example: Tensors, results: list[Tensors]) -> None:
        """Exit if a scikit-learn model answers the columns of a table, not its rows. Other models may sum rows up."""
        loader = self.model.pyfunc.metadata.flavors["python_function"].get("loader_module")
        if loader != "mlflow.sklearn" or not (self.model.is_table and example):
            return
        rows = min(map(len, example.values()))
        predictions = sum(min(map(len, result.values()), default=0) for result in results)
        if predictions != rows and predictions == len(example) * len(results):
            sys.exit(
                f"The model fails on its own input example. It gives {predictions} predictions for {rows} rows. "
                "A pipeline on texts reads only the column names of a table: log it with a list of texts as its "
                "example, or select the column with a ColumnTransformer."
            )

    def _outputs(self, inputs: Tensors) -> Tensors:
        return named(self.model.predict(self.model.argument(inputs)), OUTPUT)

    def request_to_try(self, example: Tensors) -> bytes | None:
        """Return a body that the model has answered: the first row of the example, else all of a short one."""
        for rows in (1, EXAMPLE_BATCH):
            with suppress(Exception):
                body = orjson.dumps(body_of(rows_of(example, 0, rows), self.model.is_table))
                self._outputs(inputs_of(json.loads(body), self.model.inputs))
                return body
        return None

    def watch(self, example: Tensors, results: list[Tensors], rule: WindowRule) -> None:
        """Count drift against the model's input example, if that is large enough to stand for the training data."""
        if (rows := min(map(len, example.values()), default=0)) < MIN_ROWS:
            print(f"Drift is not measured: the model's input example has {rows} rows, and needs {MIN_ROWS}.")
            return
        outputs = {name: np.concatenate([result[name] for result in results]) for name in results[0]}
        self.monitor = DriftMonitor(self.version, {"input": example, "prediction": outputs}, rule)
        REGISTRY.register(self.monitor)
        print(f"Drift is measured against {rows} rows of training.")

    def get_input_types(self) -> list[dict]:
        return described(self.model.inputs)

    def get_output_types(self) -> list[dict]:
        return described(self.model.outputs)

    async def predict(self, payload: kserve.InferRequest, headers: dict[str, str]) -> kserve.InferResponse:
        def read() -> Tensors:
            return fitted({tensor.name: tensor_of(tensor) for tensor in payload.inputs}, self.model.inputs)

        params = {name: value for name, value in (payload.parameters or {}).items() if name in self.model.params}
        _, outputs = await self._answer(read, params, int(headers.get("content-length", 0)))
        return kserve.InferResponse(
            payload.id or str(uuid.uuid4()),
            self.name,
            [output_of(name, tensor) for name, tensor in outputs.items()],
            model_version=self.version,
            use_binary_outputs=payload.use_binary_outputs,
            requested_outputs=payload.request_outputs,
        )

    async def invocations(self, request: Request) -> Response:
        """Predict, given a JSON body of MLflow's server: dataframe_records, dataframe_split, inputs or instances."""
        try:
            body = json.loads(text := await request.body())
        except (ValueError, RecursionError):
            raise InvalidInput("The body is not JSON.") from None
        return await self._answer_mlflow(body, len(text))

    async def answer_other_body(self, request: Request, error: RequestValidationError) -> Response:
        """Answer a body of MLflow's server at the path of the V2 protocol."""
        body = error.body if isinstance(error.body, dict) else {}
        first = next(iter(body["inputs"]), None) if isinstance(body.get("inputs"), list) else None
        if not body.keys() & FORMATS or (isinstance(first, dict) and "data" in first and "name" in first):
            return await request_validation_exception_handler(request, error)
        try:
            return await self._answer_mlflow(body, int(request.headers.get("content-length", 0)))
        except InvalidInput as refusal:
            return Response(orjson.dumps({"error": str(refusal)}), 400, media_type="application/json")

    async def _answer_mlflow(self, body: Any, size: int) -> Response:
        params = (body.get("params") if isinstance(body, dict) else None) or {}
        if not isinstance(params, dict) or params.keys() - self.model.params:
            raise InvalidInput(f"The model has these params: {', '.join(sorted(self.model.params)) or 'none'}.")
        result, _ = await self._answer(lambda: inputs_of(body, self.model.inputs), params, size)
        answer = {"predictions": plain(result), "model_version": self.version}
        return Response(orjson.dumps(answer), media_type="application/json")

    async def _answer(self, read: Callable[[], Tensors], params: Mapping[str, Any], size: int) -> tuple[Any, Tensors]:
        """Return the model's result for the inputs that `read` returns, as it is and as tensors."""
        try:
            argument = self.model.argument(inputs := read())
        except (ValueError, TypeError, OverflowError) as error:
            raise InvalidInput(f"The request does not fit the model: {error}.") from None
        if self.pool:
            running = asyncio.get_running_loop().run_in_executor(self.pool, self._call, inputs, argument, params)
            result = await asyncio.wait_for(running, self.timeout)  # so that a model that hangs counts as failing
        else:
            result = self._call(inputs, argument, params)
        outputs = named(result, OUTPUT)
        if self.monitor:  # other params make other predictions
            self.monitor.observe({"input": inputs, "prediction": {} if params else outputs}, size)
        return result, outputs

    def _call(self, inputs: Tensors, argument: object, params: Mapping[str, Any]) -> Any:
        try:
            return self.model.predict(argument, params)
        except Exception as error:
            if is_refusal(error, inputs, bool(self.model.pyfunc.metadata.saved_input_example_info)):
                raise InvalidInput(f"The model refuses the request: {str(error)[-1000:]}") from None
            raise


def rows_of(tensors: Tensors, start: int, count: int) -> Tensors:
    """Return some rows of each tensor."""
    return {name: tensor[start : start + count] for name, tensor in tensors.items()}


def is_server_fault(record: logging.LogRecord) -> bool:
    """Return whether to log a record: a refused request is told to its client, and may hold personal data."""
    return not (record.exc_info and isinstance(record.exc_info[1], InvalidInput))


def main() -> None:
    """Load the model, try it on its example, and serve it until the process is told to stop."""
    settings = json.loads(os.environ["SETTINGS"])
    endpoint = ModelEndpoint(
        settings["name"], settings["version"], settings["folder"], settings["threads"], settings.get("timeout")
    )
    example, results = endpoint.try_example()
    endpoint.require_prediction_per_row(example, results)
    # The portal reads this file. It has no path of its own, where every client could read a row of training data.
    if "exampleFile" in settings and example and (body := endpoint.request_to_try(example)):
        Path(settings["exampleFile"]).write_bytes(body)
    if (drift := settings["drift"])["enabled"]:
        rule = WindowRule(drift["windowRows"], drift["windowSeconds"], drift["threshold"])
        try:
            endpoint.watch(example, results, rule)
        except (KeyError, ValueError, TypeError, IndexError) as error:  # such as outputs whose form depends on the rows
            print(f"Drift is not measured: the model's input example cannot be used ({type(error).__name__}).")
    del example, results
    app.add_api_route("/invocations", endpoint.invocations, methods=["POST"])
    app.add_exception_handler(RequestValidationError, endpoint.answer_other_body)
    app.add_middleware(VersionMiddleware, model=endpoint.name, version=endpoint.version)
    server = kserve.ModelServer(enable_grpc=False, enable_latency_logging=False)
    for per_request in ("uvicorn.access", "kserve.trace"):
        logging.getLogger(per_request).setLevel(logging.WARNING)
    logging.getLogger("kserve").addFilter(is_server_fault)
    warnings.filterwarnings("ignore", "ORJSONResponse is deprecated")  # else logged for each request
    start_http_server(settings["metricsPort"])
    server.start([endpoint])


if __name__ == "__main__":
    main()
