"""Serves one version of an MLflow model with KServe's server. The variable SETTINGS holds its settings as JSON."""

import asyncio
import json
import logging
import os
import sys
import uuid
import warnings
from concurrent.futures import ThreadPoolExecutor

import kserve
import mlflow.pyfunc
import numpy as np
import pandas as pd
from drift_monitor import MIN_ROWS, DriftMonitor, Tensors, WindowRule
from kserve.errors import InvalidInput
from kserve.model_server import app
from kserve.utils.numpy_codec import from_np_dtype
from mlflow.types import DataType, Schema, TensorSpec
from model_tensors import SignatureField, fitted, named
from prometheus_client import REGISTRY, start_http_server
from request_metrics import VersionMiddleware

INPUT, OUTPUT = "input", "predict"  # for tensors that the signature does not name
MAX_EXAMPLE_ROWS, EXAMPLE_BATCH = 5000, 64


def fields_of(schema: Schema | None, unnamed: str) -> list[SignatureField]:
    """Return the fields of one side of a signature."""
    specs, fields = schema.inputs if schema else [], []
    for position, spec in enumerate(specs):
        name = str(spec.name) if spec.name is not None else unnamed if len(specs) == 1 else str(position)
        if isinstance(spec, TensorSpec):
            fields.append(SignatureField(name, spec.type, tuple(spec.shape)))
        elif isinstance(spec.type, DataType):
            dtype = np.dtype(object) if spec.type in (DataType.string, DataType.binary) else spec.type.to_numpy()
            fields.append(SignatureField(name, dtype, is_required=spec.required))
        else:
            fields.append(SignatureField(name, np.dtype(object), (), spec.required))
    return fields


def described(fields: list[SignatureField]) -> list[dict]:
    """Return the fields as the protocol's metadata."""
    return [{"name": one.name, "datatype": from_np_dtype(one.dtype), "shape": list(one.shape)} for one in fields]


def output_of(name: str, tensor: np.ndarray) -> kserve.InferOutput:
    """Return a tensor of the response. Lists and records in it become JSON texts."""
    if tensor.dtype.kind in "OUM":
        nested = list | dict | np.ndarray
        texts = [json.dumps(v, default=lambda v: v.tolist()) if isinstance(v, nested) else v for v in tensor.flat]
        tensor = np.array(texts, dtype=object).reshape(tensor.shape)
    return kserve.InferOutput(name, list(tensor.shape), from_np_dtype(tensor.dtype), tensor)


class PyfuncModel(kserve.Model):
    """An MLflow model of any flavour, by its Python function."""

    def __init__(self, name: str, version: str, folder: str, threads: int, timeout: float | None) -> None:
        super().__init__(name)
        self.version, self.timeout = version, timeout
        self.model = mlflow.pyfunc.load_model(folder, suppress_warnings=True)
        self.schema = self.model.metadata.get_input_schema()
        if self.schema is None:
            sys.exit("The model has no signature. Save it with input_example= or signature=.")
        self.inputs = fields_of(self.schema, INPUT)
        self.pool = ThreadPoolExecutor(threads) if threads else None
        self.monitor: DriftMonitor | None = None
        self.ready = True

    def watch(self, rule: WindowRule) -> None:
        """Count drift against the model's input example, if that is large enough to stand for the training data."""
        example = self.model.input_example
        whole = named([] if example is None else example, INPUT)
        tensors = {name: tensor[:MAX_EXAMPLE_ROWS] for name, tensor in whole.items()}
        rows = min(map(len, tensors.values()), default=0)
        if rows < MIN_ROWS:
            print(f"Drift is not measured: the model's input example has {rows} rows, and needs {MIN_ROWS}.")
            return
        inputs = fitted(tensors, self.inputs)
        results = []
        for start in range(0, rows, EXAMPLE_BATCH):
            batch = {name: tensor[start : start + EXAMPLE_BATCH] for name, tensor in inputs.items()}
            results.append(named(self.model.predict(self._argument(batch)), OUTPUT))
        outputs = {name: np.concatenate([result[name] for result in results]) for name in results[0]}
        self.monitor = DriftMonitor(self.version, {"input": inputs, "prediction": outputs}, rule)
        REGISTRY.register(self.monitor)
        print(f"Drift is measured against {rows} rows of training.")

    def get_input_types(self) -> list[dict]:
        return described(self.inputs)

    def get_output_types(self) -> list[dict]:
        return described(fields_of(self.model.metadata.get_output_schema(), OUTPUT))

    async def predict(self, payload: kserve.InferRequest, headers: dict[str, str]) -> kserve.InferResponse:
        try:
            inputs = fitted({tensor.name: tensor.as_numpy() for tensor in payload.inputs}, self.inputs)
            argument = self._argument(inputs)
        except (ValueError, TypeError, OverflowError) as error:
            raise InvalidInput(f"The request does not fit the model: {error}.") from None
        if self.pool:
            running = asyncio.get_running_loop().run_in_executor(self.pool, self.model.predict, argument)
            result = await asyncio.wait_for(running, self.timeout)  # so that a model that hangs counts as failing
        else:
            result = self.model.predict(argument)
        outputs = named(result, OUTPUT)
        if self.monitor:
            self.monitor.observe({"input": inputs, "prediction": outputs}, int(headers.get("content-length", 0)))
        return kserve.InferResponse(
            payload.id or str(uuid.uuid4()),
            self.name,
            [output_of(name, tensor) for name, tensor in outputs.items()],
            model_version=self.version,
            use_binary_outputs=payload.use_binary_outputs,
            requested_outputs=payload.request_outputs,
        )

    def _argument(self, inputs: Tensors) -> object:
        """Return a copy of the inputs, which a model may change, in the form that it was saved with."""
        if self.schema.is_tensor_spec():
            copies = {name: tensor.copy() for name, tensor in inputs.items()}
            return copies if self.schema.has_input_names() else copies[INPUT]
        keys = zip(self.schema.input_names(), self.inputs, strict=True)
        columns = {key: inputs[field.name] for key, field in keys if field.name in inputs}
        return pd.DataFrame({key: values if values.ndim == 1 else values.tolist() for key, values in columns.items()})


def is_server_fault(record: logging.LogRecord) -> bool:
    """Return whether to log a record: a refused request is told to its client, and may hold personal data."""
    return not (record.exc_info and isinstance(record.exc_info[1], InvalidInput))


def main() -> None:
    """Load the model and serve it until the process is told to stop."""
    settings = json.loads(os.environ["SETTINGS"])
    model = PyfuncModel(
        settings["name"], settings["version"], settings["folder"], settings["threads"], settings.get("timeout")
    )
    if (drift := settings["drift"])["enabled"]:
        try:
            model.watch(WindowRule(drift["windowRows"], drift["windowSeconds"], drift["threshold"]))
        except Exception as error:  # whatever the model raises: it may still answer real requests
            print(f"Drift is not measured: the model's input example cannot be used ({type(error).__name__}).")
    app.add_middleware(VersionMiddleware, model=model.name, version=model.version)
    server = kserve.ModelServer(enable_grpc=False, enable_latency_logging=False)
    for per_request in ("uvicorn.access", "kserve.trace"):
        logging.getLogger(per_request).setLevel(logging.WARNING)
    logging.getLogger("kserve").addFilter(is_server_fault)
    warnings.filterwarnings("ignore", "ORJSONResponse is deprecated")  # else logged for each request
    start_http_server(settings["metricsPort"])
    server.start([model])


if __name__ == "__main__":
    main()
