"""What a plan makes of the files of a source, and how the portal gets at them."""

from __future__ import annotations

import json
import zlib
from uuid import uuid4

import pytest

from services.builds import selectors
from services.builds.operations import previews
from services.builds.operations.sources import GitHost
from services.builds.rules.planning import git_objects, node, python, summary, tree, versions
from services.builds.rules.recipes import PLANNED, Recipe, archive_of
from tests.support import factories
from tests.support.build_sources import TOKEN, run, serving_sources
from tests.support.plans import DEFAULTS, package, plan, shown

DJANGO = {"manage.py": "", "shop/wsgi.py": ""}
MIGRATE = "python manage.py migrate --noinput"
OF_FILE = f'[ -n "$DATABASE_URL" ] || {MIGRATE}'


@pytest.mark.parametrize(
    ("source", "runtime"),
    [
        ({"Dockerfile": "", "requirements.txt": ""}, "dockerfile"),
        ({"requirements.txt": "", "package.json": "{}", ".python-version": "\ufeff3.12.1\r\n"}, "python-3.12"),
        ({"train.py": ""}, "python-3.13"),
        ({"Pipfile": '[requires]\npython_version = "3.11"'}, "python-3.11"),
        ({"package.json": "{}", ".nvmrc": "v22.1"}, "node-22"),
        ({"package.json": "{}", ".tool-versions": "ruby 3.3.1\nnodejs 20.1.0"}, "node-20"),
        ({**package(scripts={"build": "vite build"}), "index.html": ""}, "site-24"),
        ({**package(scripts={"start": "react-scripts start", "build": "x"}), "public/index.html": ""}, "site-24"),
        ({**package(scripts={"start": "node bin/www"}), "public/index.html": ""}, "node-24"),
        ({**package(dependencies={"next": "1"}, scripts={"build": "x"}),
          "next.config.js": "output: 'export'"}, "site-24"),
        ({"go.mod": "go 1.21"}, "go-1.27"),
        ({"pom.xml": "<java.version>1.8</java.version>"}, "java-8"),
        ({"settings.gradle": "", "app/build.gradle": "languageVersion = JavaLanguageVersion.of(17)"}, "java-17"),
        ({"config.ru": "", "Gemfile": 'ruby "3.2.4"', ".ruby-version": "3.1.0"}, "ruby-3.2.4"),
        ({"Gemfile": 'ruby file: ".ruby-version"', ".ruby-version": "ruby-3.3.10\r\n"}, "ruby-3.3.10"),
        ({"Gemfile": "ruby '>= 3.2'", "Gemfile.lock": "RUBY VERSION\n   ruby 3.3.9p170\n"}, "ruby-3.3"),
        ({"Gemfile": "ruby '~> 3.2.0'"}, "ruby-3.2"),
        ({"Dockerfile": "", "go.mod": "", "Procfile": "", "app.json": "{}"}, "go-1.27"),
        ({"Dockerfile": "", "go.mod": "", "Procfile": "", "app.json": '{"stack": "container"}'}, "dockerfile"),
        ({"Dockerfile": "FROM a\nCOPY b .\nFROM c\nCOPY d/ .\nCOPY --from=0 e .\nADD f* .", "d/g": ""}, "dockerfile"),
        ({"public/index.html": ""}, "static"),
        ({"compose.yaml": "services: {web: {build: ./web}}", "web/Dockerfile": ""}, "dockerfile"),
    ],
)  # fmt: skip
def test_the_files_choose_the_runtime(source, runtime):
    assert plan(source).runtime == runtime


