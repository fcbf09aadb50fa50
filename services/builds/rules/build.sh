#!/bin/sh
# build.sh BUILDER installs and compiles in /app/src, and writes /app/start. The source's own code runs here, without credentials.
# shellcheck disable=SC2016
set -eu
fail() { echo "error: $*" >&2; exit 1; }
run() { echo "+ $*"; "$@"; }
start() { printf '%s\n' 'export PORT="${PORT:-8080}"' "$@" >/app/start; }

build_python() {
  export PIP_DISABLE_PIP_VERSION_CHECK=1 PIP_NO_CACHE_DIR=1 PIP_PROGRESS_BAR=off PYTHONUNBUFFERED=1
  python=/app/venv/bin/python
  [ -d /app/venv ] || python -m venv --without-pip /app/venv
  if [ -f requirements.txt ]; then
    run pip --python $python install -r requirements.txt
  elif [ -f uv.lock ]; then
    pip install -q --target /tmp/uv uv
    run env UV_PROJECT_ENVIRONMENT=/app/venv /tmp/uv/bin/uv sync --frozen --no-dev --link-mode copy --python $python
  elif [ -f Pipfile ] || [ -f poetry.lock ]; then
    fail "The locks of Pipenv and Poetry are not read. Export them to requirements.txt, or add a Dockerfile."
  elif [ -f pyproject.toml ]; then
    run pip --python $python install .
  fi
  for file in app.py main.py; do [ ! -f $file ] || start "exec python $file \"\$@\""; done
  if [ ! -f Procfile ] && grep -qsiE '^(flask|fastapi)' requirements.txt; then
    echo 'Warning: an app that starts no server itself needs a Procfile, such as "web: gunicorn app:app" or "web: uvicorn main:app --host 0.0.0.0 --port $PORT".'
  fi
  [ -f manage.py ] || return 0
  if grep -rqs --include='*.py' '^STATIC_ROOT' .; then
    # Settings often insist on these.
    for name in ${APP_SECRET_NAMES:-}; do printenv "$name" >/dev/null || export "$name=not-known-to-builds"; done
    export DATABASE_URL=sqlite://:memory:
    run $python manage.py collectstatic --noinput || echo "Warning: the static files were not collected."
  fi
  project=$(printf '%s\n' */wsgi.py | sed -nE 's,^(\w+)/wsgi.py$,\1,p' | head -1)
  if [ -n "$project" ] && ! grep -qs 'web *:' Procfile; then
    [ -f /app/venv/bin/gunicorn ] || run pip --python $python install gunicorn
    start "exec gunicorn $project.wsgi"
  fi
}

build_node() {
  export npm_config_cache=/cache/npm npm_config_update_notifier=false npm_config_fund=false npm_config_audit=false CI=true
  if [ -f package-lock.json ] || [ -f npm-shrinkwrap.json ]; then
    run npm ci --include=dev --prefer-offline
  elif [ -f pnpm-lock.yaml ]; then
    run npx --yes pnpm@10 install --frozen-lockfile --store-dir /cache/pnpm
  elif [ -f .yarnrc.yml ]; then
    fail "Yarn 2 and later need a Dockerfile."
  elif [ -f yarn.lock ]; then
    run npx --yes yarn@1 install --frozen-lockfile --cache-folder /cache/yarn
  else
    run npm install --include=dev
  fi
  if grep -q '"build"' package.json; then run npm run build --if-present; fi
  start 'exec npm start -- "$@"'
}

build_go() {
  export CGO_ENABLED=0 GOPATH=/cache/go GOCACHE=/cache/build GOBIN=/app/bin GOFLAGS="-modcacherw ${GOFLAGS:-}"
  run go install -trimpath ./...
  set -- /app/bin/*
  [ -f "$1" ] || fail "The module has no main package."
  [ -e bin ] || ln -s /app/bin bin
  [ $# -gt 1 ] || start 'exec /app/bin/* "$@"'
}

# serve FALLBACK FOLDER…: keeps only the first folder that has an index.html.
serve() {
  fallback=$1
  shift
  for folder in "$@" ""; do [ ! -f "$folder/index.html" ] || break; done
  [ -n "$folder" ] || fail "There is no index.html in any of: $*"
  echo "Serving the folder $folder"
  mv "$(realpath "$folder")" /app/site
  cd /app
  rm -rf src
  mv site src
  cat >nginx.conf <<CONF
daemon off;
pid /tmp/nginx.pid;
events {}
http {
  include /etc/nginx/mime.types;
  types { text/javascript mjs; }
  default_type application/octet-stream;
  access_log /dev/stdout;
  $(for name in client_body proxy fastcgi uwsgi scgi; do echo "${name}_temp_path /tmp/$name;"; done)
  gzip on;
  gzip_types text/css text/javascript application/javascript application/json image/svg+xml;
  server {
    listen PORT;
    root /app/src;
    absolute_redirect off;
    disable_symlinks on;
    location ~ /\.(?!well-known/) { return 404; }
    location / { try_files \$uri \$uri/ \$uri.html $fallback; }
  }
}
CONF
  start 'sed "s/PORT/$PORT/" /app/nginx.conf >/tmp/nginx.conf' 'exec nginx -e stderr -c /tmp/nginx.conf'
}

start 'echo "error: There is no command to start. Add a Procfile with a line such as: web: COMMAND" >&2' 'exit 1'
case $1 in
  python) build_python ;;
  node) build_node ;;
  go) build_go ;;
  static) serve '=404' . public ;;
  site) build_node; serve /index.html dist dist/*/browser build out _site public ;;
esac
