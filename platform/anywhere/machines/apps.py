"""The machines app."""

from __future__ import annotations

from django.apps import AppConfig


class MachinesConfig(AppConfig):
    """Configuration of the machines app."""

    name = "anywhere.machines"
    label = "machines"
