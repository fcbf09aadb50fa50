"""What a source asks for is in its plan, in a warning, or in the list of what is left out."""

from __future__ import annotations

import json

import pytest
import yaml

from services.builds.rules.planning import summary
from tests.support.plans import DEFAULTS, package, plan, shown

PYTHON = {"main.py": ""}
BOUND = {"bindings": {"database": "orders-binding"}}
BLUEPRINT = """
previews: {generation: automatic}
services:
  - {type: web, name: docs, runtime: static, staticPublishPath: out}
  - type: web
    name: store
    runtime: python
    region: frankfurt
    numInstances: 3
    inventedNextYear: true
    startCommand: python main.py
    envVars:
      - {key: MODE, value: own}
      - {fromGroup: common}
      - {key: PYTHON_VERSION, value: 3.12.4}
  - {type: worker, name: mail, startCommand: python mail.py, disk: {mountPath: /spool}}
  - {type: cron, name: store-production-report-daily, schedule: "@daily", startCommand: python day.py}
  - {type: cron, name: store-production-report-weekly, schedule: "@weekly", startCommand: python week.py}
  - {type: pserv, name: search, rootDir: search}
databases: [{name: orders, postgresMajorVersion: "15"}]
envVarGroups:
  - {name: common, envVars: [{key: MODE, value: shared}, {key: SALT, generateValue: true}]}
  - {name: unused}
"""


def notes(source, values=None, **settings):
    return summary.notes(plan(source, **settings), DEFAULTS | (values or {}))


def render(**web):
    return {**PYTHON, "render.yaml": yaml.dump({"services": [{"type": "web", **web}]})}


def test_a_blueprint_is_used_or_listed():
    source = {**PYTHON, "render.yaml": BLUEPRINT, ".python-version": "3.11"}
    made = plan(source)
    assert made.runtime == "python-3.12"
    assert {name: (one.value, one.is_generated) for name, one in made.variables.items()} == {
        "MODE": ("own", False), "SALT": ("", True),
    }  # fmt: skip
    assert [(one.schedule, one.command) for one in made.schedules.values()] == [
        ("@daily", "python day.py"), ("@weekly", "python week.py"),
    ]  # fmt: skip
    assert set(shown(source)["Left out"].split("; ")) == {
        "previews (anywhere previews on)", "region (--cluster)", "numInstances (--set replicas)",
        "the web service docs (deploy it separately)", "the pserv service search (deploy it with --subfolder search)",
        "orders.postgresMajorVersion (anywhere install postgresql)", "the group unused (--env)",
        "the patch level of Python 3.12.4 (--language-version 3.12.4)", "inventedNextYear, mail.disk",
    }  # fmt: skip


def test_no_option_is_printed_that_would_replace_the_scheduled_commands_of_an_app():
    source = {**PYTHON, "render.yaml": BLUEPRINT}
    (note,) = [note for note in notes(source, {"cron": [{"name": "own"}]}) if "cron jobs" in note]
    assert "(@weekly)" in note and "--set" not in note


def test_the_first_environment_of_a_project_is_read():
    environments = [{"name": name, "services": [{"type": "web", "startCommand": name}]} for name in ("live", "trial")]
    rows = shown({**PYTHON, "render.yaml": yaml.dump({"projects": [{"name": "p", "environments": environments}]})})
    assert (rows["Start"], rows["Left out"]) == ("live", "the environment trial (anywhere environments copy)")


@pytest.mark.parametrize(
    ("source", "listed"),
    [
        ({"app.json": '{"formation": {}, "addons": ["papertrail", "heroku-redis"], "env": {"A": {"required": false}}}'},
         "the add-on papertrail (--bind, --env); the optional variable A (--env); "
         "formation (--set replicas, --worker)"),
        ({"railway.toml": "[deploy]\nnumReplicas = 2\nstartCommand = 'a'\n[build]\nwatchPatterns = []",
          "Procfile": "web: b"},
         "the start command (--command); deploy.numReplicas (--set replicas); build.watchPatterns"),
        ({"railway.json": '{"build": {"buildCommand": "a"}, "deploy": {"startCommand": "b"}}', "Dockerfile": "FROM a"},
         "the start command (--command); the build command (RUN in the Dockerfile)"),
        ({"fly.toml": ""}, "the whole file"),
        ({**package(scripts={"build": "a"}), "requirements.txt": "", ".tool-versions": "nodejs 20\njq 1"}, "jq"),
        ({"mise.toml": "[tools]\npython = '3.13'\njq = '1'\n[env]\nA = 1"}, "env (--env); tools.jq"),
        ({"app.json": '{"a\\u0000\\u001b\\ud800": 1}'}, "a???"),
        ({"app.json": '{"expo": {}}', "compose.yaml": "services: {web: {ports: [80]}}"}, None),
    ],
)  # fmt: skip
def test_what_has_no_effect_is_listed_with_its_option(source, listed):
    assert shown(PYTHON | source).get("Left out") == listed


