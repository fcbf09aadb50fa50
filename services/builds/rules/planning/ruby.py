"""The plan of a Ruby source."""

from __future__ import annotations

import re

from services.builds.rules.planning import versions
from services.builds.rules.planning.plan import BuildPlan, Pick, WantedVariable
from services.builds.rules.planning.tree import BadSource, SourceTree

SERIES = ("3.4", "4.0", "3.3", "3.2", "3.1")  # the default first
_RAILS = "bundle exec rails"


def fill(plan: BuildPlan, tree: SourceTree) -> None:
    """Add the version, the commands and the needs."""
    if not tree.first("Gemfile"):
        raise BadSource("The builder ruby needs a Gemfile.")
    found = dependencies(tree)
    plan.add_needs(found)
    plan.version, plan.install = _version(tree), Pick("bundle install", tree.path("Gemfile"))
    if wanted := re.search(r"""(?m)^ruby ["']([^"'\n]{1,30})""", tree.text("Gemfile")):
        plan.asked_versions.append(Pick(wanted[1].replace("~>", "~="), tree.path("Gemfile")))
    if tree.first("bin/rails"):
        file = tree.path("bin/rails")
        of_file = f'[ -n "$DATABASE_URL" ] || {_RAILS} db:prepare; ' if "sqlite3" in found else ""
        plan.start_with(f"{of_file}{_RAILS} server -b 0.0.0.0 -p $PORT", file)
        plan.variables.setdefault("SECRET_KEY_BASE", WantedVariable(file, is_generated=True))
        if pipeline := found.get("propshaft") or found.get("sprockets-rails"):
            plan.build = Pick(f"{_RAILS} assets:precompile", pipeline)
        for schema in tree.find(r"db/(schema\.rb|structure\.sql|migrate/.+)")[:1]:
            plan.migration = Pick(f"{_RAILS} db:prepare", tree.path(schema))
    elif tree.first("config.ru"):
        server = "puma -p $PORT" if "puma" in found else "rackup -o 0.0.0.0 -p $PORT"
        plan.start_with(f"bundle exec {server}", tree.path("config.ru"))


def dependencies(tree: SourceTree) -> dict[str, str]:
    """Return the name of each gem, with the file that names it."""
    patterns = {"Gemfile.lock": r"(?m)^ {4}([\w.-]+) \(", "Gemfile": r"""(?m)^ {0,9}gem ["']([\w.-]+)"""}
    return {name: tree.path(file) for file, one in patterns.items() for name in re.findall(one, tree.text(file))}


def _version(tree: SourceTree) -> Pick:
    """Return the version with its patch level, since Bundler refuses any other than the one that a Gemfile names."""
    version, wanted = r"[2-9]\.[0-9]{1,2}(?:\.[0-9]{1,2})?", re.search(r"(?m)^ruby .{1,99}", tree.text("Gemfile"))
    line = wanted[0] if wanted else ""
    if exact := re.match(rf"""ruby ["']({version})["']""", line):
        return Pick(exact[1], tree.path("Gemfile"))
    locked = re.search(r"RUBY VERSION\n {1,9}ruby ([2-9]\.[0-9]{1,2})", tree.text("Gemfile.lock"))
    return (
        versions.pinned(tree, (".ruby-version",), "ruby", version)
        or versions.within(versions.of_mise(tree, "ruby", version), line.replace("~>", "~="))
        or Pick(locked[1] if locked else "", tree.path("Gemfile.lock"))
        or versions.fitting(line.replace("~>", "~="), SERIES, tree.path("Gemfile"))
        or Pick(SERIES[0])
    )
