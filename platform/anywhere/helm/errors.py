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
    """The chart itself says what is wrong with the values, by `fail` or `required`."""


class ChartTooHeavy(InvalidChart):
    """Rendering the chart takes more memory or time than Helm may use."""

    code = "chart.too_heavy"
    title = "Rendering the chart exceeds the limits"
    whose = "package"


class InvalidName(GatewayError):
    """A release, a namespace or a chart path is not one the portal gives to Helm."""

    code = "release.invalid_name"
    http_status = 422
    title = "This name cannot be used"
    whose = "yours"


class ReleaseBusy(GatewayError):
    """Helm's storage says another operation on this release has not ended."""

    code = "release.busy"
    http_status = 409
    title = "Another operation on this release has not ended"


class HelmFailed(GatewayError):
    """Helm ended with an error that is none of the others; the detail is its last message."""

    code = "helm.failed"
    title = "Helm did not finish"
