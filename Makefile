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

.DEFAULT_GOAL := help
.PHONY: help run test long-test owed slice-test unit cluster-test faults-test charts-test package-test portal-test tools lint types bench schema lock image check-images

help: ## List the targets
	@grep -hE '^[a-z-]+:.*## ' $(MAKEFILE_LIST) | awk -F ':.*## ' '{printf "  make %-14s %s\n", $$1, $$2}'

run: ## Start Anywhere on this machine (ANYWHERE_PORT, ANYWHERE_HOME, ANYWHERE_ADMIN_EMAIL, ANYWHERE_ADMIN_PASSWORD)
	@exec $(PYTHON) scripts/bootstrap run

tools: ## Put everything for the tests in place, Chromium and the browser app apart
	@$(PYTHON) scripts/bootstrap tools

test: ## Run the tests of Python, charts and browser app, and the main paths through a whole portal; no cluster
	@$(PYTHON) scripts/bootstrap test
	@$(PY) -m scripts.checks test

long-test: ## Run the other tests without a cluster: every command and page with a whole portal, killed processes, upgrades
	@$(PYTHON) scripts/bootstrap test
	@$(PY) -m scripts.checks long

owed: ## List and run the slices of long tests that changes have made owed; MINUTES limits the time, and 0 only lists
	@[ "$(MINUTES)" = 0 ] || $(PYTHON) scripts/bootstrap test
	@$(if $(filter 0,$(MINUTES)),$(PYTHON),$(PY)) -m scripts.owed $(if $(MINUTES),--minutes $(MINUTES))

slice-test: ## Run the slices that SLICE names, owed or not; scripts/slices.py lists them
	@$(PYTHON) scripts/bootstrap test
	@$(PY) -m scripts.owed $(or $(SLICE),$(error Name a slice, as in: make slice-test SLICE=backups))

unit: tools ## Run the Python tests of `make test` alone
	$(PY) -m pytest --ignore=tests/cluster --ignore=tests/browser --ignore=tests/bench --ignore=tests/package -m "not long"

cluster-test: tools ## Run tests/cluster against the cluster that KUBECONFIG names
	@$(PY) -m scripts.checks cluster

faults-test: tools ## Kill operations on a practice cluster and a real one, cut nodes and the API server off by $ANYWHERE_CLUSTER_TOOL
	@$(PY) -m scripts.checks faults

charts-test: tools ## Go through every chart and stack with its real client, or those in CHARTS: upgrades under load, lost pods and nodes, scaling; hours
	@$(PY) -m scripts.checks charts $(CHARTS)

package-test: tools ## Install the Python package into empty environments and use it there; minutes
	@$(PY) -m scripts.checks package

portal-test: tools ## Install the portal's own chart on the cluster that KUBECONFIG names and use it there
	@$(PY) -m scripts.checks portal

lint: tools ## Check the style and format of code and shell scripts, and which part may import which
	$(PY) -m ruff check .
	$(PY) -m ruff format --check .
	$(SETTINGS) $(VENV)/bin/lint-imports
	@$(PYTHON) scripts/bootstrap lint
	scripts/check-shell
	cd frontend && npm run --silent lint

types: tools ## Check the types
	$(SETTINGS) $(PY) -m mypy platform/anywhere platform/practice catalog services scripts setup.py

bench: tools ## Measure Anywhere beside its peers
	$(PY) -m tests.bench

schema: tools ## Write the API's description, the browser app's types from it, and the lists of errors and commands
	$(SETTINGS) $(PY) manage.py spectacular --file docs/reference/openapi.yaml --validate
	$(PY) -m anywhere.lib.api.reference
	$(PY) -m anywhere.cli.reference >docs/reference/commands.md
	@if [ -f frontend/package.json ]; then cd frontend && npm run --silent api --if-present; fi

lock: ## Pin the Python packages again (needs uv)
	cd requirements && for name in run otel test node uv; do \
	  uv pip compile --quiet --universal --generate-hashes --python-version 3.11 \
	    --custom-compile-command "make lock" $$name.in -o $$name.txt || exit 1; done

image: ## Build the container image with buildah
	scripts/build-image

check-images: tools ## Ask the public registries, or the mirror REGISTRY, for every image; prints the digests to pin
	@$(PY) -m scripts.images check $(if $(REGISTRY),--registry $(REGISTRY))
