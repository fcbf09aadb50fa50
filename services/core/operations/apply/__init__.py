"""Applying the desired state: install, change, upgrade and roll back."""
