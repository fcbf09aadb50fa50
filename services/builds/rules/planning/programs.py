"""Finds out what a command runs, and which of those programs an image lacks."""

from __future__ import annotations

import re
from collections.abc import Iterator

from services.builds.rules.planning.plan import SETTINGS, BuildPlan

# By program: the builders whose images have it. Debian's python3 comes with the tools of most of them.
_OF_IMAGES = {
    **dict.fromkeys(("node", "npm", "npx", "yarn"), ("node",)),
    **dict.fromkeys(("python", "pip", "pip3"), ("python",)),
    **dict.fromkeys(("ruby", "bundle", "rake"), ("ruby",)),
    "python3": ("python", "node", "ruby", "go"),
    "java": ("java",),
    "nginx": ("static", "site"),
}
_OF_BUILDS = {"go": "go", "mvn": "java", "gradle": "java"}
# These are there only if a package of that name is installed. Programs that other packages bring along are not listed.
_OF_PACKAGES = {
    **{name: name for name in (
        "bun", "pnpm", "deno", "nodemon", "pm2", "ts-node", "http-server", "uv", "poetry", "pipenv", "pdm", "gunicorn",
        "uwsgi", "php", "cargo", "dotnet", "caddy", "ffmpeg", "docker",
    )},
    "bunx": "bun", "pm2-runtime": "pm2", "waitress-serve": "waitress",
}  # fmt: skip
# By language and library: the program that it calls.
_CALLED = {
    "python": {"playwright": "a browser", "selenium": "a browser", "pydub": "ffmpeg", "ffmpeg-python": "ffmpeg",
               "pdf2image": "Poppler", "pytesseract": "Tesseract", "pdfkit": "wkhtmltopdf"},
    "node": {"playwright": "a browser", "puppeteer": "a browser", "fluent-ffmpeg": "ffmpeg"},
    "ruby": {"execjs": "Node.js"},
}  # fmt: skip
_BUNDLED = {"ffmpeg": {"ffmpeg-static", "@ffmpeg-installer/ffmpeg", "static-ffmpeg"}, "Node.js": {"mini_racer"}}
_PROGRAM = re.compile(r"(?:(?:\w+=\S*|exec|env|cross-env) +){0,20}([\w.-]+)(?: |$)")
_SCRIPT = re.compile(r"(?:npm|pnpm|yarn|bun) +(?:run +)?([\w:.-]+)|(?:(?:ba)?sh +)?(?:\./)?([\w/-]+\.sh)\b")
_QUOTED = re.compile(r"""'[^'\n]*'|"[^"\n]*"|(?:^| )#.*""", re.MULTILINE)
MOST_STEPS = 200


def steps(plan: BuildPlan, command: str) -> list[str]:
    """Return the simple commands of a command line, and those of the source's scripts that it calls."""
    found, scripts = _split(command), dict(plan.scripts)
    for step in found:
        if (called := _SCRIPT.match(step)) and len(found) < MOST_STEPS:
            name = called[1] or called[2]
            for script in ("postinstall",) if name in ("install", "ci") else (f"pre{name}", name, f"post{name}"):
                found += _split(scripts.pop(script, ""))
    return found


def _split(text: str) -> list[str]:
    parts = re.split(r"&&|[;|\n]", _QUOTED.sub("", text[:10_000]))
    return [part.strip() for part in parts if part.strip()][:MOST_STEPS]


def missing(plan: BuildPlan, command: str, *, is_build: bool = False) -> list[str]:
    """Return the well-known programs that a command calls and its image lacks. A Dockerfile's image may have any."""
    builder = "node" if is_build and plan.builder.value == "site" else plan.builder.value
    if builder in ("dockerfile", "script"):
        return []
    building = steps(plan, f"{plan.install.value}\n{plan.build.value}")
    installs = " ".join(match[1] for step in building if (match := re.search(r" (?:install|i|add) (.*)", step)))
    packages = {*plan.packages, *re.findall(r"[\w-]+", installs)} if builder not in ("static", "site") else set()
    if is_build or builder == "node":  # Python's package managers stay out of the image
        packages.add(plan.manager.value.partition("@")[0])

    def is_missing(program: str) -> bool:
        if program in _OF_BUILDS:
            return not (is_build and builder == _OF_BUILDS[program])
        if program in _OF_IMAGES:
            return builder not in _OF_IMAGES[program] and program not in packages
        is_known = plan.install.file != SETTINGS  # a person's own command may install from any file
        return is_known and program in _OF_PACKAGES and _OF_PACKAGES[program] not in packages

    called = (match[1] for step in steps(plan, command) if (match := _PROGRAM.match(step)))
    return list(filter(is_missing, dict.fromkeys(called)))


def notes_on_libraries(builder: str, libraries: dict[str, str]) -> Iterator[str]:
    """Yield a note on each library, given with its file, that calls a program which the image lacks."""
    for library, program in _CALLED.get(builder, {}).items():
        if library in libraries and not libraries.keys() & _BUNDLED.get(program, set()):
            yield (
                f"{libraries[library]} has {library}, which calls {program}. That is not in the image: "
                "if the app needs it, add a Dockerfile."
            )
