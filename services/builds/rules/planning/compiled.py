"""The plans of Go and Java sources."""

from __future__ import annotations

import re

from services.builds.rules.planning.plan import BuildPlan, Pick, WantedVariable
from services.builds.rules.planning.tree import BadSource, SourceTree

GO_SERIES, JAVA_SERIES, JAVA_DEFAULT = "1.27", (8, 11, 17, 21, 25), 21
GRADLE = ("build.gradle", "build.gradle.kts", "settings.gradle", "settings.gradle.kts")
_GRADLE_SCRIPTS = r"((?!buildSrc/)[\w-]+/)?build\.gradle(\.kts)?"
_JAVA_VERSION = re.compile(
    r"(?:(?:java\.version|maven\.compiler\.(?:release|target))>|java\.runtime\.version *= *"
    r"""|JavaLanguageVersion\.of\(|jvmToolchain\(|JavaVersion\.VERSION_|sourceCompatibility = ['"]?)"""
    r"(?:1[._])?([0-9]{1,2})\b"
)
_SPRING_DATABASE = {
    "SPRING_DATASOURCE_URL": "jdbc:postgresql://${PGHOST}:${PGPORT}/${PGDATABASE}",
    "SPRING_DATASOURCE_USERNAME": "${PGUSER}",
    "SPRING_DATASOURCE_PASSWORD": "${PGPASSWORD}",
}


def fill_go(plan: BuildPlan, tree: SourceTree) -> None:
    """Add the commands and the needs. All programs are built; the one at the top or a server in cmd/ is started."""
    text, file = tree.text("go.mod"), tree.path("go.mod")
    wanted = re.search(r"(?m)^go +1\.([0-9]{1,2})\b", text)
    is_newer = wanted and int(wanted[1]) > int(GO_SERIES[2:])
    plan.version = Pick(f"1.{wanted[1]}", file) if wanted and is_newer else Pick(GO_SERIES)
    plan.build = Pick("go install -trimpath ./...", file)
    plan.add_needs(go_dependencies(tree))
    module = re.search(r'(?m)^module +"?([\w./-]{1,300})', text)
    name = _without_major(module[1]).rpartition("/")[2] if module else ""
    programs = {
        path.split("/")[1]: path
        for path in tree.find(r"cmd/[\w-]+/(main|server|app)\.go")
        if "package main" in tree.text(path)
    }
    if name and (main := tree.first("main.go", "server.go", "app.go")) and "package main" in tree.text(main):
        plan.start_with(f"/app/bin/{name}", tree.path(main))
    for one in (*(programs if len(programs) == 1 else ()), "server", "web", "api", "app", name):
        if one in programs:
            plan.start_with(f"/app/bin/{one}", tree.path(programs[one]))
    mains = tree.find(r"(.+/)?main\.go")
    if "web" not in plan.processes and len(mains) == 1 and re.fullmatch(r"examples?/[\w-]+/main\.go", mains[0]):
        plan.notes.append(
            f"The only main.go is an example, {tree.path(mains[0])}. If that is the app, start it with the arguments "
            f"of its manual (--command '/app/bin/{mains[0].split('/')[1]} ARGUMENTS')."
        )
    if len(programs) < 2:
        plan.start_with("/bin/sh /app/start", "")  # the only program, wherever it is


def go_dependencies(tree: SourceTree) -> dict[str, str]:
    """Return each required module, with the file that names it."""
    modules = re.findall(r"(?m)^(?:require)?[ \t]+([\w./-]+) v\S+$", tree.text("go.mod"))
    return dict.fromkeys(map(_without_major, modules), tree.path("go.mod"))


def _without_major(module: str) -> str:
    return re.sub(r"/v[0-9]{1,3}$", "", module)


def fill_java(plan: BuildPlan, tree: SourceTree) -> None:
    """Add the version, the commands and the needs of a project of Maven or Gradle."""
    if not (marker := tree.first("pom.xml", *GRADLE)):
        raise BadSource("The builder java needs a pom.xml or a build.gradle.")
    plan.version = Pick(str(JAVA_DEFAULT))
    for file in (*_java_scripts(tree), "system.properties"):
        if wanted := _JAVA_VERSION.search(tree.text(file)):
            series = next((one for one in JAVA_SERIES if one >= int(wanted[1])), wanted[1])
            plan.version = Pick(str(series), tree.path(file))
            plan.asked_versions = [Pick(wanted[1], tree.path(file))]
    file, found = tree.path(marker), java_dependencies(tree)
    plan.build = Pick("mvn package -DskipTests", file)
    if marker in GRADLE:
        _gradle(plan, tree, file)
    plan.start_with("java -Dserver.port=$PORT -jar /app/app.jar", file)
    plan.add_needs(found)
    if "database" in plan.needs and any(name.startswith("spring-boot-") for name in found):
        plan.variables |= {
            name: WantedVariable(file, text, needs_database=True) for name, text in _SPRING_DATABASE.items()
        }
        for file in tree.find(r"src/main/resources/application-postgres(ql)?\.\w+")[:1]:
            profile = file.rpartition("-")[2].partition(".")[0]
            plan.variables["SPRING_PROFILES_ACTIVE"] = WantedVariable(tree.path(file), profile, needs_database=True)


def _gradle(plan: BuildPlan, tree: SourceTree, file: str) -> None:
    """Build what Heroku's task `stage` does, else a jar with its dependencies, else a distribution with its script."""
    text, task = "\n".join(map(tree.text, _java_scripts(tree))), "assemble"
    if re.search(r"""(task\s|register\(.|task\(.)stage\b""", text):
        task = "stage"
    elif re.search(r"\.shadow\b|plugins?\.ktor|io\.ktor\.plugin", text):
        task = "shadowJar"
    elif "quarkus" in text:
        plan.start_with("java -Dquarkus.http.port=$PORT -jar build/quarkus-app/quarkus-run.jar", file)
    elif re.search(r"\bapplication ?\{|\bmainClassName\b", text) and not re.search(r"(?i)spring\w{0,9}\W?boot", text):
        task = "installDist"
        plan.start_with("/app/bin/start", file)
    tool = "sh gradlew" if tree.first("gradlew") and tree.first("gradle/wrapper/gradle-wrapper.jar") else "gradle"
    plan.manager, plan.build = Pick("gradle", file), Pick(f"{tool} {task}", file)


def _java_scripts(tree: SourceTree) -> list[str]:
    return ["pom.xml"] if tree.first("pom.xml") else tree.find(_GRADLE_SCRIPTS)


def java_dependencies(tree: SourceTree) -> dict[str, str]:
    """Return each artifact, with the file that names it."""
    artifact = re.compile(r"""(?:<artifactId>|["'][\w.-]{1,99}:)([\w.-]+)""")
    return {name: tree.path(file) for file in _java_scripts(tree) for name in artifact.findall(tree.text(file))}
