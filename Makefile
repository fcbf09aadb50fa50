# Anywhere: `make run` starts it, `make test` checks it. `make help` lists the rest.
PYTHON ?= python3
VENV ?= .venv
ANYWHERE_HOME ?= .anywhere
PY := $(VENV)/bin/python
export ANYWHERE_HOME
unexport PYTHONDONTWRITEBYTECODE
export PATH := $(abspath $(ANYWHERE_HOME))/bin:$(abspath $(VENV))/bin:$(PATH)
# What the commands below need when no portal is running: settings stop the start when a variable is missing.
SETTINGS := DATABASE_URL=$${DATABASE_URL:-postgresql://anywhere@127.0.0.1/anywhere} \
	ANYWHERE_SECRET_KEY=$${ANYWHERE_SECRET_KEY:-only-to-read-the-code}
# Only from make's command line: a variable CLUSTER that the shell exports for another tool must connect nothing.
CONNECT := $(if $(findstring command line,$(origin CLUSTER)),--cluster="$$CLUSTER")

.DEFAULT_GOAL := help
.PHONY: help run tools test release-test lint types bench schema lock image check-images

help: ## List the targets
	@grep -hE '^[a-z-]+:.*## ' $(MAKEFILE_LIST) | awk -F ':.*## ' '{printf "  make %-14s %s\n", $$1, $$2}'

run: ## Start Anywhere on this machine (CLUSTER=CONTEXT connects a cluster; ANYWHERE_PORT, ANYWHERE_HOME, ANYWHERE_ADMIN_EMAIL, ANYWHERE_ADMIN_PASSWORD)
	@exec $(PYTHON) scripts/bootstrap run $(CONNECT)

tools: ## Put everything for the tests in place, Chromium and the browser app apart
	@$(PYTHON) scripts/bootstrap tools

test: ## Run the quick tests; they need no cluster and no browser
	@$(PYTHON) scripts/bootstrap test
	@$(PY) -m scripts.checks quick

release-test: ## Run the long tests and write their report: the areas in AREA, or all that have not run on this code; hours
	@$(PYTHON) scripts/bootstrap release
	@exec $(PY) -m scripts.release_test $(AREA)

lint: tools ## Check the style and format of code and shell scripts, and which part may import which
	$(PY) -m ruff check .
	$(PY) -m ruff format --check .
	$(SETTINGS) $(VENV)/bin/lint-imports
	@$(PYTHON) scripts/bootstrap lint
	scripts/check-shell
	cd frontend && npm run --silent lint

types: tools ## Check the types
	$(SETTINGS) $(PY) -m mypy platform/anywhere platform/practice catalog services scripts setup.py

bench: ## Measure Anywhere beside its peers
	@$(PYTHON) scripts/bootstrap release
	$(PY) -m tests.bench

schema: tools ## Write the API's description, the browser app's types from it, and the generated reference pages
	$(SETTINGS) $(PY) manage.py spectacular --skip-checks --file docs/reference/openapi.yaml --validate
	$(PY) -m anywhere.lib.api.reference
	$(PY) -m anywhere.cli.reference >docs/reference/commands.md
	$(PY) -m scripts.managed_table
	$(PY) -m scripts.package_list
	@if [ -f frontend/package.json ]; then cd frontend && npm run --silent api --if-present; fi

lock: ## Pin the Python packages again (needs uv)
	cd requirements && for name in run otel test uv; do \
	  uv pip compile --quiet --universal --upgrade --generate-hashes --python-version $$(cat ../.python-version) \
	    --custom-compile-command "make lock" $$name.in -o $$name.txt || exit 1; done

image: ## Build the container image with buildah
	scripts/build-image

check-images: tools ## Ask the public registries, or the mirror REGISTRY, for every image; prints the digests to pin
	@$(PY) -m scripts.images check $(if $(REGISTRY),--registry $(REGISTRY))

# Former targets.
.PHONY: unit cluster-test long-test faults-test slice-test owed charts-test package-test portal-test
unit: test
cluster-test: tools
	@$(PY) -m scripts.checks cluster
long-test:
	@$(MAKE) release-test AREA="commands browser upgrades"
faults-test:
	@$(MAKE) release-test AREA="commands recovery policies downtime"
slice-test:
	@$(MAKE) release-test AREA="$(or $(SLICE),$(error Name an area, as in: make release-test AREA=backups))"
owed:
	@$(if $(filter 0,$(MINUTES)),$(PYTHON) -m scripts.release_test --list,$(MAKE) release-test)
charts-test: tools
	$(PY) -m pytest tests/cluster -k "$(if $(CHARTS),$(foreach chart,$(CHARTS),$(subst -,_,$(chart)) or $(chart) or) $(lastword $(CHARTS)),charts)"
package-test: tools
	$(PY) -m pytest tests/package
portal-test: tools
	$(PY) -m pytest tests/cluster/portal
