"""Restores the pandas categories that boosted trees were trained on. Neither JSON nor a signature has that type."""

from collections.abc import Sequence
from typing import Any

import pandas as pd
from model_tensors import SignatureField


def category_columns(model: Any, fields: Sequence[SignatureField]) -> list[str]:
    """Return the columns that a model of LightGBM or XGBoost needs as categories.

    Only a model that has stored its categories qualifies. Any other would read the codes of the request's own.
    """
    flavours = model.metadata.flavors
    if "lightgbm" not in flavours and "xgboost" not in flavours:
        return []
    raw = model.get_raw_model()
    if "xgboost" in flavours:
        booster = raw.get_booster() if hasattr(raw, "get_booster") else raw
        if not hasattr(booster, "get_categories") or booster.get_categories().empty():  # before XGBoost 3.1
            return []
        return [field.name for field, kind in zip(fields, booster.feature_types, strict=False) if kind == "c"]
    booster = getattr(raw, "booster_", raw)
    declared = booster.params.get("categorical_column") or booster.params.get("categorical_feature") or []
    texts = [field.name for field in fields if field.dtype.kind == "U"]
    both = [field.name for place, field in enumerate(fields) if place in declared or field.name in texts]
    return next((names for names in (texts, both) if len(names) == len(booster.pandas_categorical or [])), [])


def as_categories(column: pd.Series, examples: Sequence[object]) -> pd.Categorical:
    """Return the column as categories. The examples give them a type even when every value is missing."""
    present = [value for value in dict.fromkeys([*examples, *column.tolist()]) if not pd.isna(value)]
    if all(isinstance(value, float) and value.is_integer() for value in present):  # integers beside a missing one
        present = [int(value) for value in present]
    return pd.Categorical(column, categories=present)