@pytest.mark.parametrize(
    ("wanted", "series"),
    [
        ("22.x", "22"), (">=18", "24"), ("^20.11 || ^22", "22"), (">= 16 <21", "20"), ("18 - 20", "20"),
        ("~18.2", "18"), ("*", ""), (">=3.9", "3.13"), (">=3.10,<3.13", "3.12"), ("~=3.11.2", "3.11"),
        ("~=3.11", "3.13"), ("^3.14", "3.14"), ("==3.10.*", "3.10"), (">3.13", "3.14"), ("<3.12.4", "3.12"),
        (">=3.15", "3.15"), (">=26", "26"),
    ],
)  # fmt: skip
def test_a_range_gets_the_default_version_or_the_nearest(wanted, series):
    assert versions.fitting(wanted, python.SERIES if "3." in wanted else node.SERIES, "").value == series


@pytest.mark.parametrize(
    ("source", "rows"),
    [
        ({**DJANGO, "requirements.txt": "Django\npsycopg[binary]>=3"},
         {"Start": f"{OF_FILE}; gunicorn shop.wsgi", "Release": f'[ -z "$DATABASE_URL" ] || {MIGRATE}',
          "Install": "pip install -r requirements.txt && pip install gunicorn", "Needs": "PostgreSQL (psycopg)"}),
        ({**DJANGO, "poetry.lock": "", "pyproject.toml": '[tool.poetry.dependencies]\ngunicorn = "*"'},
         {"Install": "poetry install --only main --no-root"}),
        ({"pyproject.toml": '[project]\ndependencies = ["fastapi>=1", "uvicorn"]', "app/main.py": "api = FastAPI()"},
         {"Start": "uvicorn app.main:api --host 0.0.0.0 --port $PORT",
          "Install": "pip install -- 'fastapi>=1' uvicorn"}),
        ({"app.py": "app = Flask(1)\nif __name__ == '__main__':\n  app.run()"}, {"Start": "gunicorn app:app"}),
        ({"app.py": "app = Flask(1)\nif __name__ == '__main__':\n  app.run('0.0.0.0', os.environ['PORT'])"},
         {"Start": "python app.py"}),
        ({"requirements.txt": "flask", "shop/__init__.py": "def create_app():"},
         {"Start": "gunicorn 'shop:create_app()'"}),
        ({**DJANGO, **package(scripts={"build": "vite build"}), "requirements.txt": ""}, {"Assets": "npm run build"}),
        ({**package(packageManager="yarn@4.1.0+sha1.a", scripts={"start": "x"}), "yarn.lock": ""},
         {"Package manager": "@yarnpkg/cli-dist@4.1.0", "Install": "yarn install --immutable", "Start": "yarn start"}),
        ({**package(), "src/prisma/schema.prisma": 'provider = "postgresql"',
          "src/prisma/migrations/migration_lock.toml": ""},
         {"Release": '[ -z "$DATABASE_URL" ] || prisma migrate deploy --schema src/prisma/schema.prisma'}),
        (package(dependencies={"next": "16"}, scripts={"start": "next dev"}), {"Start": "next start"}),
        ({**DJANGO, "requirements.txt": "-r requirements/a.txt", "requirements/a.txt": "mysqlclient"},
         {"Start": "gunicorn shop.wsgi"}),
        ({"requirements.txt": "fastapi", "requirements-dev.txt": "streamlit", "src/a/main.py": "app = FastAPI()"},
         {"Start": "uvicorn a.main:app --app-dir src --host 0.0.0.0 --port $PORT"}),
        ({"requirements.txt": "fastapi", "src/main.py": "app = FastAPI()"},
         {"Start": "python -m uvicorn src.main:app --app-dir src --host 0.0.0.0 --port $PORT",
          "Install": "pip install -r requirements.txt && pip install uvicorn"}),
        ({"Gemfile": "gem 'pg'\ngem \"propshaft\"", "config.ru": "", "bin/rails": "", "db/schema.rb": ""},
         {"Build": "bundle exec rails assets:precompile", "Needs": "PostgreSQL (pg)",
          "Release": '[ -z "$DATABASE_URL" ] || bundle exec rails db:prepare'}),
        ({"build.gradle.kts": 'id("org.springframework.boot")\nruntimeOnly("org.postgresql:postgresql")',
          "gradlew": "", "gradle/wrapper/gradle-wrapper.jar": ""},
         {"Build": "sh gradlew assemble", "Needs": "PostgreSQL (postgresql)"}),
        ({"build.gradle": "application { mainClass = A }"}, {"Build": "gradle installDist", "Start": "/app/bin/start"}),
        ({"build.gradle": "filesMatching('application.yml') {}"}, {"Build": "gradle assemble"}),
        ({"Dockerfile": "FROM a\nRUN apk \\\n# why\nadd curl git\nENTRYPOINT tini", "Procfile": "web: b"},
         {"Start": "b"}),
        ({**DJANGO, "requirements.txt": "gunicorn\ndj-database-url\n#psycopg"},
         {"Install": "pip install -r requirements.txt && "
                     "(python -c 'import psycopg2' 2>/dev/null || pip install psycopg)"}),
        ({"main.py": "app = create_app()\nweb.run_app(app)"}, {"Start": "python main.py"}),
        ({**package(scripts={"start": "webpack && node api.js"}), "public/index.html": ""}, {"Start": "npm start"}),
        ({"package.json": "{}", "server.js": "mail = {port: 2525}; app.listen(config.port)"}, {"Port": "$PORT"}),
        ({"go.mod": "module a", "cmd/main.go": "", "cmd/commands/root.go": ""}, {"Start": "/bin/sh /app/start"}),
        ({"package.json": "{}", "index.js": "app.listen(3000)"}, {"Start": "node index.js", "Port": "3000"}),
        ({"package.json": "{}", "index.js": "const port = 3000; app.listen(process.env.PORT || port)"},
         {"Port": "$PORT"}),
        ({"go.mod": "module a/b/v2", "cmd/tool/main.go": "", "cmd/server/main.go": "package main"},
         {"Start": "/app/bin/server"}),
        ({"go.mod": "module a/b/v2", "main.go": "package main"}, {"Start": "/app/bin/b"}),
        ({"Dockerfile": "FROM a\nEXPOSE 1\nFROM b\nEXPOSE 80 443\nEXPOSE 9"}, {"Port": "80"}),
        ({"a.py": "", "Procfile": "\ufeffweb: serve $(id) :$PORT\r\n# old: x\r\nrelease:migrate"},
         {"Start": "serve $(id) :$PORT", "Release": "migrate"}),
        ({"a.py": "", "railway.json": '{"deploy": {"startCommand": "a", "preDeployCommand": ["b"]}}'},
         {"Start": "a", "Release": "b"}),
        ({"a.py": "", "render.yaml": "services: [{type: web, startCommand: a, buildCommand: b}, {type: keyvalue}]"},
         {"Start": "a", "Build": "b", "Needs": "Valkey or Redis (keyvalue)"}),
    ],
)  # fmt: skip
def test_the_commands_follow_from_the_files(source, rows):
    assert rows.items() <= shown(source).items()


