"""Publishing charts, ours and other people's, with the real Helm."""

from __future__ import annotations

import json
import random
import re
import shutil

import pytest
from django.conf import settings

from anywhere.accounts.models import AuditEntry
from anywhere.lib.installation import ROOT
from catalog import selectors
from catalog.charts import bundled, cache, reading
from catalog.errors import ChartDamaged, InvalidPackage, PackageNameTaken, VersionExists
from catalog.models import Archive, Package, Version
from catalog.publishing.actions import publish_archive, publish_bundled, publish_bundled_stacks
from catalog.publishing.conformance import content_of
from catalog.rules import conformance
from catalog.rules.definition import is_job
from catalog.rules.packing import digest
from catalog.rules.type_warnings import type_warnings
from catalog.rules.validation import problems
from catalog.search.words import search
from tests.catalog.archives import CHART, DEPLOYMENT, chart
from tests.catalog.stacks import file_of, stack
from tests.support import factories
from tests.support.helm_values import GOOD_FILES, as_json

pytestmark = [pytest.mark.ci, pytest.mark.django_db]


@pytest.fixture
def provider():
    return factories.provider(slug="team")


def at(version):
    return CHART.replace("1.0.0", version)


def test_a_chart_that_knows_nothing_of_the_portal_is_published(provider):
    version = publish_archive(provider, chart({"README.md": "# Web"}))
    package = Package.objects.get()
    assert (package.name, package.title, package.summary, package.category) == ("web", "Web", "A web server.", "web")
    assert (version.version, version.app_version, version.position, package.latest_id) == (
        "1.0.0",
        "2.1",
        1,
        version.pk,
    )
    assert version.plans[0]["requests"] == {"cpu": 0.2, "memory": 2 * 64 * 2**20, "storage": 0, "pods": 2}
    assert version.secret_paths == ["auth.password"]
    assert version.definition["scaling"][0]["path"] == "replicaCount"
    assert version.definition["creates"] == ["1 Deployment"]
    assert AuditEntry.objects.get(action="package.publish").subject_name == "web"


def test_the_archive_lies_in_the_cache_under_its_digest_and_is_made_again_when_lost(provider):
    data = chart()
    version = publish_archive(provider, data)
    path = selectors.chart_path(version)
    assert (path.name, path.read_bytes(), version.digest) == (f"{digest(data)}.tgz", data, digest(data))
    path.write_bytes(b"damaged")
    assert selectors.chart_path(version).read_bytes() == data
    path.unlink()
    assert selectors.chart_path(version).read_bytes() == data
    assert [file.name for file in path.parent.iterdir()] == [path.name]


def test_a_chart_whose_bytes_are_gone_or_changed_everywhere_is_never_used(provider):
    version = publish_archive(provider, chart())
    Archive.objects.update(data=b"other")
    cache.path_of(version.digest).unlink()
    with pytest.raises(ChartDamaged):
        selectors.chart_path(version)


def test_a_published_version_never_changes(provider):
    first = publish_archive(provider, chart())
    assert publish_archive(provider, chart()).pk == first.pk
    with pytest.raises(VersionExists):
        publish_archive(provider, chart({"README.md": "other"}))
    assert Version.objects.count() == 1


def test_two_providers_publish_packages_of_one_name(provider):
    other = factories.provider(slug="other")
    first, second = publish_archive(provider, chart()), publish_archive(other, chart(metadata=at("2.0.0")))
    assert first.package.reference == "team/web"
    assert second.package.reference == "other/web"
    assert [row.newest for row in Package.objects.order_by("newest")] == ["1.0.0", "2.0.0"]


def test_the_card_shows_the_newest_stable_version_regardless_of_publishing_order(provider):
    for number in ("1.2.0", "1.10.0", "2.0.0-rc.1", "1.9.0"):
        publish_archive(provider, chart(metadata=at(number)))
    package = Package.objects.get()
    assert package.latest.version == "1.10.0"
    assert [row.version for row in selectors.listed(package.versions.all())] == [
        "2.0.0-rc.1",
        "1.10.0",
        "1.9.0",
        "1.2.0",
    ]


