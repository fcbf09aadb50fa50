"""The variables of a build."""

from __future__ import annotations

import json
import re
from collections.abc import Mapping
from typing import Any

from anywhere.kubernetes.objects import mapping_at, text_at, value_at
from anywhere.lib import redact
from services.builds.rules.recipes import Recipe

NAME = re.compile(r"(?a)[A-Za-z_]\w{0,99}")
PROXIES = ("http_proxy", "https_proxy", "no_proxy")
_SECRET_NAME = re.compile(r"(?i)token|secret|pass|auth|key")


def secrets_in(variables: Mapping[str, str]) -> set[str]:
    """Return the texts to mask."""
    named = {value for name, value in variables.items() if _SECRET_NAME.search(name)}
    return named.union(*map(redact.secrets_in, variables.values())) - {""}


def with_proxy(shared: Mapping[str, str], proxy: Mapping[str, str]) -> dict[str, str]:
    """Return the organization's variables with those of its proxy; one that it has set itself wins in both cases."""
    own = {name.lower() for name in shared}
    return {name: value for name, value in proxy.items() if name.lower() not in own} | dict(shared)


def of_build(recipe: Recipe, shared: Mapping[str, str], values: Mapping[str, Any]) -> dict[str, str]:
    """Return the organization's variables above the service's `env`; of its `secrets`, only the names.

    A package's own script builds anybody's repository, such as that of a launch link, so it gets no secret then.
    """
    if recipe.builder == "script":
        return {name: value for name, value in shared.items() if not (recipe.url and secrets_in({name: value}))}
    own = {
        name: value if isinstance(value, str) else json.dumps(value)
        for name, value in mapping_at(values, "env").items()
        if NAME.fullmatch(name) and name.lower() not in ("path", "home", *PROXIES)
    }
    if text_at(values, "ingress", "host") and value_at(values, "ingress", "enabled"):
        host, path = (text_at(values, "ingress", key) for key in ("host", "path"))
        is_secure = text_at(values, "ingress", "tls") or text_at(values, "ingress", "gateway")
        url = f"http{'s' if is_secure else ''}://{host}{path.removesuffix('/')}"  # as the chart makes it
        for name, text in {"ANYWHERE_APP_HOST": host, "ANYWHERE_APP_URL": url}.items():
            own = {name: text} | {key: value.replace(f"${{{name}}}", text) for key, value in own.items()}
    return {**own, **shared, "APP_SECRET_NAMES": " ".join(filter(NAME.fullmatch, mapping_at(values, "secrets")))}
