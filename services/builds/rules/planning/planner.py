"""Makes the plan of a source. A person's settings win over its manifests, and those over what its language implies."""

from __future__ import annotations

import re
from collections.abc import Iterator
from dataclasses import replace
from posixpath import dirname

from services.builds.rules.planning import checks, compiled, dockerfile, earlier, manifests, node, python, ruby
from services.builds.rules.planning.plan import SETTINGS, BuildPlan, Pick, WantedSetting, WantedVariable
from services.builds.rules.planning.tree import BadSource, SourceTree
from services.builds.rules.recipes import Recipe

# The first file that exists decides. A package.json comes late, since other languages have one for their assets.
_MARKERS = {
    **dict.fromkeys(python.REQUIREMENTS, "python"),
    "pyproject.toml": "python", "Pipfile": "python", "go.mod": "go", "pom.xml": "java",
    "composer.json": "PHP", "config.ru": "ruby", **dict.fromkeys(compiled.GRADLE, "java"),
    "mix.exs": "Elixir", "Cargo.toml": "Rust", "package.json": "node",
    "index.html": "static", "public/index.html": "static", "Gemfile": "ruby", "index.php": "PHP",
}  # fmt: skip
_LANGUAGES = {
    "python": python.fill, "node": node.fill, "site": node.fill, "go": compiled.fill_go, "java": compiled.fill_java,
    "ruby": ruby.fill,
}  # fmt: skip
_DEPENDENCIES = (
    python.dependencies, node.dependencies, compiled.go_dependencies, compiled.java_dependencies, ruby.dependencies,
)  # fmt: skip
_FIXED_PORT = re.compile(
    r'(?:\.listen\( ?|\.run\(.{0,80}port=|(?:Serve|Run|Start|Listen)\("(?:0\.0\.0\.0)?:)([1-9][0-9]{3})\b'
)
_LOCAL_LISTENER = re.compile(r"""(?:\.listen\([^,()\n]{1,60}, ?|(?:Serve|Run)\()["'](localhost|127\.0\.0\.1)\b""")
_CONFIGURED_PORT = re.compile(r"(?m)^(?:http|server|web):\n(?: .{0,200}\n){0,5} {1,4}port: ([0-9]{2,5})$")
_STARTS_RUBY = re.compile(r"(?m)^web: {0,9}(\w{1,40}=\S{0,99} ){0,9}(bundle|ruby) ")
_UNSTORABLE = re.compile("[\x00\ud800-\udfff]")
LONGEST_COMMAND = 10_000


def make(source: SourceTree, recipe: Recipe) -> BuildPlan:
    """Return the plan; raise BadSource when nothing can be built."""
    tree = source.at(recipe.folder)
    if not tree.find(".*"):
        if tree.folder in source.paths:
            raise BadSource(f"{recipe.folder} is a link or a file. Name the folder itself.")
        raise BadSource(f"The source has no folder {recipe.folder}." if tree.folder else "The source has no files.")
    plan = earlier.make(tree, recipe) if recipe.predates_plans else None
    plan = plan or _make(tree, recipe)
    if plan.builder.value == "dockerfile":
        _fill_dockerfile(plan, tree.at(plan.folder))
    elif plan.builder.value in _LANGUAGES:
        plan.version = Pick(recipe.version, SETTINGS) or plan.version
        plan.install = Pick(recipe.install_command, SETTINGS) or plan.install
        plan.build = Pick(recipe.build_command, SETTINGS) or plan.build
    checks.add(plan, source.at(plan.workdir or plan.folder))
    plan.allowed_hosts = python.allowed_hosts(tree.at(plan.folder))
    texts: list[Pick | WantedVariable] = [plan.install, plan.build, *plan.processes.values(), *plan.variables.values()]
    for one in texts:
        if len(one.value) > LONGEST_COMMAND or len(plan.processes) > 50 or _UNSTORABLE.search(one.value):
            raise BadSource(
                f"The commands or values of {one.file} are too long, or are not text. Move them into scripts."
            )
    return plan


def _make(tree: SourceTree, recipe: Recipe) -> BuildPlan:
    plan = _begin(tree, recipe)
    tree = tree.at(plan.folder)
    manifests.read(plan, tree)
    if plan.builder.value == "node" and recipe.builder == "auto" and not tree.first("Procfile") and node.is_site(tree):
        plan.builder = replace(plan.builder, value="static")
    if plan.builder.value == "static" and (node.build_script(tree) or recipe.build_command):
        plan.builder = replace(plan.builder, value="site")
    if fill := _LANGUAGES.get(plan.builder.value):
        declared = plan.build
        fill(plan, tree)
        plan.build, plan.port = declared or plan.build, _fixed_port(plan, tree)
        plan.notes += _left_out(plan, tree)
    if plan.builder.value in ("python", "ruby") and recipe.builder == "auto" and node.build_script(tree):
        plan.assets = BuildPlan(Pick("node", tree.path(node.FILE)))
        node.add_commands(plan.assets, tree)
    if plan.builder.value in ("dockerfile", "static", "site"):  # other platforms run these in their own images
        _keep_only_procfile(plan)
    if plan.builder.value == "dockerfile" and dockerfile.has_command(plan, tree):
        if web := plan.processes.pop("web", None):
            plan.leave_out_command(web.file, "web")
    elif recipe.builder == "auto" and plan.builder.value != "dockerfile" and tree.first("Dockerfile"):
        plan.notes.append(
            "As on Heroku, the Dockerfile beside app.json is not used. To build it, choose the builder dockerfile"
            " (--builder dockerfile)."
        )
    return plan


