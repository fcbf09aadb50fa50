"""Reads for sets."""