def test_the_command_of_a_dockerfile_wins_over_that_of_a_procfile():
    source = {"Dockerfile": "FROM a\nCMD serve", "Procfile": "web: other\nworker: work"}
    assert (set(plan(source).processes), shown(source, predates_plans=True)["Start"]) == ({"worker"}, "other")


@pytest.mark.parametrize(("base", "notes"), [("python:slim", 1), ("node", 1), ("python:3.12", 0), ("node:lts-slim", 0)])
def test_a_base_without_a_version_is_named(base, notes):
    assert len(plan({"Dockerfile": f"FROM {base} AS a"}).notes) == notes


def test_settings_win_and_a_member_of_a_workspace_is_installed_from_its_top():
    source = {
        "pnpm-workspace.yaml": "packages: ['*']",
        "pnpm-lock.yaml": "",
        "web/package.json": '{"name": "w", "scripts": {"build": "x"}}',
    }
    made = plan(source, folder="web/")
    assert (made.folder, made.workdir, made.build.value) == ("", "web", "pnpm --filter w... run build")
    changed = shown(source, folder="web", version="20", build_command="make")
    assert (changed["Language"], changed["Build"]) == ("Node.js 20", "make")


@pytest.mark.parametrize(
    ("source", "words"),
    [
        ({"composer.json": "{}", "package.json": "{}"}, "This is PHP"),
        ({"Gemfile": ""}, "This is Ruby"),
        ({"Dockerfile": "FROM a\n\nCOPY --chown=b dist/api api", "package.json": "{}"},
         "Line 3 of Dockerfile copies dist/api, .* [(]--builder node[)]"),
        ({"Dockerfile": "FROM a\nCOPY go.mod go.sum ./", "go.mod": ""}, "copies go.sum"),
        ({"api/go.mod": "", "apps/web/package.json": ""}, "--subfolder api, --subfolder apps/web"),
        ({"package.json": '{\n"a": 1,\n}'}, "of package.json is not valid JSON"),
        ({"pyproject.toml": "[project]\nname = shop"}, "line 2"),
        ({"requirements.txt": "requests"}, "`web: COMMAND`"),
        ({"README": ""}, "Nothing to build"),
        ({"a.py": "", "railway.json": '{"deploy": {"startCommand": "a\\u0000"}}'}, "are not text"),
        ({"package.json": "{}" + " " * tree.FILE_BYTES}, "256 KiB"),
    ],
)  # fmt: skip
def test_what_cannot_run_is_refused_with_the_way_forward(source, words):
    with pytest.raises(tree.BadSource, match=words):
        summary.require_start(plan(source), DEFAULTS)