@pytest.mark.parametrize(
    ("files", "metadata", "code"),
    [
        ({}, CHART.replace("name: web", "name: .."), "chart.name"),
        ({}, CHART.replace("name: web", "name: a/b"), "chart.name"),
        ({}, CHART + "dependencies: [a]\n", "chart.metadata"),
        ({}, CHART.replace("1.0.0", "latest"), "chart.version"),
        ({}, CHART + "type: library\n", "chart.library"),
        ({}, "a: &a [*a]", "yaml.unsafe"),
        ({"values.yaml": "- a"}, CHART, "chart.values"),
        ({"values.yaml": "a: 1\na: 2", "package.yaml": "title: x"}, CHART, "yaml.unsafe"),
        ({"templates/bad.yaml": "{{ .Values.a.b.c }}"}, CHART, "package.does_not_render"),
        ({"package.yaml": "title: x"}, CHART, "package.invalid"),
    ],
)
def test_an_invalid_chart_is_refused_and_nothing_is_published(provider, files, metadata, code):
    with pytest.raises(InvalidPackage) as refused:
        publish_archive(provider, chart(files, metadata=metadata))
    assert refused.value.code == code
    assert Version.objects.count() == 0


def test_every_missing_key_of_a_definition_is_named_at_once_and_in_the_manual(provider):
    required = set(reading.package_schema()["required"])
    with pytest.raises(InvalidPackage) as refused:
        publish_archive(provider, chart({"package.yaml": "colour: red"}))
    assert {*required, "colour"} <= set(re.findall(r"\w+", refused.value.detail))
    manual = (ROOT / "docs/reference/package-format.md").read_text()
    assert set(re.search(r"Required are `(.+?)`", manual)[1].split()) == required


@pytest.mark.parametrize(
    "schema",
    ['{"$ref": "http://169.254.169.254/"}', '{"$ref": "file:///etc/passwd"}', "not json", "[" * 100_000, '{"type": 7}'],
)
def test_a_foreign_schema_that_cannot_be_used_is_ignored_and_the_values_give_one(provider, schema):
    version = publish_archive(provider, chart({"values.schema.json": schema}))
    count = version.schema["properties"]["replicaCount"]
    assert (count["default"], "type" in count) == (2, False)


def test_a_chart_that_cannot_do_without_a_value_asks_for_it(provider):
    model = '{{ required "Name a model." .Values.model }}'
    needs = {"templates/model.yaml": f"apiVersion: v1\nkind: ConfigMap\nmetadata: {{name: {model}}}"}
    asked = publish_archive(provider, chart(needs)).schema["properties"]["model"]
    assert (asked["x-form"]["order"], asked["description"]) == (1, "Name a model.")
    example = {**needs, "ci/required-values.yaml": "model: iris"}
    version = publish_archive(provider, chart(example, metadata=at("1.0.1")))
    assert "model" not in version.values and "model" not in version.plans[0]["values"]
    assert version.plans[0]["requests"]["memory"] == 2 * 64 * 2**20


def test_a_chart_that_refuses_its_own_defaults_is_published_and_one_that_is_broken_is_not(provider):
    version = publish_archive(provider, chart({"templates/a.yaml": '{{ fail "Choose red or blue." }}'}))
    assert version.plans[0].get("requests") is None
    with pytest.raises(InvalidPackage):
        publish_archive(provider, chart({"templates/a.yaml": "{{ nothing }}"}, metadata=at("1.0.1")))


@pytest.mark.parametrize("path", ["ci/test-values.yaml", "ci/values.yaml"])
def test_the_values_that_a_chart_is_tested_with_are_the_example(provider, path):
    needs = {"templates/secret.yaml": '{{ required "Name a bucket." .Values.bucket }}: x'}
    broken = {"ci/broken-values.yaml": "a: [", "ci/other-values.yaml": "a: 1"}
    version = publish_archive(provider, chart({**needs, **broken, path: "bucket: photos"}))
    assert "bucket" not in version.values
    assert version.definition["scaling"][0]["component"] == "replicas"


def test_a_name_that_stands_twice_in_a_foreign_chart_is_a_warning():
    found = reading.read(chart({"values.yaml": "pods: 1\nport: 80\npods: 3\n"}))
    assert found.values == {"pods": 3, "port": 80}
    (finding,) = found.findings
    assert finding.startswith("values.yaml: ") and "3" in finding and "pods" in finding


@pytest.mark.parametrize("case", GOOD_FILES)
def test_the_values_of_a_chart_are_read_as_helm_reads_them(case):
    assert as_json(reading.read(chart({"values.yaml": case["text"]})).values) == as_json(case["values"])


