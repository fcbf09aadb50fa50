"""Importing this module registers the sources of alerts about services."""

from services.alerting.selectors import (  # noqa: F401
    health_observations,
    received_alerts,
    role_observations,
    rule_observations,
    volume_observations,
)
