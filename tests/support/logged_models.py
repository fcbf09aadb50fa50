"""Saves models as people log them, with the answers that they give on this machine: logged_models.py FOLDER NAME…

It runs in a model's own environment. Beside each model, NAME.json has rows to send, and for each row the answer of the
object that was trained. That answer has passed through neither MLflow nor any code of the server.
"""

import base64
import datetime
import json
import sys
from collections.abc import Callable
from pathlib import Path
from typing import Any

import lightgbm
import mlflow
import numpy as np
import pandas as pd
import pydantic
import xgboost
from sklearn.compose import make_column_transformer
from sklearn.ensemble import RandomForestClassifier
from sklearn.feature_extraction.text import TfidfVectorizer
from sklearn.impute import SimpleImputer
from sklearn.linear_model import LogisticRegression
from sklearn.pipeline import make_pipeline
from sklearn.preprocessing import OneHotEncoder

RANDOM = np.random.default_rng(0)
SAVING = {"pip_requirements": []}
PICKLED = {**SAVING, "serialization_format": "cloudpickle"}
Logged = tuple[Any, Callable[[Any], Any]]  # new rows, and the local prediction


def customers(rows: int) -> tuple[pd.DataFrame, pd.Series]:
    """Return customers, and a score that depends on every column and on its gaps."""
    table = pd.DataFrame(
        {
            "the plan": RANDOM.choice(np.array(["basic", "basic", "pro", "größer", np.nan], object), rows).tolist(),
            "area": RANDOM.choice([10, 20, 30], rows),
            "age": np.where(RANDOM.random(rows) < 0.2, np.nan, RANDOM.normal(size=rows)),
            "is_new": RANDOM.random(rows) < 0.5,
        }
    )
    plan = table["the plan"].map({"basic": 0, "pro": 3, "größer": -2}).fillna(1)
    return table, plan + (table.area == 20) * 2 + table.age.fillna(2) + table.is_new


def categorized(table: pd.DataFrame) -> pd.DataFrame:
    """Return the customers with categories, in another order than a request would give them."""
    plans, areas = pd.CategoricalDtype(["pro", "größer", "basic"]), pd.CategoricalDtype([30, 10, 20])
    return table.astype({"the plan": plans, "area": areas})


def pipeline(folder: str) -> Logged:
    """Text, categories and missing values. MLflow infers no signature, because of the category."""

    def with_notes(rows: int) -> tuple[pd.DataFrame, pd.Series]:
        table, score = customers(rows)
        notes = np.where(score + RANDOM.normal(size=rows) > 2, "it's too expensive", 'a "good" price')
        return table.assign(note=notes.tolist()).astype({"area": "category"}), score

    plans = make_pipeline(SimpleImputer(strategy="most_frequent"), OneHotEncoder(handle_unknown="ignore"))
    columns = make_column_transformer(
        (plans, ["the plan"]), (OneHotEncoder(), ["area"]), (SimpleImputer(), ["age"]), (TfidfVectorizer(), "note"),
        remainder="passthrough",
    )  # fmt: skip
    table, score = with_notes(600)
    model = make_pipeline(columns, LogisticRegression()).fit(table, score > 2)
    mlflow.sklearn.save_model(model, folder, input_example=table, pyfunc_predict_fn="predict_proba", **PICKLED)
    return with_notes(40)[0], model.predict_proba


def texts(folder: str) -> Logged:
    """A pipeline on a list of texts, for which MLflow infers no signature either."""
    reviews = ["a good film", "a bad film", "good acting", "bad, bad acting"]
    model = make_pipeline(TfidfVectorizer(), LogisticRegression()).fit(reviews, [True, False, True, False])
    mlflow.sklearn.save_model(model, folder, input_example=reviews, **PICKLED)
    return ["good", "", "bad"], model.predict


def texts_in_table(folder: str) -> Logged:
    """A pipeline on texts with a table as its example, of which it reads only the column's name."""
    table = pd.DataFrame({"review": ["a good film", "a bad film", "good acting"]})
    model = make_pipeline(TfidfVectorizer(), LogisticRegression()).fit(table["review"], [True, False, True])
    mlflow.sklearn.save_model(model, folder, input_example=table, **PICKLED)
    return [], list


def lightgbm_classifier(folder: str) -> Logged:
    """Categories, with a signature that calls them text and integer."""
    table, score = customers(600)
    model = lightgbm.LGBMClassifier(verbose=-1, n_jobs=1).fit(categorized(table), np.where(score > 2, "goes", "stays"))
    signature = mlflow.models.infer_signature(table)
    mlflow.lightgbm.save_model(model, folder, input_example=table, signature=signature, **PICKLED)
    return categorized(customers(40)[0]), model.predict


def lightgbm_booster(folder: str) -> Logged:
    """LightGBM's own interface and file format."""
    table, score = customers(600)
    model = lightgbm.train({"verbose": -1, "num_threads": 1}, lightgbm.Dataset(categorized(table), score))
    mlflow.lightgbm.save_model(model, folder, input_example=categorized(table).head(30), **SAVING)
    return categorized(customers(40)[0]), model.predict


