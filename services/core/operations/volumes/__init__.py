"""The volumes of a service: expanded, kept after an uninstall, and restored."""