def test_a_compose_file_that_chooses_the_dockerfile_is_accounted_for():
    compose = "services: {web: {build: {context: apps/web, target: a}, volumes: [a]}, db: {image: postgres}}"
    rows = shown({"compose.yaml": compose, "apps/web/Dockerfile": ""})
    assert rows["Left out"] == "web.volumes (--volume); the service db (--bind); web.build.target"


@pytest.mark.parametrize(("count", "warnings"), [(200, 0), (203, 1)])
def test_variables_are_cut_only_at_the_limit_of_the_chart(count, warnings):
    made = plan({**PYTHON, "app.json": json.dumps({"env": {f"V{number}": "a" for number in range(count)}})})
    assert (len(made.variables), len(made.notes)) == (200, warnings)


@pytest.mark.parametrize(
    ("source", "words", "remedy"),
    [
        (render(disk={"mountPath": "/opt/render/project/src/media"}), "--volume /app/src/media",
         {"persistence": {"enabled": True, "path": "/app/src/media"}}),
        ({"Dockerfile": 'FROM a\nVOLUME /build\nFROM b\nVOLUME ["/srv/db", "$HOME/x"]'}, "--volume /srv/db",
         {"persistence": {"enabled": True, "path": "/srv"}}),
        ({**PYTHON, "railway.json": '{"deploy": {"healthcheckPath": "/up"}}'}, "--set health.path=/up",
         {"health": {"path": "/up"}}),
        (render(runtime="docker", dockerCommand="a") | {"Dockerfile": ""}, "dockerCommand", {"command": "a"}),
        (render(preDeployCommand="a") | {"Dockerfile": ""}, "preDeployCommand", {"release": {"command": "a"}}),
        ({"main.py": "KEYS = {\n  'a': os.environ['API_KEY'],\n}"}, "main.py asks for values of API_KEY.",
         {"secrets": {"API_KEY": "a"}}),
        ({**PYTHON, "shop/settings.py": "A = env.str('S3_BUCKET')"}, "S3_BUCKET", {"bindings": {"objectStore": "a"}}),
        ({**PYTHON, ".env.example": "A= # fill in\nB=1\nC=your-key\nPORT=\n#D="}, "values of A, C.",
         {"env": {"A": "a", "C": "c"}}),
        ({**PYTHON, "Procfile": "web: A=1 poetry run serve", "poetry.lock": ""}, "calls poetry", {"command": "serve"}),
        (package(scripts={"start": "expo start"}), "a development server", {"command": "node a.js"}),
    ],
)  # fmt: skip
def test_a_warning_ends_with_its_setting(source, words, remedy):
    assert [words in note for note in notes(source)] == [True]
    assert notes(source, remedy) == []


