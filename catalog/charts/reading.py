"""Parse a chart archive into the data that the catalogue stores. Nothing is written here."""

from __future__ import annotations

import json
import logging
import re
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from dataclasses import dataclass, field
from functools import lru_cache
from pathlib import Path
from typing import Any

from anywhere.clusters.gateways import open_cluster
from anywhere.helm import release_size
from anywhere.helm.errors import InvalidChart, PortalBusy, RefusedByChart
from anywhere.helm.gateway import Explanation, HelmGateway, ReleaseRequest
from anywhere.helm.render import uses_lookup
from anywhere.kubernetes.access import ClusterAccess
from anywhere.kubernetes.errors import GatewayError
from catalog.charts import cache
from catalog.errors import InvalidPackage
from catalog.rules import archive as archives
from catalog.rules import (
    card,
    derive,
    derived_domain,
    derived_form,
    documents,
    encodings,
    icon,
    kube_versions,
    monitoring,
    reach,
    release_notes,
    stack,
)
from catalog.rules import definition as definitions
from catalog.rules.archive import ChartFiles
from catalog.rules.costs import at_least_declared
from catalog.rules.faults import ArchiveRefused
from catalog.rules.packing import pack
from catalog.rules.requests import total_requests
from catalog.rules.required_values import placeholders, required_by_schema, required_by_templates
from catalog.rules.schema import likely_secret_paths, secret_paths
from catalog.rules.validation import MAX_PROBLEMS, InvalidSchema, check_schema
from catalog.rules.value_comments import with_commented_keys
from catalog.rules.values import overlay

logger = logging.getLogger(__name__)
NO_CLUSTER = ClusterAccess(server="https://127.0.0.1")  # rendering contacts no cluster
NEWEST_KUBERNETES = "v1.36.0"  # a plan may need it; preflight checks the cluster's actual version
README_LIMIT = 512 * 1024
MAX_EXAMPLES = 5
_FAILED_EXPRESSION = re.compile(r'executing "[^"]*" at <(.*?)>:')
_MISSING_DATA = re.compile(r"\bnil\b|invalid value; expected|wrong type for value")


@dataclass
class Chart:
    """The parsed contents of a chart archive."""

    name: str
    version: str
    metadata: Mapping[str, Any]
    definition: dict[str, Any]
    values: dict[str, Any]
    values_yaml: str
    schema: dict[str, Any]
    plans: list[dict[str, Any]]
    readme: str
    icon: str
    secret_paths: list[str]
    release_notes: str = ""
    examples: list[dict[str, Any]] = field(default_factory=lambda: [{}])  # examples of the values a user must supply
    findings: list[str] = field(default_factory=list)  # warnings for the publisher
    required: dict[str, str] = field(default_factory=dict)  # {path: why} of values that it may require
    reach: dict[str, Any] | None = None  # how to connect to a service, derived from the rendered chart

    def list_as(self, name: str, version: str) -> None:
        """Give it the name and the version under which a repository has it; `metadata` keeps those of Chart.yaml."""
        self.name, self.version = name, version
        if self.definition.get("derived"):
            self.definition["title"] = card.title(name, self.metadata)

    @property
    def kubernetes(self) -> str:
        """Return the version of Kubernetes to render it for while no cluster is chosen."""
        return kube_versions.nearest_allowed(NEWEST_KUBERNETES, str(self.metadata.get("kubeVersion") or ""))


@lru_cache(maxsize=1)
def package_schema() -> dict[str, Any]:
    """Return the schema of package.yaml."""
    found: dict[str, Any] = json.loads((Path(__file__).parents[1] / "rules" / "package.schema.json").read_text())
    return found


@lru_cache(maxsize=1)
def monitoring_schema() -> dict[str, Any]:
    """Return the schema of a package's dashboard and alerts."""
    found: dict[str, Any] = json.loads((Path(__file__).parents[1] / "rules" / "monitoring.schema.json").read_text())
    return found


@lru_cache(maxsize=1)
def stack_schema() -> dict[str, Any]:
    """Return the schema of a stack's file."""
    found: dict[str, Any] = json.loads((Path(__file__).parents[1] / "rules" / "stack.schema.json").read_text())
    return found


