"""The gate between a model registry and a model server, and retraining on drift."""
