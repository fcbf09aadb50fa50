"""The errors of charts, releases and Helm itself."""

from __future__ import annotations

from anywhere.kubernetes.errors import GatewayError


class InvalidChart(GatewayError):
    """The chart cannot be rendered with these values; the detail is Helm's own message."""

    code = "chart.invalid"
    http_status = 422
    title = "The chart cannot be rendered with these values"
    whose = "yours"
    place = ""  # file:line of the template, when the detail does not name it


class RefusedByChart(InvalidChart):
    """The chart rejects the values with its own message, through `fail` or `required`."""


class ChartTooHeavy(InvalidChart):
    """Rendering the chart takes more memory or time than Helm may use."""

    code = "chart.too_heavy"
    title = "Rendering the chart exceeds the limits"
    whose = "package"


class PortalBusy(GatewayError):
    """Helm ran out of time before it had used the CPU time that a chart may take."""

    code = "portal.busy"
    http_status = 503
    title = "The portal is too busy to render the chart"
    whose = "ours"
    retryable = True


class InvalidName(GatewayError):
    """The release name, namespace or chart path is not valid for Helm."""

    code = "release.invalid_name"
    http_status = 422
    title = "This name cannot be used"
    whose = "yours"


class ReleaseBusy(GatewayError):
    """Helm's storage says another operation on this release has not ended."""

    code = "release.busy"
    http_status = 409
    title = "Another operation on this release is in progress"


class HelmFailed(GatewayError):
    """Helm failed with an error that has no more specific code; the detail is its last message."""

    code = "helm.failed"
    title = "Helm did not finish"
