"""Waiting for hooks and workloads, and the causes of their failure."""
