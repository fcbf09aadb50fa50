"""Counts a replica's inputs and predictions into the training bins, in windows, and reports them to Prometheus."""

import logging
import threading
import time
from collections.abc import Callable, Iterator, Mapping
from dataclasses import dataclass
from itertools import islice

import numpy as np
from drift_bins import CategoryBins, QuantileBins, bins_of, psi
from model_tensors import Tensors
from prometheus_client.core import CounterMetricFamily, GaugeMetricFamily, Metric

MIN_ROWS = 500  # with fewer, chance alone exceeds the usual threshold
COLLAPSED = 0.99  # a model that puts this share of its predictions in one bin is broken, not unsure
MAX_FEATURES = {"input": 50, "prediction": 10}
BATCH_ROWS = 256  # counting this many rows costs little more than counting one
BATCH_BYTES = 4 << 20

logger = logging.getLogger(__name__)


@dataclass(frozen=True)
class WindowRule:
    """A window closes when it has both the rows and the seconds; it has drifted with a PSI above the threshold."""

    rows: int
    seconds: float
    threshold: float


class WatchedFeature:
    """The counts of one column of a tensor."""

    def __init__(self, name: str, column: int, bins: QuantileBins | CategoryBins, training: np.ndarray) -> None:
        self.name, self.column, self.bins = name, column, bins
        self.training = bins.count(training) / len(training)
        self.total = np.zeros(len(bins.labels), dtype=np.int64)
        self.before_window = self.total.copy()
        self.last_window: np.ndarray | None = None
        self.drifted_windows = 0
        self.is_calibrated = False

    def close_window(self, rule: WindowRule, may_calibrate: bool = False) -> None:
        """Compare the window with training and begin the next, unless too few requests had this feature.

        A model is surer of the rows that it was trained on than of new ones, and a forest by far. So the first window
        that `may_calibrate`, since its inputs are like those of training, replaces a reference that it differs from.
        """
        counts = self.total - self.before_window
        if counts.sum() >= rule.rows:
            self.last_window, self.before_window = counts / counts.sum(), self.total.copy()
            if may_calibrate and not self.is_calibrated and self.last_window.max() < COLLAPSED:
                self.is_calibrated = True
                if psi(self.training, self.last_window) > rule.threshold / 2:
                    self.training = self.last_window
            has_drifted = psi(self.training, self.last_window) > rule.threshold
            self.drifted_windows = self.drifted_windows + 1 if has_drifted else 0


def features_of(tensors: Tensors) -> Iterator[tuple[str, WatchedFeature]]:
    """Yield each column that can be watched with the name of its tensor. Images and sequences have none."""
    for name, tensor in tensors.items():
        if tensor.ndim not in (1, 2) or len(tensor) < MIN_ROWS:
            continue
        columns = tensor.reshape(len(tensor), -1).T
        for column, values in enumerate(columns):
            if bins := bins_of(values):
                yield name, WatchedFeature(name if len(columns) == 1 else f"{name}[{column}]", column, bins, values)


class DriftMonitor:
    """A Prometheus collector. Tensors are given by kind: input or prediction."""

    def __init__(
        self,
        version: str,
        training: Mapping[str, Tensors],
        rule: WindowRule,
        clock: Callable[[], float] = time.monotonic,
    ) -> None:
        self.version, self.rule, self.clock = version, rule, clock
        self.features: dict[tuple[str, str], list[WatchedFeature]] = {}
        for kind, tensors in training.items():
            for name, feature in islice(features_of(tensors), MAX_FEATURES[kind]):
                self.features.setdefault((kind, name), []).append(feature)
        self.pending: list[Mapping[str, Tensors]] = []
        self.rows = self.counted_rows = self.rows_before_window = self.pending_bytes = 0
        self.window_start = clock()
        self.lock = threading.Lock()

    def observe(self, tensors: Mapping[str, Tensors], size: int = 0) -> None:
        """Record an answered request of `size` bytes. The arrays must not change afterwards."""
        with self.lock:
            self.pending.append(tensors)
            self.pending_bytes += size
            self.rows += len(next(iter(tensors["input"].values())))
            if self.rows - self.counted_rows >= BATCH_ROWS or self.pending_bytes >= BATCH_BYTES or self._is_due():
                self._count()

    def _is_due(self) -> bool:
        has_rows = self.rows - self.rows_before_window >= self.rule.rows
        return has_rows and self.clock() - self.window_start >= self.rule.seconds

    def _count(self) -> None:
        requests, self.pending, self.counted_rows, self.pending_bytes = self.pending, [], self.rows, 0
        for (kind, name), features in self.features.items():
            if parts := [request[kind][name] for request in requests if name in request[kind]]:
                try:
                    table = np.concatenate(parts)
                    for feature in features:
                        feature.total += feature.bins.count(table.reshape(len(table), -1)[:, feature.column])
                except (ValueError, TypeError, IndexError):
                    logger.warning("The %s %s has another shape or type than in training: not counted.", kind, name)
        if self._is_due():
            self.rows_before_window, self.window_start = self.rows, self.clock()
            inputs, predictions = self._of_kind("input"), self._of_kind("prediction")
            for feature in inputs:
                feature.close_window(self.rule)
            for feature in predictions:
                feature.close_window(self.rule, may_calibrate=not any(one.drifted_windows for one in inputs))

    def _of_kind(self, kind: str) -> list[WatchedFeature]:
        return [feature for key, features in self.features.items() if key[0] == kind for feature in features]

    def collect(self) -> list[Metric]:
        """Return the current metrics."""
        of_feature = ["version", "kind", "feature"]
        of_bin = [*of_feature, "bin", "range"]
        rows = CounterMetricFamily("model_rows", "Rows that were predicted.", labels=["version"])
        values = CounterMetricFamily("model_values", "Values in the bin.", labels=of_bin)
        training = GaugeMetricFamily("model_training_share", "Share of the bin in training.", labels=of_bin)
        window = GaugeMetricFamily("model_window_share", "Share of the bin in the last window.", labels=of_bin)
        index = GaugeMetricFamily("model_drift_psi", "PSI of the last window.", labels=of_feature)
        drifted = GaugeMetricFamily("model_drift_windows", "Windows in a row above the threshold.", labels=of_feature)
        with self.lock:
            self._count()
            rows.add_metric([self.version], self.rows)
            for (kind, _), features in self.features.items():
                for feature in features:
                    labels = [self.version, kind, feature.name]
                    drifted.add_metric(labels, feature.drifted_windows)
                    per_bin = [(values, feature.total), (training, feature.training)]
                    if feature.last_window is not None:
                        index.add_metric(labels, psi(feature.training, feature.last_window))
                        per_bin.append((window, feature.last_window))
                    for family, numbers in per_bin:
                        for position, text in enumerate(feature.bins.labels):
                            family.add_metric([*labels, f"{position:02}", text], float(numbers[position]))
        return [rows, values, training, window, index, drifted]