@pytest.mark.parametrize(
    ("source", "words"),
    [
        (render(envVars=[{"fromGroup": "payments"}]), "takes variables from payments"),
        ({**package(engines={"node": "20.x"}), ".nvmrc": "22"}, "asks for Node.js 20.x, and the plan uses 22"),
        (package(engines={"node": "12"}), "asks for Node.js 12, and the plan uses 24"),
        ({**package(engines={"node": "22.1.0"}), "yarn.lock": ""}, "Yarn refuses any other patch level"),
        ({"requirements.txt": "numpy==1.19.5"}, "Raise the pins."),
        ({"requirements.txt": "numpy==1.22.0"}, "--language-version 3.10"),
        ({"requirements.txt": 'numpy==1.26.4 ; python_version >= "3.9" and python_version < "4.0"'}, "numpy 1.26.4"),
        ({"requirements.txt": "greenlet==3.2.2", ".python-version": "3.14"}, "newer than greenlet 3.2.2"),
        ({"requirements.txt": "numpy==2.4.6", ".python-version": "3.15"}, "--language-version 3.14"),
        (render(healthCheckPath="/up?a=1,replicas=0"), r"(--set 'health.path=/up?a=1\,replicas=0')"),
        ({"requirements.txt": "psycopg", "main.py": "A = os.environ['PGHOST']"}, "is bound to none"),
        ({**package(), ".nvmrc": "lts/iron"}, "asks for Node.js 20"),
        ({**package(engines={"yarn": "4.x"}), "yarn.lock": ""}, "asks for yarn 4.x, and the plan uses yarn 1"),
        ({**PYTHON, ".python-version": "pypy3.10"}, "asks for Python pypy3.10"),
        ({"go.mod": "go 1.21", ".tool-versions": "golang 1.22.1"}, "asks for Go 1.22.1"),
        ({"pom.xml": "", "mise.toml": '[tools]\njava = "temurin-17.0.2"'}, "asks for Java 17, and the plan uses 21"),
        ({**package(scripts={"start": "npm run a", "a": "tsc && bun a.ts"}), "yarn.lock": ""}, "calls bun"),
        (package(scripts={"start": "nodemon a.js"}), "calls nodemon"),
        ({"go.mod": "", "Procfile": "web: go run ."}, "calls go"),
        (render(buildCommand="./build.sh") | {"build.sh": "# npx\nnpm ci"}, "build command of render.yaml calls npm,"),
        (package(dependencies={"next": "1"}), "needs `next build`"),
        (package(dependencies={"puppeteer": "1"}), "calls a browser"),
        ({"Gemfile": "", **package(dependencies={"a": "1"}), "Procfile": "web: ruby a.rb"}, "has no Node.js"),
        ({"requirements.txt": "Pillow==9.5.0\nnumpy==1.26.4 # a"}, "--language-version 3.11"),
        ({"pyproject.toml": '[project]\ndependencies = ["pydantic[email]==2.5.3"]'}, "newer than pydantic 2.5.3"),
        ({"pyproject.toml": "", "pdm.lock": ""}, "pdm.lock is not used"),
        ({**PYTHON, "mise.toml": "[tools]\npython: 3.11"}, "mise.toml cannot be read"),
        ({**PYTHON, "nixpacks.toml": ""}, "nixpacks.toml is not read"),
    ],
)  # fmt: skip
def test_a_gap_is_named(source, words):
    assert [words in note for note in notes(source)] == [True]


@pytest.mark.parametrize(
    "source",
    [
        {**package(engines={"node": ">=18 <25", "npm": ">=9"}), ".nvmrc": "lts/*"},
        {**package(), ".nvmrc": "lts/krypton"},
        {"Gemfile": "ruby '~> 3.2.0'", ".ruby-version": "ruby-3.2.2"},
        {"go.mod": "go 1.21"},
        package(engines={"node": "22.1.0"}),
        {**package(volta={"node": "24.1.0"}), "yarn.lock": ""},
        {**package(), "mise.toml": '[tools]\njq = "1"\n[tasks]\nnode = "node a.js"'},
        {"Dockerfile": "FROM a\nVOLUME /tmp /var/cache/nginx"},
        {"requirements.txt": "numpy==2.0.2 ; python_full_version < '3.10'"},
        package(scripts={"start": "nodemon a.js; echo 'a; bun b'"}, devDependencies={"nodemon": "1", "playwright": ""}),
        package(scripts={"start": "npm start"}),
        {**package(scripts={"start": "pnpm serve"}), "pnpm-lock.yaml": ""},
        {**PYTHON, "Procfile": "web: gunicorn a:b"},
        render(buildCommand="pip install poetry && poetry install", startCommand="poetry run a"),
        render(buildCommand="python manage.py migrate"),  # without a database server, it makes a file in the image
        {"Dockerfile": "FROM a\nENV KEY=1", "Procfile": "web: bun a", "main.py": "A = os.environ['KEY']"},
        {"requirements.txt": "numpy==2.1\npandas>=1\npydantic==1.10.2\nscipy==1.9.0; python_version < '3.10'"},
        {"main.py": "os.environ['A'] = '1'\nB = os.environ['A'] + env('C', default=1)\n# os.environ['D']\n"
                    "if B:\n  os.environ['E']\ndef f():\n\n  os.environ['F']\nG = os.environ['PORT']\n"
                    "env = Env(DEBUG=(bool, False))\nH = env('DEBUG')"},
    ],
)  # fmt: skip
def test_what_works_gets_no_warning(source):
    assert notes(source) == []


