"""Serves the JSON Schema of the documents. Editors send no token, so it has only the packages of every portal."""

from __future__ import annotations

import json
from functools import cache
from typing import Any

from django.conf import settings
from django.http import HttpRequest, HttpResponse
from django.views.decorators.http import require_safe
from rest_framework import serializers

from anywhere.lib.api.description import HEADERS
from services.policies import registry
from services.sets.rules.schema import for_editors


@require_safe
def serve(request: HttpRequest) -> HttpResponse:
    """Return the schema."""
    return HttpResponse(_text(), content_type="application/json", headers=HEADERS)


@cache
def _text() -> str:
    files = sorted(settings.ROOT.glob("helm-charts/*/values.schema.json"))
    packages = {
        f"anywhere/{file.parent.name}": json.loads(file.read_bytes())
        for file in files
        if file.with_name("package.yaml").exists()
    }
    policies = {name: _fields(kind.spec()) for name, kind in registry.kinds().items()}
    return json.dumps(for_editors(packages, {name: fields for name, fields in policies.items() if fields}))


def _fields(spec: serializers.Serializer[Any]) -> dict[str, Any]:
    fields: dict[str, Any] = {}
    for name, field in spec.fields.items():
        if isinstance(field, serializers.ChoiceField):
            fields[name] = {"enum": list(field.choices)}
        elif isinstance(field, serializers.Serializer):
            fields[name] = {"properties": _fields(field)}
        else:
            fields[name] = {}
    return fields
