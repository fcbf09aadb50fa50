"""Namespaces of a cluster that its organization offers to others, with quotas."""
