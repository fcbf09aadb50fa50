"""An MLflow model of any flavour, called with what its Python function would get on the machine that trained it."""

import sys
from collections.abc import Mapping
from typing import Any

import mlflow.models
import mlflow.pyfunc
import mlflow.types.schema
import numpy as np
import pandas as pd
from mlflow.types import ColSpec, DataType, Schema, TensorSpec
from mlflow_bodies import UNNAMED
from model_categories import as_categories, category_columns
from model_tensors import SignatureField, Tensors

TEXT = pd.Series(["a"]).dtype  # object before pandas 3
NUMBERS = (DataType.integer, DataType.long, DataType.float, DataType.double)
NO_SIGNATURE = "The model has no signature, and no table, array or list of texts as its example. Pass signature=."


def fields_of(schema: Schema | None, unnamed: str) -> list[SignatureField]:
    """Return the fields of one side of a signature."""
    specs, fields = schema.inputs if schema else [], []
    for position, spec in enumerate(specs):
        name = str(spec.name) if spec.name is not None else unnamed if len(specs) == 1 else str(position)
        if isinstance(spec, TensorSpec):
            fields.append(SignatureField(name, spec.type, tuple(spec.shape)))
        elif isinstance(spec.type, DataType):
            dtype = spec.type.to_numpy()
            takes_null = dtype.kind in "USM" or (dtype.kind == "b" and not spec.required)
            fields.append(SignatureField(name, dtype, (-1,), spec.required, takes_null))
        else:
            items = getattr(spec.type, "dtype", None)
            dtype = items.to_numpy() if isinstance(items, DataType) and items in NUMBERS else np.dtype(object)
            fields.append(SignatureField(name, dtype, (), spec.required))
    return fields


class PyfuncModel:
    """A loaded model, with the fields of its inputs and outputs."""

    def __init__(self, folder: str, unnamed_output: str) -> None:
        self.pyfunc = mlflow.pyfunc.load_model(folder, suppress_warnings=True)
        metadata = self.pyfunc.metadata
        self.takes_list = False
        self.schema = metadata.get_input_schema() or self._schema_of_example()
        self.inputs = fields_of(self.schema, UNNAMED)
        self.outputs = fields_of(metadata.get_output_schema(), unnamed_output)
        self.params = {spec.name for spec in getattr(metadata.get_params_schema(), "params", [])}
        self.is_table = not self.schema.is_tensor_spec()
        names = category_columns(self.pyfunc, self.inputs) if self.is_table else []
        self.categories: dict[str, list[object]] = {name: [] for name in names}  # a known one of each column
        if metadata.signature and self.is_table:
            metadata.signature.inputs = self._enforced()

    def _enforced(self) -> Schema | None:
        """Return what MLflow is to check again. It refuses every category, and booleans that are all missing."""
        if self.categories:
            return None
        any_type = getattr(mlflow.types.schema, "AnyType", None)  # since MLflow 2.19
        return Schema(
            [
                ColSpec(any_type(), spec.name, False) if any_type and field.dtype == bool and field.takes_null else spec
                for spec, field in zip(self.schema.inputs, self.inputs, strict=True)
            ]
        )

    def _schema_of_example(self) -> Schema:
        """MLflow saves no signature for a table with a category column, nor for a pipeline on a list of texts."""
        example = self.pyfunc.input_example
        if isinstance(example, list) and example and all(isinstance(text, str) for text in example):
            self.takes_list = True
            return Schema([TensorSpec(np.dtype(str), (-1,))])
        if not isinstance(example, pd.DataFrame | np.ndarray):
            sys.exit(NO_SIGNATURE)
        return mlflow.models.infer_signature(example).inputs

    def note_categories(self, example: Tensors) -> None:
        """Remember a value of each category column."""
        for name in self.categories.keys() & example.keys():
            self.categories[name] = pd.Series(example[name]).dropna().head(1).tolist()

    def argument(self, inputs: Tensors) -> object:
        """Return a copy of the inputs, which a model may change, in the form that it was saved with."""
        if self.takes_list:
            return inputs[UNNAMED].tolist()
        given = [field for field in self.inputs if field.name in inputs]
        if not self.is_table:
            copies = {field.name: inputs[field.name].astype(field.dtype) for field in given}
            return copies if self.schema.has_input_names() else copies[UNNAMED]
        if len({len(column) for column in inputs.values()}) > 1:
            raise ValueError("the inputs have different numbers of rows")
        keys = dict(zip(self.inputs, self.schema.input_names(), strict=True))
        return pd.DataFrame({keys[field]: self._column(field, inputs[field.name]) for field in given})

    def _column(self, field: SignatureField, values: np.ndarray) -> object:
        column = pd.Series(values, dtype=TEXT) if field.dtype.kind == "U" else values
        if field.name in self.categories:
            return as_categories(pd.Series(column), self.categories[field.name])
        return column

    def predict(self, argument: object, params: Mapping[str, Any] | None = None) -> Any:
        """Return what the model returns."""
        return self.pyfunc.predict(argument, params=params) if params else self.pyfunc.predict(argument)
