"""The health of a whole release: one verdict with its main cause, and the display data for its objects."""

from anywhere.kubernetes.release_health.causes import cause
from anywhere.kubernetes.release_health.rollup import service_health, waits_for_work
from anywhere.kubernetes.release_health.rows import objects_seen, workload_rows

__all__ = ["cause", "objects_seen", "service_health", "waits_for_work", "workload_rows"]