def xgboost_regressor(folder: str) -> Logged:
    """Categories, of which the one of integers has gaps too."""

    def with_gaps(table: pd.DataFrame) -> pd.DataFrame:
        return categorized(table).assign(area=lambda rows: rows.area.mask(rows.index % 7 == 0))

    table, score = customers(600)
    model = xgboost.XGBRegressor(enable_categorical=True, n_estimators=20, n_jobs=1).fit(with_gaps(table), score)
    mlflow.xgboost.save_model(model, folder, input_example=with_gaps(table).head(30), **SAVING)
    return with_gaps(customers(40)[0]), model.predict


def forest(folder: str) -> Logged:
    """A matrix, and an example of rows that the model knows by heart."""
    rows = RANDOM.normal(size=(2000, 3))
    model = RandomForestClassifier(30, random_state=0).fit(rows, rows[:, 0] + RANDOM.normal(size=2000) > 0)
    mlflow.sklearn.save_model(model, folder, input_example=rows, pyfunc_predict_fn="predict_proba", **PICKLED)
    return RANDOM.normal(size=(40, 3)), model.predict_proba


class MirrorModel(mlflow.pyfunc.PythonModel):
    """Returns each column, the Python value that it saw in each cell, and the types that only outputs have."""

    def predict(self, context, model_input, params=None):
        seen = {f"seen {name}": [repr(cell) for cell in model_input[name].tolist()] for name in model_input}
        count = model_input["count"]
        return model_input.assign(
            **seen,
            text_type=str(model_input["text"].dtype),
            label=model_input["text"].astype("category"),
            odd=count.astype("Int64").where(count % 2 == 1),
            later=model_input["time"].dt.tz_localize("UTC"),
            scaled=count % 10 * (params or {}).get("factor", 1),
        )


def every_type(folder: str) -> Logged:
    """A Python function over every type of column that a signature has."""
    table = pd.DataFrame(
        {
            "text": ["007", np.nan, "nan", "", "größer 😀"],
            "count": [2**62 + 1, -1, 0, 4, 5],
            "small": np.array([1, 2, 3, 4, -(2**31)], "int32"),
            "double": [0.1, np.nan, 1e300, 2.0, -0.5],
            "single": np.array([0.1, 2, np.nan, 3, 4], "float32"),
            "flag": [True, False, True, False, False],
            "maybe": [True, np.nan, False, True, False],
            "time": pd.to_datetime([0, None, 1_700_000_000_123_456_789, 86_400 * 10**9, 1000]),
            "blob": [b"a\0", b"", b"bc", b"d", b"e"],
            "numbers": [[1.0, 2.5], [3.0], [4.0, 5.0], [6.0], [7.0]],
            "record": [{"city": name} for name in "abcde"],
        }
    )
    signature = mlflow.models.infer_signature(table, params={"factor": 1})
    model = MirrorModel()
    mlflow.pyfunc.save_model(folder, python_model=model, signature=signature, input_example=table, **SAVING)
    return table, lambda rows: model.predict(None, rows)


class TypedQuestion(pydantic.BaseModel):
    """The input of a model with type hints."""

    text: str
    limit: int | None = None


class HintedModel(mlflow.pyfunc.PythonModel):
    """Takes and returns no table."""

    def predict(self, model_input: list[TypedQuestion]) -> list[list[str]]:
        return [question.text.split()[: question.limit] for question in model_input]


def type_hints(folder: str) -> Logged:
    """A Python function as MLflow 3 recommends to write it."""
    rows = [{"text": "one two three", "limit": 2}, {"text": "four", "limit": None}, {"text": "a b c", "limit": 3}]
    mlflow.pyfunc.save_model(folder, python_model=HintedModel(), input_example=rows, **SAVING)
    return rows, HintedModel().predict


class BrokenModel(mlflow.pyfunc.PythonModel):
    """Fails on the last row of its example, and quotes it."""

    def predict(self, context, model_input, params=None):
        return [float(text) for text in model_input["income"]]


def broken(folder: str) -> Logged:
    """A model that cannot predict its own example."""
    table = pd.DataFrame({"income": ["1"] * 99 + ["ann@example.org"]})
    signature = mlflow.models.infer_signature(table)
    mlflow.pyfunc.save_model(folder, python_model=BrokenModel(), signature=signature, input_example=table, **SAVING)
    return [], list


def as_json(value: Any) -> Any:
    """Return a value as a client writes it."""
    if isinstance(value, pd.DataFrame):
        columns = {name: value[name].astype(object).tolist() for name in value}
        value = [dict(zip(columns, row, strict=True)) for row in zip(*columns.values(), strict=True)]
    if isinstance(value, dict):
        return {key: as_json(item) for key, item in value.items()}
    if isinstance(value, list | np.ndarray):
        return [as_json(item) for item in value]
    if pd.isna(value):
        return None
    if isinstance(value, bytes):
        return base64.b64encode(value).decode()
    if isinstance(value, datetime.datetime):
        return value.isoformat()
    return value.item() if isinstance(value, np.generic) else value


if __name__ == "__main__":
    for name in sys.argv[2:]:
        rows, predict = globals()[name](f"{sys.argv[1]}/{name}")
        case = {"pandas": pd.__version__, "rows": as_json(rows), "answers": as_json(predict(rows))}
        Path(sys.argv[1], f"{name}.json").write_text(json.dumps(case))
