"""Decides from the files of a source how it is built and started. Nothing of the source is run."""
