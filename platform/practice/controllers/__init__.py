"""The controllers of a practice cluster: one reconciler per kind, one queue per cluster."""
