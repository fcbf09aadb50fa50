"""Bins made from the training values of one feature, and the population stability index (PSI) over them."""

from collections import Counter
from itertools import pairwise

import numpy as np
import pandas as pd

BINS = 10
RARE = 0.01  # a category with a smaller share has no bin: it would add noise, and may identify a person
EMPTY = 1e-4  # the share that stands in for an empty bin, whose logarithm is infinite


class QuantileBins:
    """Deciles of a number, and a bin for missing values."""

    def __init__(self, training: np.ndarray) -> None:
        finite = training[np.isfinite(training)].astype(float)
        distinct = np.unique(finite)
        deciles = np.quantile(finite, np.arange(1, BINS) / BINS, method="lower")
        below = np.unique(np.minimum(distinct.searchsorted(deciles), len(distinct) - 2))
        # An edge lies between two training values, so rounding never moves a frequent value to another bin.
        edges = (distinct[below] + distinct[below + 1]) / 2
        self.limits = np.append(edges, np.inf)
        digits = next((n for n in range(3, 17) if len({f"{edge:.{n}g}" for edge in edges}) == len(edges)), 17)
        texts = [f"{float(f'{edge:.{digits}g}'):.16g}" for edge in edges]
        self.labels = [f"≤ {texts[0]}", *(f"{a} to {b}" for a, b in pairwise(texts)), f"> {texts[-1]}", "(missing)"]

    def count(self, values: np.ndarray) -> np.ndarray:
        """Return the number of values in each bin."""
        ends = np.sort(values.astype(float)).searchsorted(self.limits, side="right")  # NaN sorts last
        totals = np.concatenate(([0], ends, [len(values)]))
        return totals[1:] - totals[:-1]


class CategoryBins:
    """The most frequent values, a bin for all others and one for missing values."""

    def __init__(self, training: np.ndarray) -> None:
        frequent = categories(training).most_common(BINS)
        self.names = sorted(name for name, count in frequent if count >= RARE * len(training))
        self.labels = [*(name[:60] for name in self.names), "(other)", "(missing)"]

    def count(self, values: np.ndarray) -> np.ndarray:
        """Return the number of values in each bin."""
        counts = categories(values)
        known = [counts[name] for name in self.names]
        return np.array([*known, counts.total() - sum(known), len(values) - counts.total()])


def categories(values: np.ndarray) -> Counter[str]:
    """Return how often each value occurs, by its text, without missing values."""
    counts: Counter[str] = Counter()
    for value, count in Counter(values[~pd.isna(values)].tolist()).items():
        counts[f"{value:.6g}" if isinstance(value, float) else str(value)] += count
    return counts


def bins_of(training: np.ndarray) -> QuantileBins | CategoryBins | None:
    """Return the bins that suit the values; None for times, which always drift, and for nested values."""
    if training.dtype.kind in "iuf" and len(np.unique(training[np.isfinite(training)])) > BINS:
        return QuantileBins(training)
    if training.dtype.kind in "iufb" or pd.api.types.infer_dtype(training) in ("string", "boolean"):
        return CategoryBins(training)
    return None


def psi(training: np.ndarray, live: np.ndarray) -> float:
    """Return the PSI of two lists of shares."""
    training, live = np.maximum(training, EMPTY), np.maximum(live, EMPTY)
    return float(((live - training) * np.log(live / training)).sum())
