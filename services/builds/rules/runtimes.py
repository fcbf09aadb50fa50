"""The images of builds."""

from __future__ import annotations

import shlex

from services.builds.rules.planning.plan import BuildPlan
from services.builds.rules.recipes import Recipe

GIT = "docker.io/library/buildpack-deps:trixie-scm"
CRANE = "gcr.io/go-containerregistry/crane/debug:v0.22.1"
KANIKO = "ghcr.io/osscontainertools/kaniko:v1.29.1"
# Not the slim variants: these have a compiler, git, and libraries such as libpq that the result needs too.
_PYTHON, _NODE, _RUBY = "docker.io/library/python:{}", "docker.io/library/node:{}", "docker.io/library/ruby:{}"
GRADLE = "docker.io/library/gradle:jdk{}"
_NGINX = "docker.io/nginx/nginx-unprivileged:1.30.8"
BUILDERS = {
    "dockerfile": (KANIKO, ""),
    "python": (_PYTHON, _PYTHON),
    "node": (_NODE, _NODE),
    "go": ("docker.io/library/golang:{}", GIT),  # the same C library, a shell and CA certificates
    "java": ("docker.io/library/maven:3-eclipse-temurin-{}", "docker.io/library/eclipse-temurin:{}-jre"),
    "ruby": (_RUBY, _RUBY),
    "static": (_NGINX, _NGINX),
    "site": (_NODE, _NGINX),
}
_PATH = "/app/bin:/opt/java/openjdk/bin:/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"
_ENV = {
    "python": {"PYTHONUNBUFFERED": "1", "FORWARDED_ALLOW_IPS": "*"},
    "node": {"NODE_ENV": "production", "npm_config_update_notifier": "false", "HOST": "0.0.0.0"},  # noqa: S104
    "java": {"JDK_JAVA_OPTIONS": "-XX:MaxRAMPercentage=60"},
    "ruby": {
        "BUNDLE_PATH": "/app/bundle", "BUNDLE_WITHOUT": "development:test", "RAILS_ENV": "production",
        "RACK_ENV": "production", "RAILS_LOG_TO_STDOUT": "1", "RAILS_SERVE_STATIC_FILES": "1",
    },
}  # fmt: skip


def images(recipe: Recipe, plan: BuildPlan) -> tuple[str, str]:
    """Return the image that builds, and the base of the result."""
    if plan.builder.value not in BUILDERS:
        return recipe.base, recipe.base
    tool, base = (image.format(plan.version.value) for image in BUILDERS[plan.builder.value])
    return GRADLE.format(plan.version.value) if plan.manager.value == "gradle" else tool, base


def build_variables(plan: BuildPlan) -> dict[str, str]:
    """Return what build.sh reads. The start command in the image serves whoever runs it without the chart."""
    web = plan.processes.get("web")
    start = f'exec sh -c {shlex.quote(web.value)} sh "$@"' if web and "/app/start" not in web.value else ""
    commands = {"MANAGER": plan.manager.value, "INSTALL": plan.install.value, "BUILD": plan.build.value}
    return {f"PLAN_{name}": text for name, text in {**commands, "WORKDIR": plan.workdir, "START": start}.items()}


def image_options(recipe: Recipe, plan: BuildPlan) -> list[str]:
    """Return the options of `crane mutate` that say how the result runs."""
    if plan.builder.value == "script":
        return [f"--env={name}={value}" for name, value in recipe.env.items()]
    workdir = "/app/src" if plan.builder.value == "site" else f"/app/src/{plan.workdir}".rstrip("/")
    programs = dict.fromkeys(f"{folder}/node_modules/.bin" for folder in (workdir, "/app/src"))
    env = {"PATH": ":".join(("/app/venv/bin", *programs, _PATH)), "HOME": "/tmp"}  # noqa: S108
    options = ["--user=1000", f"--workdir={workdir}", "--entrypoint=/bin/sh,/app/start"]
    return options + [f"--env={name}={value}" for name, value in (env | _ENV.get(plan.builder.value, {})).items()]


def mirrored(image: str, mirror: str) -> str:
    """Return the name of an image in a mirror, if there is one."""
    return f"{mirror.rstrip('/')}/{image.partition('/')[2]}" if mirror and image else image