def read_stack(data: bytes, name: str) -> dict[str, Any]:
    """Parse a stack file. Raises InvalidPackage."""
    try:
        return stack.read(data, name, stack_schema())
    except ArchiveRefused as refusal:
        raise InvalidPackage(refusal.detail, code=refusal.code) from None


def read(data: bytes, definition: Mapping[str, Any] | None = None) -> Chart:
    """Parse a chart archive; `definition`, if given, replaces its package.yaml. Raises InvalidPackage."""
    try:
        return _read(archives.scan(data), definition)
    except ArchiveRefused as refusal:
        raise InvalidPackage(refusal.detail, code=refusal.code) from None


def _read(archive: ChartFiles, definition: Mapping[str, Any] | None) -> Chart:
    has_definition = definition is not None or "package.yaml" in archive.files
    garbled = encodings.check(archive.files) if "package.yaml" in archive.files else []
    repeated: list[str] = []  # the publisher of a third-party chart cannot fix it
    metadata = definitions.check_metadata(documents.load_metadata(archive.files["Chart.yaml"], repeated))
    values = documents.load_values(
        archive.files.get("values.yaml", b""), "values.yaml", None if has_definition else repeated
    )
    schema, findings = _schema(archive, values, has_definition, metadata)
    required: dict[str, str] = {}
    if not has_definition:
        required = required_by_schema(schema, values)
        derived_form.ask_required(schema, required)  # rendering does not validate, so it cannot show these
        required |= required_by_templates(archive.files, values)
    if definition is not None:
        definitions.check_shape(definition, package_schema())
        package = dict(definition)
    elif has_definition:
        package = definitions.read(archive, package_schema())
    else:
        package = derive.definition_of(metadata, values)
    package = definitions.with_hook_scripts(package, archive)
    monitoring.read_panels(archive, package, monitoring_schema())
    monitoring.read_alerts(archive, package, monitoring_schema())
    plans = definitions.read_plans(package, archive)
    wrong = definitions.inconsistencies(package, values, schema, plans)
    if wrong and has_definition:
        raise ArchiveRefused("package.inconsistent", " ".join(wrong[:MAX_PROBLEMS]))
    return Chart(
        name=metadata["name"],
        version=metadata["version"],
        metadata=metadata,
        definition=package,
        values=values,
        values_yaml=archive.text("values.yaml"),
        schema=schema,
        plans=plans,
        readme=archive.text("README.md")[:README_LIMIT],
        icon=icon.safe(archive.text("icon.svg")),
        secret_paths=secret_paths(schema),
        release_notes=release_notes.of_chart(metadata, archive.text("CHANGELOG.md")),
        examples=_examples(archive, has_definition),
        findings=garbled + repeated + findings + wrong,
        required=required,
    )


def _examples(archive: ChartFiles, has_definition: bool) -> list[dict[str, Any]]:
    """Return candidate values to render the chart with, tried in order: it may require values without a default."""
    if has_definition:
        return [documents.load_values(archive.files.get(archives.REQUIRED_VALUES, b""), archives.REQUIRED_VALUES)]
    found: list[dict[str, Any]] = [{}]
    for path in sorted(archive.files):
        if archives.EXAMPLE_VALUES.fullmatch(path):
            try:
                found.append(documents.load_values(archive.files[path], path, []))
            except ArchiveRefused:
                continue  # the file belongs to the chart's tests, not to the chart
    return found[:MAX_EXAMPLES]


