"""The images of builds. A runtime is a builder, optionally with a version: "python" or "python-3.12"."""

from __future__ import annotations

from services.builds.rules.recipes import Recipe

GIT = "docker.io/library/buildpack-deps:trixie-scm"
CRANE = "gcr.io/go-containerregistry/crane/debug:v0.22.1"
KANIKO = "ghcr.io/osscontainertools/kaniko:v1.29.0"
_PYTHON, _NODE = "docker.io/library/python:{}-slim", "docker.io/library/node:{}-slim"
_NGINX = "docker.io/nginxinc/nginx-unprivileged:1.30.6"
FIRST_GUESS = "python"
_VERSIONS = {"python": "3.13", "node": "24", "site": "24"}
BUILDERS = {
    "dockerfile": (KANIKO, ""),
    "python": (_PYTHON, _PYTHON),
    "node": (_NODE, _NODE),
    "go": ("docker.io/library/golang:1.27", "docker.io/curlimages/curl:8.22.0"),  # a shell and CA certificates
    "static": (_NGINX, _NGINX),
    "site": (_NODE, _NGINX),
}
_PATH = "/app/venv/bin:/app/src/node_modules/.bin:/app/bin:/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"
_ENV = {"python": {"PYTHONUNBUFFERED": "1"}, "node": {"NODE_ENV": "production", "npm_config_update_notifier": "false"}}


def builder_of(runtime: str) -> str:
    """Return a runtime without its version."""
    return runtime.partition("-")[0]


def guess(recipe: Recipe, last: str) -> str:
    """Return the runtime to start with, given that of the last build. Only the cluster sees the source."""
    if recipe.builder == "auto":
        return last if builder_of(last) in BUILDERS else FIRST_GUESS
    if recipe.builder == builder_of(last):
        return last
    return recipe.builder if recipe.builder in (*BUILDERS, "script") else FIRST_GUESS


def names_of(runtime: str) -> list[str]:
    """Return the runtimes that have the same images."""
    return [runtime, f"{runtime}-{_VERSIONS[runtime]}"] if runtime in _VERSIONS else [runtime]


def images(recipe: Recipe, runtime: str) -> tuple[str, str]:
    """Return the image that builds, and the base of the result."""
    builder, _, version = runtime.partition("-")
    if builder not in BUILDERS:
        return recipe.base, recipe.base
    tool, base = (image.format(version or _VERSIONS.get(builder)) for image in BUILDERS[builder])
    return tool, base


def image_options(recipe: Recipe, runtime: str) -> list[str]:
    """Return the options of `crane mutate` that say how the result runs."""
    if runtime == "script":
        return [f"--env={name}={value}" for name, value in recipe.env.items()]
    env = {"PATH": _PATH, "HOME": "/tmp", **_ENV.get(builder_of(runtime), {})}  # noqa: S108
    options = ["--user=1000", "--workdir=/app/src", "--entrypoint=/bin/sh,/app/start"]
    return options + [f"--env={name}={value}" for name, value in env.items()]


def mirrored(image: str, mirror: str) -> str:
    """Return the name of an image in a mirror, if there is one."""
    return f"{mirror.rstrip('/')}/{image.partition('/')[2]}" if mirror and image else image
