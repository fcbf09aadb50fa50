"""Finds the parts of our apps by their names, so that the list in the settings is the only place that names them."""

from __future__ import annotations

from importlib import import_module
from importlib.util import find_spec
from types import ModuleType

from django.conf import settings


def api_modules(name: str) -> list[ModuleType]:
    """Return the module `api.<name>` of each app that has one."""
    names = [f"{app}.api.{name}" for app in settings.APPS if find_spec(f"{app}.api")]
    return [import_module(module) for module in names if find_spec(module)]