def test_a_chart_too_large_for_the_record_of_a_release_is_refused(provider):
    noise = random.Random(1).randbytes(900 * 1024)
    with pytest.raises(InvalidPackage) as refused:
        publish_archive(provider, chart({"files/data.bin": noise}))
    assert (refused.value.code, "1 MiB" in refused.value.detail) == ("package.too_large", True)
    assert publish_archive(provider, chart({"files/data.bin": noise[: 600 * 1024]})).version == "1.0.0"


def test_the_defaults_of_a_chart_without_a_schema_are_hints(provider):
    values = "limits: {cpu: 1}\nimage: {tag: 1.5}\nprobe: {path: /}\nargs: []\nauth: {password: ''}\nreplicaCount: 2"
    version = publish_archive(provider, chart({"values.yaml": values}))
    given = {"limits": {"cpu": "250m"}, "image": {"tag": "1.5.2"}, "probe": None, "args": {"a": 1}, "more": [1]}
    assert problems(version.schema, given) == []
    assert list(type_warnings(version.schema, {"replicaCount": "two"})) == [("replicaCount", "a number")]
    assert "x-form" not in version.schema["properties"]["limits"]["properties"]["cpu"]
    assert version.schema["x-all-values"] is True


def test_a_foreign_schema_is_kept_and_gets_a_form(provider):
    schema = '{"properties": {"replicaCount": {"type": "integer", "maximum": 3}}, "type": "object"}'
    version = publish_archive(provider, chart({"values.schema.json": schema}))
    count = version.schema["properties"]["replicaCount"]
    assert (count["maximum"], count["x-form"]["level"]) == (3, "basic")


# The charts that come with the portal


@pytest.fixture
def charts(tmp_path):
    root = tmp_path / "helm-charts"
    shutil.copytree(settings.ROOT / "helm-charts", root, ignore=shutil.ignore_patterns("anywhere"))
    return root


def test_the_bundled_charts_are_published_once_with_what_each_plan_asks_for(charts):
    first = publish_bundled(charts)
    again = publish_bundled(charts)
    names = [version.package.name for version in first]
    assert {"kafka", "postgresql", "valkey"} <= set(names)
    assert names == [folder.name for folder in bundled.folders(charts)]
    assert [version.pk for version in first] == [version.pk for version in again]
    for version in first:
        assert len(version.plans) >= 3
        assert sum(plan["recommended"] for plan in version.plans) == 1
        assert version.schema["properties"]
        stays = not is_job(version.definition)  # a job has no lasting pod or secret of its own
        assert all((plan["requests"]["memory"] > 0) is stays for plan in version.plans)
        assert bool(version.secret_paths) is (version.package.name not in ("spark-job", "spark-stream", "monitoring"))


def test_an_invalid_bundled_chart_is_skipped(charts):
    (charts / "valkey" / "templates" / "broken.yaml").write_text('{{ fail "no" }}')
    names = [version.package.name for version in publish_bundled(charts)]
    assert "postgresql" in names
    assert "valkey" not in names


def test_a_bundled_chart_changed_under_the_same_version_is_published_beside_the_old_one(charts):
    before = {version.package.name: version for version in publish_bundled(charts)}["valkey"]
    readme = charts / "valkey" / "README.md"
    readme.write_text(readme.read_text() + "\nMore.\n" if readme.exists() else "More.\n")
    after = {version.package.name: version for version in publish_bundled(charts)}["valkey"]
    assert after.version.startswith(f"{before.version}+")
    assert after.metadata["version"] == after.version
    assert (Version.objects.get(pk=before.pk).digest, after.package.latest_id) == (before.digest, after.pk)
    assert [version.pk for version in publish_bundled(charts) if version.package.name == "valkey"] == [after.pk]


def test_a_bundled_result_counts_only_for_the_content_that_was_tested(charts):
    def published():
        return _publish_only(charts, "valkey")

    file = charts / "valkey" / conformance.FILE
    file.unlink(missing_ok=True)
    before = published()
    result = {"content": content_of(before), "tested_at": "2026-01-01T00:00:00Z", "left_out": "", "checks": []}
    file.write_text("{")
    assert published().conformance is None
    file.write_text(json.dumps(result))
    result["declared_pause"] = 9
    assert (published().pk, published().conformance) == (before.pk, result)
    (charts / "valkey" / "README.md").write_text("Other words.")
    (charts / "common" / "templates" / "_more.tpl").write_text('{{- define "common.unused" -}}x{{- end }}')
    assert published().pk != before.pk and published().conformance == result
    used = charts / "common" / "templates" / "_logins.tpl"
    used.write_text(used.read_text().replace('default "a"', 'default "b"'))
    assert published().conformance is None