def test_settings_for_another_platform_get_the_variable_that_allows_the_host():
    made = plan({**DJANGO, "shop/settings.py": "HOST = os.environ.get('RENDER_EXTERNAL_HOSTNAME')  # not DYNO"})
    assert {name: one.value for name, one in made.variables.items()} == {
        "RENDER_EXTERNAL_HOSTNAME": "${ANYWHERE_APP_HOST}"
    }


@pytest.mark.parametrize(
    ("hosts", "is_refused"),
    [
        ("[]", True), ("[\n  '.railway.app',  # old\n  '127.0.0.1',\n]", True), ("['.example.org']", False),
        ("['*']", False), ("[HOST]", False), ("[]\nALLOWED_HOSTS += MORE", False), ("[]\nfrom .local import *", False),
    ],
)  # fmt: skip
def test_the_line_that_makes_django_refuse_the_host_is_named(hosts, is_refused):
    made = plan({**DJANGO, "shop/settings.py": f"# ALLOWED_HOSTS\nALLOWED_HOSTS = {hosts}\n"})
    notes = summary.notes(made, DEFAULTS | {"ingress": {"host": "shop.example.org"}})
    assert [note.partition(" allows")[0] for note in notes] == ["Line 2 of shop/settings.py"] * is_refused


@pytest.mark.parametrize(
    ("source", "words"),
    [
        ({"Procfile": "web: uvicorn a:b"}, "listens only inside"),
        ({"Procfile": "web: gunicorn -b 127.0.0.1:8000 a"}, "listens only inside"),
        ({"Procfile": "web: uvicorn a:b --host=0.0.0.0"}, ""),
        ({"Procfile": "web: gunicorn -k uvicorn.workers.UvicornWorker a"}, ""),
        ({"package.json": "{}", "index.js": "\napp.listen(3000,'127.0.0.1')"}, "Line 2 of index.js listens on 127"),
        ({"config/config.yaml": "db:\n  port: 5432\nhttp:\n  host: a\n  port: 8000\n"}, "--port 8000"),
        ({"Aptfile": "ffmpeg"}, "Aptfile are not installed"),
        ({"Procfile.txt": "web: a"}, "Rename it"),
        ({"runtime.txt": "python-2.7.18"}, "asks for Python 2"),
        ({"Dockerfile": "FROM python:3.12\nCOPY --chown=app:app . ."}, "Line 2 of Dockerfile assigns files to"),
        ({"Dockerfile": "FROM python:3.12\nRUN useradd app\nCOPY --chown=app . ."}, ""),
        ({"go.mod": "module a", "examples/base/main.go": ""}, "--command '/app/bin/base ARGUMENTS'"),
        ({"Dockerfile": "FROM python:slim"}, "Pin a version, without slim"),
    ],
)
def test_a_common_mistake_is_named(source, words):
    made = plan({"a.py": "", **source})
    assert [words in note for note in summary.notes(made, DEFAULTS)] == [True] * bool(words)
    assert "no process wroker" in " ".join(summary.notes(made, DEFAULTS | {"workers": [{"name": "wroker"}]}))


