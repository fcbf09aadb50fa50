#!/bin/sh
# Puts the source into /app/src and reports facts about it, which rules/reports.py reads. It runs nothing of the source.
# It stops with code 42 when the source needs another runtime than this pod was made for.
# shellcheck disable=SC2153  # FOLDER and BUILDER come from the environment
set -eu
fail() { echo "error: $*" >&2; exit 1; }
has() { for name in "$@"; do [ ! -f "$name" ] || return 0; done; return 1; }
# A link could point to this container's credentials.
text() { if [ -f "$1" ] && [ ! -L "$1" ]; then tr -d '\r\000' <"$1" | sed '1s/^\xef\xbb\xbf//; 1s/^\xff\xfe//'; echo; fi; }
export LC_ALL=C

# Most programs take one file of authorities, so it has the public ones too. Every later container reads it.
if [ -n "${CA_CERTIFICATES:-}" ]; then
  { cat /etc/ssl/certs/ca-certificates.crt; echo; echo "$CA_CERTIFICATES"; } >/build-trust/ca.pem
fi

mkdir /app/all
cd /app/all
if [ -n "$GIT_URL" ]; then
  echo "Fetching ${GIT_REF:-the default branch} of $GIT_URL"
  export GIT_TERMINAL_PROMPT=0 GIT_ALLOW_PROTOCOL=http:https GIT_HTTP_LOW_SPEED_LIMIT=100 GIT_HTTP_LOW_SPEED_TIME=60
  if [ -n "${GIT_PASSWORD:-}" ]; then
    # shellcheck disable=SC2016
    git config --global "credential.$(echo "$GIT_URL" | cut -d/ -f1-3).helper" \
      '!f() { printf "username=%s\npassword=%s\n" "${GIT_USERNAME:-x-access-token}" "$GIT_PASSWORD"; }; f'
  fi
  git init -q -b build
  git remote add -- origin "$GIT_URL"
  commit=FETCH_HEAD
  if ! git fetch -q --depth 1 -- origin "${GIT_REF:-HEAD}" 2>/tmp/refusal; then
    if grep -qE 'could not read Username|Authentication failed|error: 40[13]' /tmp/refusal; then
      fail "The repository does not exist, or needs an access token that may read it."
    elif echo "$GIT_REF" | grep -qxE '[0-9a-f]{7,40}'; then
      git fetch -q origin
      commit=$(git rev-parse -q --verify "$GIT_REF^{commit}") || fail "The repository has no commit $GIT_REF."
    elif grep -q 'dumb http' /tmp/refusal; then
      git fetch -q -- origin "${GIT_REF:-HEAD}"
    else
      cat /tmp/refusal >&2
      exit 1
    fi
  fi
  git checkout -q --detach "$commit"
  [ ! -f .gitmodules ] || git submodule -q update --init --recursive
  git log -1 --format='commit %H%nmessage %<(100,trunc)%s' >/meta/facts
  git log -1 --format='Commit %h: %s'
  find . -name .git -prune -exec rm -rf {} +
else
  echo "Unpacking the source"
  cat /upload/part-* | tar -xz --no-same-owner || fail "The upload is not a complete .tar.gz archive."
fi
folder=$(realpath -qe "./$FOLDER/") || fail "The source has no folder $FOLDER."
case $folder in /app/all | /app/all/*) ;; *) fail "The folder $FOLDER is a link that leaves the source." ;; esac
cd /app
mv "$folder" src
rm -rf all
cd src

builder=$BUILDER
if [ "$builder" = auto ]; then
  if has "$DOCKERFILE" || [ "$DOCKERFILE" != Dockerfile ]; then builder=dockerfile
  elif has requirements.txt pyproject.toml Pipfile; then builder=python
  elif has go.mod; then builder=go
  elif has package.json; then builder=node
  elif has index.html public/index.html; then builder=static
  elif has ./*.py; then builder=python
  else fail "Nothing to build: the folder has no Dockerfile, requirements.txt, pyproject.toml, go.mod, package.json or index.html."
  fi
  # A frontend is built, and has nothing to start but a development server.
  if [ "$builder" = node ] && ! has Procfile server.js && has index.html public/index.html src/index.html astro.config.* &&
    ! text package.json | grep '"start"' | grep -qvE 'react-scripts|ng serve|vite|astro dev'; then builder=static; fi
fi
if [ "$builder" = static ] && text package.json | grep -q '"build"'; then builder=site; fi
case $builder in
  dockerfile)
    has "$DOCKERFILE" || fail "The folder has no file $DOCKERFILE."
    text "$DOCKERFILE" | tac | sed -nE '/^FROM /Iq; s/^EXPOSE +([0-9]+).*/port \1/Ip' | tail -1 >>/meta/facts ;;
  python) version=$({ text .python-version; text runtime.txt; } | sed -nE 's/^(python-)?(3\.[0-9]{1,2}).*/\2/p' | head -1) ;;
  node | site) version=$({ text .nvmrc; text .node-version; } | sed -nE 's/^v?([0-9]{2}).*/\1/p' | head -1) ;;
esac
runtime=$builder${version:+-$version}
echo "runtime $runtime" >>/meta/facts
text Procfile | sed -nE 's/^[[:blank:]]*([A-Za-z0-9_-]+)[[:blank:]]*:[[:blank:]]*(.+)/process \1 \2/p' >>/meta/facts
[ "$(wc -c </meta/facts)" -le 2000 ] || fail "The commands of the Procfile are too long: move those beyond 1 500 bytes into scripts."
for name in requirements*.txt requirements/*.txt pyproject.toml ./*.lock package.json ./*-lock.* go.mod go.sum environment.yml binder/* "$DOCKERFILE"; do
  text "$name"
done | sha256sum >/meta/dependencies
cat /meta/facts >/dev/termination-log
case " $RUNTIMES " in *" $runtime "*) echo "Builder: $runtime" ;; *) exit 42 ;; esac