@pytest.mark.parametrize(
    ("seconds", "outcome", "is_stated"), [(60, "passed", True), (35, "passed", False), (60, "not_checked", False)]
)
def test_a_long_pause_that_a_package_declares_goes_with_the_promise_of_a_node(seconds, outcome, is_stated):
    result = {"checks": [{"name": "node", "outcome": outcome, "pause_seconds": 20}], "left_out": ""}
    published = conformance.as_published(result, {"role": [{"pauseSeconds": 5}, {"leader": {"pauseSeconds": seconds}}]})
    assert conformance.caveats(published) == ["The loss of a node can pause writes for about 60 s."] * is_stated


@pytest.mark.parametrize(
    ("declared", "promise"), [({}, "Backup and restore"), ({"backedUp": False}, "Configuration backup")]
)
def test_backups_that_leave_the_data_out_are_not_promised_as_backups_of_it(declared, promise):
    result = {"checks": [{"name": "restore", "outcome": "passed"}]}
    assert conformance.promises(conformance.as_published(result, {"conformance": declared})) == [promise]


def _publish_only(charts, name):
    for other in bundled.folders(charts):
        if other.name != name:
            (other / "package.yaml").unlink()
    (version,) = publish_bundled(charts)
    return Version.objects.get(pk=version.pk)


def test_a_template_that_never_ends_is_stopped(provider):
    data = chart(
        {"templates/loop.yaml": "{{ range until 200000000 }}x{{ end }}", "templates/deployment.yaml": DEPLOYMENT}
    )
    with pytest.raises(InvalidPackage) as refused:
        publish_archive(provider, data)
    assert refused.value.code == "package.does_not_render"


@pytest.mark.parametrize(("template", "is_advised"), [("a: {{ if }}", False), ("{{ .Values.a.b.c }}", True)])
def test_a_render_error_suggests_default_values_only_where_they_may_help(template, is_advised):
    with pytest.raises(InvalidPackage) as refused:
        publish_archive(factories.provider(), chart({"templates/bad.yaml": template}))
    assert ("ci/default-values.yaml" in refused.value.detail) == is_advised
    assert ". If it needs" in refused.value.detail or not is_advised


# Stacks


@pytest.fixture
def offered(provider):
    """Publish `store` and `app`, and return the stacks folder next to them."""
    from tests.services.core.operations.conftest import CHART as STORE
    from tests.services.core.operations.conftest import PACKAGE, SCHEMA, TEMPLATE, VALUES

    large = "recommended: true}, {name: large, title: Large, summary: L., values: plans/large.yaml}]"
    files = {
        "values.yaml": VALUES + "bindings: {first: '', second: ''}\n", "values.schema.json": SCHEMA,
        "package.yaml": PACKAGE.replace("recommended: true}]", large), "templates/set.yaml": TEMPLATE,
        "templates/deployment.yaml": "", "plans/small.yaml": "{}", "plans/large.yaml": "{}",
    }  # fmt: skip
    for name in ("store", "app"):
        publish_archive(provider, chart(files, name, STORE.replace("name: store", f"name: {name}")))


WORDS = {
    "pg": {"postgresql"},
    "postgres": {"postgresql"},
    "psql": {"postgresql"},
    "mysql": {"mariadb"},
    "db": {"postgresql", "cassandra"},
    "message broker": {"kafka", "valkey"},
    "message queue": {"kafka"},
    "queue": {"kafka", "valkey"},
    "pubsub": {"kafka", "valkey"},
    "s3": {"object-store"},
    "minio": {"object-store"},
    "blob": {"object-store"},
    "data lake": {"object-store", "data-stack"},
    "redis": {"valkey"},
    "cache": {"valkey"},
    "kv": {"valkey"},
    "nosql": {"cassandra", "valkey"},
    "high availability": {"postgresql", "valkey", "cassandra"},
    "notebook": {"jupyter", "notebook-stack"},
    "ml": {"model-server", "jupyter", "notebook-stack"},
    "ai": {"model-server", "jupyter", "notebook-stack"},
    "mlflow": {"mlflow", "model-server"},
    "pyspark": {"spark", "spark-job", "jupyter", "notebook-stack"},
    "spark job": {"spark-job"},
    "recommender": {"recommender-stack"},
    "openai": {"llm-server"},
    "prometheus": {"monitoring"},
    "big data": {"spark", "spark-job", "data-stack"},
}