@pytest.mark.parametrize("path", ['os.path.join(BASE_DIR, "data", "db.sqlite3")', "BASE_DIR / 'data/db.sqlite3'"])
def test_the_missing_folder_of_a_sqlite_file_is_made_and_named(path):
    source = {**DJANGO, "requirements.txt": "gunicorn", "shop/settings/base.py": f"NAME = {path}"}
    made, kept = plan(source), plan({**source, "data/.keep": ""})
    assert made.install.value == f"{kept.install.value} && mkdir -p data"
    assert "--volume /app/src/data" in made.notes[0] and not kept.notes


@pytest.mark.parametrize(
    ("kind", "env", "offered", "warnings"),
    [("ClusterIP", {}, ["*"], 0), ("NodePort", {}, [], 1), ("LoadBalancer", {"ALLOWED_HOSTS": "*"}, [], 1),
     ("LoadBalancer", {"ALLOWED_HOSTS": "shop.example.org"}, [], 0)],
)  # fmt: skip
def test_every_host_is_allowed_only_behind_an_ingress(kind, env, offered, warnings):
    recipe = Recipe(files={**DJANGO, "shop/settings.py": "ALLOWED_HOSTS = env.list('ALLOWED_HOSTS')"})
    made = previews.preview(uuid4(), recipe, DEFAULTS | {"service": {"type": kind}, "env": env})
    assert [one["value"] for one in made.variables] == offered
    assert ["--env ALLOWED_HOSTS=HOST" in note for note in made.notes] == [True] * warnings


def test_what_is_left_out_is_said():
    source = {"main.py": "", "Procfile": "worker: work\nweb serve", "render.yaml": "a: [", "requirements.txt": "rq"}
    notes = " ".join(summary.notes(plan(source), DEFAULTS))
    expected = ("Line 2 of Procfile", "render.yaml is not valid", "--worker worker", "is bound to none")
    assert [words for words in expected if words not in notes] == []
    given = {"workers": [{"name": "worker"}], "bindings": {"cache": "c"}}
    assert len(summary.notes(plan(source), DEFAULTS | given)) == 2


@pytest.mark.parametrize(
    ("source", "rows"),
    [
        ({**DJANGO, "requirements.txt": "psycopg2", "pyproject.toml": '[project]\nrequires-python = "<3.12"'},
         {"Language": "Python 3.13", "Install": "pip install -r requirements.txt && pip install gunicorn",
          "Start": "gunicorn shop.wsgi", "Port": "$PORT"}),
        ({"main.py": "app = Flask(1)", "render.yaml": "services: [{type: web, startCommand: a, preDeployCommand: b}]"},
         {"Language": "Python 3.13", "Start": "python main.py", "Port": "$PORT"}),
        ({**package(engines={"node": "14"}), "Cargo.toml": "", "index.js": "app.listen(3000)"},
         {"Language": "Node.js 24", "Install": "npm install --include=dev", "Build": "npm run build --if-present",
          "Start": "npm start", "Port": "$PORT"}),
        ({"main.py": "app = Flask(1)", "uv.lock": "", "Pipfile": "", ".yarnrc.yml": ""},
         {"Language": "Python 3.13", "Package manager": "uv", "Install": "uv sync --frozen --no-dev",
          "Start": "python main.py", "Port": "$PORT"}),
    ],
)  # fmt: skip
def test_an_app_of_an_earlier_release_is_built_as_before(source, rows):
    assert shown(source, predates_plans=True) == rows