def _keep_only_procfile(plan: BuildPlan) -> None:
    for name, command in list(plan.processes.items()):
        if not command.file.endswith("Procfile"):
            del plan.processes[name]
            plan.leave_out_command(command.file, name)
            if name == "release":
                note = f"The preDeployCommand of {command.file} is left out. Set it as the release command (--release)."
                plan.settings.append(WantedSetting(("release", "command"), note))
    if plan.builder.value == "static" and plan.build:
        plan.leave_out_command(plan.build.file, "build")
        plan.build = Pick()


def _left_out(plan: BuildPlan, tree: SourceTree) -> Iterator[str]:
    """Yield notes on files without effect, and on a server that may listen where no request arrives."""
    if tree.first("Aptfile"):
        yield f"The packages of {tree.path('Aptfile')} are not installed. If the image lacks one, add a Dockerfile."
    if misnamed := not tree.first("Procfile") and tree.first("Procfile.txt", "procfile", "ProcFile"):
        yield f"{tree.path(misnamed)} is not read. Rename it to Procfile."
    for file in tree.find(r"(config/)?config\.ya?ml")[:1]:
        if port := _CONFIGURED_PORT.search(tree.text(file)):
            yield (
                f"{tree.path(file)} names the port {port[1]}. Unless the app reads $PORT, set the app's port (--port"
                f" {port[1]})."
            )
    for file in _entry_files(plan, tree)[:3]:
        if local := _LOCAL_LISTENER.search(text := tree.text(file)):
            line = text.count("\n", 0, local.start()) + 1
            yield f"Line {line} of {tree.path(file)} listens on {local[1]}, where no request can reach it. Use 0.0.0.0."


def _entry_files(plan: BuildPlan, tree: SourceTree) -> list[str]:
    ending = {"python": "py", "node": "[cm]?[jt]s", "go": "go"}.get(plan.builder.value)
    return tree.find(rf"(src/|cmd/\w+/)?(main|app|server|index)\.{ending}") if ending else []


def _begin(tree: SourceTree, recipe: Recipe) -> BuildPlan:
    """Return a plan with its builder and its folder."""
    begun = BuildPlan(Pick(recipe.builder, SETTINGS), tree.folder, dockerfile=recipe.dockerfile)
    if recipe.builder != "auto":
        return begun
    builder, marker = _language(tree)
    is_for_buildpacks = builder in _LANGUAGES and manifests.is_for_buildpacks(tree)
    if recipe.dockerfile != "Dockerfile" or (tree.first("Dockerfile") and not is_for_buildpacks):
        return replace(begun, builder=Pick("dockerfile", tree.path(recipe.dockerfile)))
    if builder.islower():
        return replace(begun, builder=Pick(builder, tree.path(marker)))
    built = manifests.compose_builds(tree)
    if len(places := set(built.values())) == 1:
        ((folder, file),) = places
        return BuildPlan(Pick("dockerfile", tree.path(tree.first(*manifests.COMPOSE))), folder, dockerfile=file)
    if marker:
        way = (
            " To build only its package.json, choose the builder node (--builder node)."
            if tree.first(node.FILE)
            else ""
        )
        raise BadSource(f"This is {builder} ({tree.path(marker)}), which needs a Dockerfile here. Add one.{way}")
    raise BadSource(_why_nothing(tree))


def _language(tree: SourceTree) -> tuple[str, str]:
    """Return the builder, or the name of a language that has none, and the file that says so."""
    marker = tree.first(*_MARKERS) or next(iter(tree.find(r"[^/]+\.py")), "")
    if marker == node.FILE and tree.first("Gemfile") and _STARTS_RUBY.search(tree.text("Procfile")):
        marker = "Gemfile"
    return marker and _MARKERS.get(marker, "python"), marker


def _why_nothing(tree: SourceTree) -> str:
    names = "|".join(map(re.escape, ("Dockerfile", *_MARKERS)))
    folders = dict.fromkeys(tree.path(dirname(file)) for file in tree.find(rf"([\w-][\w. -]*/){{1,2}}({names})"))
    if folders:
        options = ", ".join(f"--subfolder {folder}" for folder in list(folders)[:6])
        return (
            "The top of the source has nothing to build, but its folders have. Deploy each app with its subfolder"
            f" ({options})."
        )
    return (
        "Nothing to build: the folder has no Dockerfile, requirements.txt, package.json, go.mod, pom.xml or index.html."
    )


def _fill_dockerfile(plan: BuildPlan, tree: SourceTree) -> None:
    dockerfile.fill(plan, tree)
    if missing := dockerfile.missing_file(plan, tree):
        way = f", or choose another builder (--builder {builder})" if (builder := _language(tree)[0]).islower() else ""
        raise BadSource(f"{missing} Add it{way}.")
    for dependencies in _DEPENDENCIES:
        try:
            plan.add_needs(dependencies(tree))
        except BadSource as error:
            plan.notes.append(str(error))


def _fixed_port(plan: BuildPlan, tree: SourceTree) -> Pick:
    """Return the port in the code of a program that starts its own server and reads no PORT."""
    command = plan.processes.get("web", Pick()).value
    if (
        plan.builder.value not in ("python", "node", "go")
        or re.search(r"PORT|gunicorn|next", command)
        or tree.find(r"next\.config\.\w+")
    ):
        return Pick()
    if given := re.search(r"(?:--port[ =]|0\.0\.0\.0:)([1-9][0-9]{3})\b", command):
        return Pick(given[1], plan.processes["web"].file)
    texts = {file: tree.text(file) for file in _entry_files(plan, tree)}
    ports = {match[1]: file for file, text in texts.items() for match in _FIXED_PORT.finditer(text)}
    if len(ports) != 1 or any("PORT" in text for text in texts.values()):
        return Pick()
    ((port, file),) = ports.items()
    return Pick(port, tree.path(file))