def _schema(
    archive: ChartFiles, values: dict[str, Any], has_definition: bool, metadata: Mapping[str, Any]
) -> tuple[dict[str, Any], list[str]]:
    """Return (the schema to use, why the chart's own is not used)."""
    text = archive.text("values.yaml")
    whole = values if has_definition else with_commented_keys(values, text)

    def with_form(schema: Mapping[str, Any]) -> dict[str, Any]:
        subcharts = {path.split("/")[1] for path in archive.files if path.startswith("charts/")}
        for entry in metadata.get("dependencies") or []:
            subcharts |= {str(entry.get("alias") or entry.get("name"))}
        return derived_form.with_form(schema, whole, likely_secret_paths(whole), text, subcharts, _questions(archive))

    raw = archive.files.get("values.schema.json")
    if raw is None:
        return with_form(derived_form.schema_of(whole)), []
    if reason := _schema_problem(raw):
        if has_definition:
            raise ArchiveRefused("chart.schema", f"values.schema.json cannot be used: {reason}")
        return with_form(derived_form.schema_of(whole)), [f"values.schema.json is not used: {reason}"]
    schema = json.loads(raw)
    return (schema if has_definition else with_form(schema)), []


def _schema_problem(raw: bytes) -> str:
    try:
        check_schema(json.loads(raw))
    except json.JSONDecodeError as error:
        return f"It is not JSON. Line {error.lineno}: {error.msg}."
    except UnicodeDecodeError:
        return "It is not UTF-8. Save it as UTF-8."
    except (ValueError, RecursionError) as exc:  # InvalidSchema is a ValueError
        return str(exc) if isinstance(exc, InvalidSchema) else "It is not JSON."
    return ""


@lru_cache(1024)
def why_schema_is_unused(path: Path) -> str:
    """Return why the values.schema.json of a cached chart is not used; "" if it is, or if there is none."""
    raw = archives.scan(path.read_bytes()).files.get("values.schema.json")
    return "" if raw is None else _schema_problem(raw)


def _questions(archive: ChartFiles) -> list[dict[str, Any]]:
    """Return the entries of Rancher's questions.yaml; [] if the file is missing or invalid."""
    name = next((name for name in ("questions.yaml", "questions.yml") if name in archive.files), "")
    try:
        found = documents.load(archive.files[name], name, []) if name else {}
    except ArchiveRefused:
        return []
    questions = found.get("questions") if isinstance(found, Mapping) else None
    return [entry for entry in questions or [] if isinstance(entry, dict)] if isinstance(questions, list) else []


def render(path: Path, values: Mapping[str, Any], kubernetes: str) -> list[dict[str, Any]]:
    """Return the objects of a chart in the cache, rendered without a cluster; raise InvalidPackage when that fails."""
    with _rendering(path, values) as (helm, request):
        return [dict(obj) for obj in helm.template(request, kubernetes)]


def needs_cluster(path: Path, refusal: InvalidPackage) -> bool:
    """Return whether a rendering may have failed only because `lookup` finds nothing without a cluster."""
    cause = refusal.__cause__
    if not isinstance(cause, InvalidChart) or not uses_lookup(ReleaseRequest(reach.RELEASE, "default", path)):
        return False
    expressions = _FAILED_EXPRESSION.findall(cause.detail)  # of nested templates, the innermost is the last
    if not expressions or not _MISSING_DATA.search(cause.detail):
        return False
    return re.match(r"(index |len )?\$?\.Values\b", expressions[-1]) is None


@contextmanager
def _rendering(path: Path, values: Mapping[str, Any]) -> Iterator[tuple[HelmGateway, ReleaseRequest]]:
    """Yield (helm, request) to render without a cluster; raise InvalidPackage when that fails."""
    request = ReleaseRequest(release=reach.RELEASE, namespace="default", chart=path, values=values, timeout_seconds=20)
    try:
        with open_cluster(NO_CLUSTER) as gateways:
            yield gateways.helm, request
    except PortalBusy:
        raise
    except GatewayError as exc:
        place = f"{exc.place}: " if isinstance(exc, InvalidChart) and exc.place else ""
        raise InvalidPackage(
            f"Helm cannot render it: {place}{exc.detail[:500]}", code="package.does_not_render"
        ) from exc