@pytest.mark.django_db
@pytest.mark.parametrize(
    ("key", "source", "predates"),
    [("", {}, False), ("a", {}, True), (f"a{PLANNED}", {}, False), ("a", {"usePlan": True}, False)],
)
def test_an_app_predates_plans_until_it_asks_for_one(key, source, predates):
    app = factories.service(factories.organization(), values={"source": source, "built": {"key": key}})
    assert selectors.predates_plans(app) is predates


def test_no_more_is_read_than_the_limit():
    source = tree.of_archive(archive_of({f"requirements{n}.txt": "a\n" * 100_000 for n in range(30)}), ".")
    assert len(source.paths) == 30 and sum(map(len, source.contents.values())) <= tree.READ_BYTES


@pytest.fixture
def sources(tmp_path, settings):
    settings.ALLOW_LOOPBACK_CLUSTERS = True
    with serving_sources(tmp_path, "127.0.0.1") as served:
        yield served


@pytest.mark.parametrize("can_filter", ["true", "false"])
def test_the_portal_reads_the_same_files_from_git_as_from_an_upload(sources, can_filter):
    similar = {f"{name}/main.py": "".join(f"line {number}\n" for number in range(300)) + name for name in "abc"}
    source = {**similar, "Procfile": "web: é", "data/large": "x" * 300_000}
    commit = sources.commit("private", source)
    run("git", "config", "uploadpack.allowFilter", can_filter, cwd=sources.folder("private"))
    pattern = tree.read_pattern("", "Dockerfile")
    read = GitHost(Recipe(url=sources.url("private"), token=TOKEN), "").read(pattern)
    assert read == (commit, tree.of_archive(archive_of(source), pattern)) and len(read[1].contents) == 4


@pytest.mark.parametrize("header", [b"\x31", b"\xbf\xff\xff\xff\x7f"], ids=["understated", "huge"])
def test_a_pack_is_not_unpacked_beyond_its_limit(header):
    with pytest.raises(tree.NotRead):
        git_objects.objects(b"PACK\0\0\0\2\0\0\0\1" + header + zlib.compress(bytes(100 << 20)))


@pytest.mark.django_db
def test_the_api_shows_a_plan_or_why_there_is_none(sources):
    organization = factories.organization(owner=(owner := factories.user()))
    version = factories.package("app").latest
    version.definition, version.values = {"build": {}}, {"release": {}}
    version.save(update_fields=["definition", "values"])

    def ask(name, **values):
        body = {"package": "app", "values": {"source": {"git": {"url": sources.url(name)}}, **values}}
        response = factories.client(owner).post(f"/api/v1/organizations/{organization.slug}/build-plan/", body)
        assert response.status_code == 200, response.text
        return response.json()

    wanted = {"env": {"KEY": {"generator": "secret"}, "MODE": {"value": "fast"}, "MAIL": {}}}
    commit = sources.commit("shop", {"requirements.txt": "", "app.json": json.dumps(wanted)})
    first, second = ask("shop"), ask("shop", command="serve", env={"MODE": "slow"})
    assert (first["commit"], "--command" in first["problem"], second["problem"]) == (commit, True, "")
    assert [(one["name"], one["is_generated"]) for one in second["variables"]] == [("KEY", True)]
    assert second["notes"] == [
        "app.json asks for values of MAIL. Set those that the app needs (--env, --secrets-file)."
    ]
    sources.commit("data", {"requirements.txt": "psycopg2\nredis"})
    assert ask("data", bindings={"cache": "cache-binding"})["needs"] == ["bindings.database", "bindings.cache"]
    assert ask("data", secrets={"DATABASE_URL": "postgres://elsewhere"})["needs"] == ["bindings.cache"]
    assert "answered 401" in ask("private")["notes"][0]
    assert "g.example is reached by SSH" in ask("", source={"git": {"url": "git@g.example:a/b.git"}})["notes"][0]