def test_a_version_that_a_person_has_chosen_gets_no_warning():
    assert notes({**package(engines={"node": "20"}), ".nvmrc": "22"}, version="18") == []


@pytest.mark.parametrize(
    "source",
    [
        package(scripts={"build": "prisma migrate deploy && tsc"}),
        package(scripts={"postinstall": "knex migrate:latest"}),
        render(buildCommand="bash bin/render-build.sh") | {"bin/render-build.sh": "set -e\npython manage.py migrate"},
        {"Dockerfile": "FROM a\nRUN true && \\\n  alembic upgrade head"},
    ],
)
def test_a_build_that_migrates_is_named_unless_it_gets_the_database(source):
    assert ["--release" in note for note in notes(source, BOUND)] == [True]
    assert notes(source, BOUND | {"source": {"buildSecrets": ["DATABASE_URL"]}}) == []


@pytest.mark.parametrize(
    ("source", "rows"),
    [
        (package(engines={"node": "21.x", "pnpm": "^9.1"}), {"Language": "Node.js 21", "Package manager": "pnpm@^9.1"}),
        ({**package(engines={"pnpm": ">=8 <10"}), "pnpm-lock.yaml": ""}, {"Package manager": "pnpm@9"}),
        ({**package(), "pnpm-lock.yaml": "lockfileVersion: '6.0'"}, {"Package manager": "pnpm@8"}),
        ({**package(), "pnpm-lock.yaml": "lockfileVersion: '6.0'" + "\n" * 300_000}, {"Package manager": "pnpm@8"}),
        ({**package(engines={"pnpm": ">=9"}), "pnpm-lock.yaml": "lockfileVersion: '6.0'"},
         {"Package manager": "pnpm@9"}),
        ({**package(engines={"node": ">=18"}), "mise.toml": '[tools]\nnode = "20"'}, {"Language": "Node.js 20"}),
        ({"Gemfile": "", "mise.toml": '[tools]\nruby = "3.3.5"'}, {"Language": "Ruby 3.3.5"}),
        ({**package(engines={"pnpm": "9"}), "package-lock.json": ""},
         {"Install": "npm ci --include=dev --prefer-offline"}),
        (package(scripts={"start": "bun a.ts"}), {"Package manager": "bun@1"}),
        ({"Gemfile": "", **package(), "Procfile": "web: A=1 bundle exec puma"}, {"Language": "Ruby 3.4"}),
        ({"Gemfile": "", **package(), "Procfile": "web: node a.js"}, {"Language": "Node.js 24"}),
        ({**PYTHON, "mise.toml": '[tools]\npython = "3.10"'}, {"Language": "Python 3.10"}),
    ],
)  # fmt: skip
def test_the_plan_provides_what_is_asked_for(source, rows):
    assert rows.items() <= shown(source).items()


@pytest.mark.parametrize(
    ("source", "language"),
    [
        ({**package(engines={"node": "22.x"}), "mise.toml": '[tools]\nnode = "20"'}, "Node.js 22"),
        ({**package(engines={"node": "22.x"}), ".tool-versions": "node 20"}, "Node.js 22"),
        ({"Gemfile": "ruby '~> 3.2.0'", "mise.toml": '[tools]\nruby = "3.3"'}, "Ruby 3.2"),
        ({"pyproject.toml": 'project.requires-python = ">=3.12"', "mise.toml": '[tools]\npython = "3.11"'},
         "Python 3.13"),
        (render(envVars=[{"key": "PYTHON_VERSION", "value": "3.10.4"}])
         | {"pyproject.toml": 'project.requires-python = ">=3.12"'}, "Python 3.13"),
    ],
)  # fmt: skip
def test_a_version_that_the_installer_would_refuse_is_named_and_not_taken(source, language):
    assert shown(source)["Language"] == language
    assert ["and the plan uses" in note for note in notes(source)] == [True]


def test_lock_files_do_not_use_up_what_the_portal_reads():
    locks = {f"example{number}/pnpm-lock.yaml": "\n" * 250_000 for number in range(9)}
    assert shown({**package(), **locks, "src/main.js": "app.listen(3000);" + " " * 100_000})["Port"] == "3000"


def test_a_long_folder_is_not_cut_inside_its_quotes():
    blueprint = yaml.dump({"services": [{"type": "pserv", "name": "a", "rootDir": "a b" * 60}]})
    assert shown({**PYTHON, "render.yaml": blueprint})["Left out"] == "the pserv service a (deploy it separately)"
