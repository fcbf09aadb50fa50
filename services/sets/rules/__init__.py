"""The file format of sets. Pure."""