def test_what_is_bundled_is_found_by_the_words_people_use():
    charts = settings.ROOT / "helm-charts"
    publish_bundled(charts)
    publish_bundled_stacks(charts)
    everything = Package.objects.all()
    found = {query: search(everything, query, []).rows.order_by("-score") for query in WORDS}
    first = {query: set(rows.values_list("name", flat=True)[:7]) for query, rows in found.items()}
    assert {query: meant - first[query] for query, meant in WORDS.items() if not meant <= first[query]} == {}


@pytest.fixture
def stacks(tmp_path):
    folder = tmp_path / "root" / "stacks"
    folder.mkdir(parents=True)
    (folder / "pair.yaml").write_bytes(file_of(stack()))
    return folder


def test_stacks_beside_the_charts_are_published_once(offered, stacks):
    first = publish_bundled_stacks(stacks.parent)
    assert [(v.package.name, v.package.kind, v.version) for v in first] == [("pair", "stack", "1.0.0")]
    assert [v.pk for v in publish_bundled_stacks(stacks.parent)] == [first[0].pk]
    assert "store" in first[0].package.search_text
    bound_to = {m["name"]: m["bound_to"] for m in selectors.members_of(first[0])}
    assert list(bound_to.items()) == [("first", []), ("second", []), ("app", ["first", "second"])]


def test_the_form_of_a_stack_has_values_plans_and_secrets_by_member(offered, stacks):
    form = selectors.form(publish_bundled_stacks(stacks.parent)[0])
    assert list(form["schema"]["properties"]) == ["first", "second", "app"]
    assert (form["values"]["first"]["replicas"], form["values"]["second"]["replicas"]) == (1, 2)
    members = ("first", "second", "app")
    assert form["secrets"] == [f"{name}.auth.{secret}" for name in members for secret in ("password", "seed")]
    assert [plan["name"] for plan in form["plans"]] == ["small", "large"]


def test_a_changed_stack_is_published_beside_the_old_one(offered, stacks):
    before = publish_bundled_stacks(stacks.parent)[0]
    (stacks / "pair.yaml").write_bytes(file_of(stack(title="Two")))
    after = publish_bundled_stacks(stacks.parent)[0]
    assert (after.version.split("+")[0], after.package.title) == ("1.0.0", "Two")
    assert Version.objects.filter(pk=before.pk, version="1.0.0").exists()
    (stacks / "pair.yaml").write_bytes(file_of(stack(version="1.1.0")))
    assert publish_bundled_stacks(stacks.parent)[0].version == "1.1.0"


@pytest.mark.parametrize(
    ("document", "why"),
    [
        (stack(members=[{"name": m, "package": "nothing", "title": m} for m in "ab"]), "nothing"),
        (stack(plans=[{"name": "standard", "title": "S", "summary": "S."}]), "standard"),
        (stack(kind="Heap"), "kind"),
    ],
)
def test_a_stack_that_cannot_be_offered_is_left_out_with_a_line_that_says_why(offered, stacks, caplog, document, why):
    (stacks / "other.yaml").write_bytes(file_of({**document, "name": "other"}))
    assert [v.package.name for v in publish_bundled_stacks(stacks.parent)] == ["pair"]
    (line,) = [record for record in caplog.records if record.message == "stack.not_offered"]
    assert why in line.reason
    assert not Package.objects.filter(name="other").exists()


def test_a_stack_and_a_package_of_a_provider_never_have_one_name(offered, stacks):
    provider = publish_bundled_stacks(stacks.parent)[0].package.provider
    with pytest.raises(PackageNameTaken, match="^pair "):
        publish_archive(provider, chart(metadata=CHART.replace("name: web", "name: pair"), name="pair"))
    (stacks / "web.yaml").write_bytes(file_of(stack(name="web")))
    publish_archive(provider, chart())
    assert [v.package.name for v in publish_bundled_stacks(stacks.parent)] == ["pair"]
    assert Package.objects.get(name="web").kind == "package"
