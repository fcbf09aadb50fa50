# Every push and pull request gets lint, types and the tests of the continuous run that need no cluster.
# The other jobs, on macOS and with the official images, run weekly and by hand.
name: Checks

on:
  push:
  pull_request:
  schedule:
    - cron: "17 3 * * 1"
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: ${{ github.event_name }}-${{ github.ref }}
  cancel-in-progress: true

defaults:
  run:
    shell: bash # with pipefail

env:
  _TYPER_FORCE_DISABLE_TERMINAL: "1" # on GitHub, Typer colours help and errors even in a pipe

jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - &checkout
        uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          fetch-depth: 0 # the tests of released commits are skipped without the history
          persist-credentials: false
      - &python
        uses: actions/setup-python@6d4fd22b20465ccc0f7354476588e8df7c9ca0e0 # v7.1.0
        with:
          python-version-file: .python-version
      - &node
        uses: actions/setup-node@8fccf151e3ba8038c300f83b40c8fd1e94f9c5ce # v7.2.0
        with:
          node-version-file: frontend/package.json
      # The arm64 runners have neither Chromium nor psql, and Ubuntu packages Chromium only as a snap.
      - &prepare
        name: Install what the tests need
        run: |
          make tools
          .venv/bin/playwright install --with-deps --only-shell chromium
          ln -s ~/.cache/ms-playwright/chromium_headless_shell-*/*/chrome-headless-shell .anywhere/bin/chromium-headless-shell
          sudo apt-get install -y --no-install-recommends postgresql pgbouncer xxd
          printf '%s\n' "$PWD/.anywhere/bin" "$PWD/.venv/bin" >>"$GITHUB_PATH"
          PATH=$PWD/.anywhere/bin:$PATH python3 scripts/bootstrap ci
      - run: make -k lint types
      - run: make test
        if: ${{ !cancelled() }}
      - run: python -m scripts.checks ci
        if: ${{ !cancelled() }}

  macos:
    if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
    runs-on: macos-15 # Apple silicon
    timeout-minutes: 30
    steps:
      - *checkout
      - *python
      - *node
      - name: Start with make run, and install a service on a practice cluster
        run: |
          ANYWHERE_ADMIN_PASSWORD=$(openssl rand -hex 16) make run >run.log 2>&1 &
          until grep -q 'The command line is signed in' run.log; do kill -0 $! && sleep 5 || exit 1; done
          .venv/bin/anywhere clusters add try --practice
          .venv/bin/anywhere install valkey cache --wait
          kill "$(cat .anywhere/run/lock)"
          wait $!
      - run: tail -n 100 run.log .anywhere/logs/*.log
        if: failure()

  images:
    if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
    strategy:
      fail-fast: false
      matrix:
        runner: [ubuntu-24.04, ubuntu-24.04-arm]
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 40
    steps:
      - *checkout
      - *python
      - run: make check-images
      - name: Report newer tags
        if: ${{ !cancelled() }}
        run: | # the exit code 1 says that there are some
          .venv/bin/python -m scripts.images newer | tee -a "$GITHUB_STEP_SUMMARY" || [ $? = 1 ]
      - name: Start with Docker Compose and sign in
        if: ${{ !cancelled() }}
        run: |
          ANYWHERE_ADMIN_PASSWORD=$(openssl rand -hex 16)
          export ANYWHERE_ADMIN_PASSWORD
          docker compose up --build --detach
          ask() { curl --fail --silent --show-error --max-time 30 "http://127.0.0.1:8000$1" "${@:2}"; }
          ask /readyz --retry 60 --retry-delay 5 --retry-all-errors
          ask / | grep '<script'
          jq -n '{email: "admin@anywhere.local", password: env.ANYWHERE_ADMIN_PASSWORD}' | ask /api/v1/auth/tokens/ --json @- |
            jq -r '"Authorization: Bearer " + .token' | ask /api/v1/account/ --header @- | jq -e '.organizations[0].slug'
      - name: Add k3s, which must be connected also after it is recreated
        if: ${{ !cancelled() }}
        run: |
          docker compose --profile cluster run --rm connect-k3s
          docker compose --profile cluster up --detach --force-recreate --wait k3s
          docker compose --profile cluster run --rm connect-k3s
          test "$(docker compose --profile cluster exec k3s kubectl get nodes -o name)" = node/k3s
      - run: docker compose --profile cluster logs --tail 200
        if: failure()

  cluster:
    if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
    strategy:
      fail-fast: false
      matrix:
        runner: [ubuntu-24.04, ubuntu-24.04-arm]
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 90
    steps:
      - *checkout
      - *python
      - *node
      - *prepare
      - run: scripts/kind-cluster up --nodes 3
      - run: eval "$(scripts/kind-cluster env)" && python -m scripts.suite_setup && python -m scripts.checks cluster
      - &describe
        run: eval "$(scripts/kind-cluster env)" && kubectl get nodes,pods,events --all-namespaces -o wide
        if: failure()

  areas:
    if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
    runs-on: ubuntu-24.04
    outputs:
      names: ${{ steps.list.outputs.names }}
    steps:
      - *checkout
      - *python
      - id: list
        run: python3 -c 'import json; from scripts.areas import AREAS; print("names=" + json.dumps([*AREAS]))' >>"$GITHUB_OUTPUT"

  release:
    needs: areas
    strategy:
      fail-fast: false
      matrix:
        area: ${{ fromJSON(needs.areas.outputs.names) }}
    runs-on: ubuntu-24.04 # some images, such as MLServer's, are built for x86-64 only
    timeout-minutes: 120
    continue-on-error: ${{ matrix.area == 'power-cuts' }} # kind's volumes cannot lose what was not synced
    steps:
      - *checkout
      - *python
      - *node
      - *prepare
      - run: rm docs/reference/release-test.md && make release-test AREA=${{ matrix.area }}
      - run: grep -v '| | not run |' docs/reference/release-test.md >>"$GITHUB_STEP_SUMMARY"
        if: ${{ !cancelled() }}
      - *describe