def explain(path: Path, values: Mapping[str, Any], kubernetes: str) -> Explanation:
    """Return a cached chart's own objects, its subcharts' objects, and its notes if they can be rendered."""
    archive = archives.scan(path.read_bytes())
    if reach.NOTES_FILE in archive.files:
        template = {f"templates/{reach.NOTES_OBJECT}.yaml": reach.NOTES_TEMPLATE.encode()}
        try:
            with cache.temporary_file(pack(archive.name, archive.files | template)) as copy:
                explanation = _explained(copy, values, kubernetes)
        except InvalidPackage:  # notes that only an install can render
            return _explained(path, values, kubernetes)
        own, notes = reach.notes_of(explanation.own)
        return Explanation(own, explanation.of_subcharts, notes)
    return _explained(path, values, kubernetes)


def _explained(path: Path, values: Mapping[str, Any], kubernetes: str) -> Explanation:
    with _rendering(path, values) as (helm, request):
        return helm.explain(request, kubernetes)


def _first_objects(chart: Chart, path: Path, values: Mapping[str, Any]) -> list[dict[str, Any]]:
    """Render the first plan and return its objects; set `chart.reach` from them."""
    if chart.definition.get("derived"):
        explanation = explain(path, values, chart.kubernetes)
    else:
        explanation = Explanation(render(path, values, chart.kubernetes))
    try:
        chart.reach = reach.of_objects(explanation.own, explanation.of_subcharts, explanation.notes)
    except AttributeError, KeyError, TypeError, ValueError:
        chart.reach = {}  # an object that Kubernetes will refuse
    return [dict(obj) for obj in (*explanation.own, *explanation.of_subcharts)]


def complete(chart: Chart, path: Path) -> Chart:
    """Render the chart and add each plan's resource requests and, for a third-party chart, what it creates."""
    example = working_example(chart, path)
    if example is None:
        return chart
    for plan in chart.plans:
        values = overlay([example, plan["values"]])
        try:
            is_first = chart.reach is None
            objects = _first_objects(chart, path, values) if is_first else render(path, values, chart.kubernetes)
        except InvalidPackage as refusal:
            if needs_cluster(path, refusal):
                continue
            raise
        if why := release_size.too_large(path, values, objects):
            raise InvalidPackage(f"{why} Remove large files from the chart.", code="package.too_large")
        plan["requests"] = at_least_declared(total_requests(objects), chart.definition, overlay([chart.values, values]))
        if chart.definition.get("derived") and plan is chart.plans[0]:
            chart.definition = derive.complete(chart.definition, chart.values, objects)
            if domain := _domain(chart, path, values):
                chart.definition["domain"] = domain
    return chart


def _domain(chart: Chart, path: Path, values: Mapping[str, Any]) -> dict[str, str]:
    """Return the value paths that expose a third-party chart on a domain; empty unless rendering confirms them."""
    paths = derived_domain.guess(chart.values)
    if not paths:
        return {}
    try:
        objects = render(path, overlay([values, derived_domain.trial_values(paths, chart.values)]), chart.kubernetes)
    except InvalidPackage:
        return {}
    return derived_domain.confirmed(paths, objects)


def working_example(chart: Chart, path: Path) -> dict[str, Any] | None:
    """Return the first example values that render; if none do, raise the InvalidPackage from the first attempt.

    Return None for a third-party chart that itself reports missing values: the user supplies them on install.
    Also return None for a chart that renders only with data from `lookup` in a cluster.
    """
    first, *others = chart.examples
    if not chart.definition.get("derived"):
        return first
    try:
        render(path, first, chart.kubernetes)
        return first
    except InvalidPackage as refusal:
        derived_form.ask_required(chart.schema, chart.required)
        chart.secret_paths = secret_paths(chart.schema)
        refusals = [refusal]
        for example in [placeholders(chart.required, chart.schema), *others]:
            try:
                render(path, example, chart.kubernetes)
                return example
            except InvalidPackage as other:
                refusals.append(other)
        if any(needs_cluster(path, one) for one in refusals):
            return None
        if isinstance(refusal.__cause__, RefusedByChart):
            chart.findings.append(f"It needs values that have no default. {refusal.__cause__.detail[:500]}")
            return None
        if "parse error" not in refusal.detail:  # no value can fix a template syntax error
            advice = "If it needs a value that has no default, put an example into ci/default-values.yaml."
            refusal.detail = f"{refusal.detail.rstrip('. ')}. {advice}"
        raise
