"""Minimal app configs for the watcher: models only, without what the web and worker processes register."""

from __future__ import annotations

import django
from django.apps import AppConfig
from django.conf import settings


class AccountTables(AppConfig):
    """The tables of accounts."""

    name, label, default_auto_field = "anywhere.accounts", "accounts", "django.db.models.BigAutoField"


class OperationTables(AppConfig):
    """The tables of operations."""

    name, label, default_auto_field = "anywhere.operations", "operations", "django.db.models.BigAutoField"


class AlertTables(AppConfig):
    """The tables of alerts."""

    name, label, default_auto_field = "anywhere.alerts", "alerts", "django.db.models.BigAutoField"


class ClusterTables(AppConfig):
    """The tables of clusters."""

    name, label, default_auto_field = "anywhere.clusters", "clusters", "django.db.models.BigAutoField"


class CatalogTables(AppConfig):
    """The tables of the catalog."""

    name, label, default_auto_field = "catalog", "catalog", "django.db.models.BigAutoField"


class ServiceTables(AppConfig):
    """The tables of services."""

    name, label, default_auto_field = "services.core", "services", "django.db.models.BigAutoField"


class ApprovalTables(AppConfig):
    """The tables of approvals, which the gate reads before it serves a page."""

    name, label, default_auto_field = "services.approvals", "approvals", "django.db.models.BigAutoField"


def set_up(*more: type[AppConfig]) -> None:
    """Set up Django with the models only, which halves its memory use."""
    tables: list[type[AppConfig]] = [
        AccountTables,
        OperationTables,
        AlertTables,
        ClusterTables,
        CatalogTables,
        ServiceTables,
    ]
    own = [f"{__name__}.{config.__name__}" for config in (*tables, *more)]
    django_apps = ("auth", "contenttypes", "sessions")
    settings.INSTALLED_APPS = [*(f"django.contrib.{name}" for name in django_apps), *own]
    django.setup()
