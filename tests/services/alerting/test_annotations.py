"""Annotations are rendered as Prometheus renders them."""

from __future__ import annotations

import pytest

from services.alerting.rules.annotations import number, render

LABELS = {"pod": "cache-0", "odd": "{{ $value }}<b>"}


@pytest.mark.parametrize(
    ("template", "text"),
    [
        ("{{ $labels.pod }} uses {{ $value }}", "cache-0 uses 0.9525"),
        ("{{$labels.missing}}|{{ .Labels.pod | toUpper }}", "|CACHE-0"),
        ("{{ $value | humanizePercentage }} {{ humanizePercentage $value }}", "95.25% 95.25%"),
        ('{{ printf "%.1f%%" $value }} {{ $value | printf "%.2f s" }}', "1.0% 0.95 s"),
        ("{{ $value | humanize }} {{ $value | humanizeDuration }}", "952.5m 952.5ms"),
        ("{{ $labels.odd }}", "{{ $value }}<b>"),
        ("{{ with query \"up\" }}{{ end }} {{ $labels.pod", "{{ with query \"up\" }}{{ end }} {{ $labels.pod"),
    ],
)  # fmt: skip
def test_annotation_templates_are_rendered(template, text):
    assert render(template, LABELS, 0.9525) == text


@pytest.mark.parametrize(
    ("value", "text"),
    [
        (1, "1"), (1234567, "1.234567e+06"), (123456.7, "123456.7"), (1e20, "1e+20"), (0.0001, "0.0001"),
        (0.00001234, "1.234e-05"), (1e8, "1e+08"), (0.0, "0"), (-2.5, "-2.5"), (float("nan"), "NaN"),
        (float("inf"), "+Inf"),
    ],
)  # fmt: skip
def test_numbers_are_formatted(value, text):
    assert number(value) == text


@pytest.mark.parametrize(
    ("function", "value", "text"),
    [
        ("humanize", 1234567, "1.235M"), ("humanize", 0, "0"), ("humanize1024", 3 * 1024**3, "3Gi"),
        ("humanizeDuration", 3725, "1h 2m 5s"), ("humanizeDuration", -90061, "-1d 1h 1m 1s"),
        ("humanizeDuration", 59.5, "59.5s"), ("humanizeDuration", 0, "0s"),
    ],
)  # fmt: skip
def test_template_functions_format_the_value(function, value, text):
    assert render(f"{{{{ $value | {function} }}}}", {}, value) == text
