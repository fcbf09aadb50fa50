#!/bin/sh
# image.sh restore | push [OPTION of crane mutate…]: the steps that have the registry's login. BASE is empty for a Dockerfile.
# /cache, or with CACHED_IN=/ the folder /app/venv, is kept under the tag `cache`.
# It is used while the base, the install command and the files that name dependencies stay the same.
set -eu
registry() { crane --insecure="$INSECURE" "$@"; }
forget() { [ "$PRUNE" = false ] || registry delete "${2:-$REPOSITORY}@${1#*@}" >/dev/null 2>&1 || true; }
fail() { echo "error: $*" >&2; exit 1; }

# Docker Hub and others create a repository at its first push, and may make it public. So an empty image goes first.
require_private() {
  [ "$PRIVATE" = true ] || return 0
  empty=$REPOSITORY:empty
  if ! registry digest "$empty" >/dev/null 2>&1; then
    head -c 1024 /dev/zero >/tmp/empty.tar
    registry append --oci-empty-base -f /tmp/empty.tar -t "$empty" >/dev/null
  fi
  if DOCKER_CONFIG=/tmp/nobody crane --insecure="$INSECURE" manifest "$empty" >/dev/null 2>/tmp/refusal; then
    fail "Anybody can pull from $REPOSITORY, so the source was not pushed."
  fi
  grep -qE 'UNAUTHORIZED|DENIED|NAME_UNKNOWN|MANIFEST_UNKNOWN|NOT_FOUND|status code 40[134]' /tmp/refusal ||
    fail "It is not known whether $REPOSITORY is private: $(tail -n 1 /tmp/refusal)"
}

restore() {
  require_private
  for digest in $EXPIRED; do forget "$digest"; done
  for image in $ORPHANED; do
    forget "$(registry digest "${REPOSITORY%/*}/$image" 2>/dev/null || true)" "${REPOSITORY%/*}/${image%%[:@]*}"
  done
  : >/meta/base
  if [ -n "$BASE" ]; then
    platform=linux/$(uname -m | sed 's/x86_64/amd64/; s/aarch64/arm64/')
    crane digest --insecure="$INSECURE_BASE" --platform "$platform" --full-ref "$BASE" >/meta/base
  fi
  { cat /meta/base /meta/dependencies; echo "$INSTALL"; } | sha256sum | cut -c1-64 >/meta/key
  if ! registry manifest "$REPOSITORY:cache" >/tmp/manifest 2>/dev/null || ! grep -qf /meta/key /tmp/manifest; then
    echo "No cache for these dependencies"
    return
  fi
  layer=$(sed 's/.*"layers"//' /tmp/manifest | grep -oE 'sha256:[0-9a-f]{64}' | head -1)
  if registry blob "$REPOSITORY@$layer" >/meta/cache.tgz && tar -xzf /meta/cache.tgz -C "$CACHED_IN"; then
    touch /meta/restored
    echo "Restored the cache"
  else
    rm -rf /app/venv /cache/*
    echo "Warning: the cache cannot be read."
  fi
}

save_cache() {
  if [ ! -f /tmp/cache.tar ]; then
    [ -n "$(ls /cache)" ] || return 0
    (cd /cache && tar -cf /tmp/cache.tar ./*) || return
  fi
  if former=$(registry digest "$REPOSITORY:cache"); then forget "$former"; fi
  unmarked=$(registry append --oci-empty-base -f /tmp/cache.tar -t "$REPOSITORY:cache") &&
    registry mutate --annotation "key=$(cat /meta/key)" "$REPOSITORY:cache" && forget "$unmarked"
}

push_layers() {
  chmod -R a+rX /app/src
  if [ "$CACHED_IN" = / ]; then
    # Python's environment is a layer of its own: while it stays the same, it is neither pushed nor pulled again.
    if [ -f /meta/restored ] && [ -z "$(find /app/venv -type f -newer /meta/restored ! -name '*.pyc' | head -1)" ]; then
      set -- --append /meta/cache.tgz "$@"
    else
      tar -C / -cf /tmp/cache.tar app/venv
      set -- --append /tmp/cache.tar "$@"
    fi
    rm -rf /app/venv
  fi
  tar -C / -cf /tmp/app.tar app
  [ "$INSECURE_BASE" = false ] || INSECURE=true  # crane has one switch for both registries
  registry mutate "$(cat /meta/base)" "$@" --append /tmp/app.tar -t "$REPOSITORY:$TAG" >/tmp/pushed
}

push() {
  require_private  # again, since a build may take an hour
  echo "Pushing to $REPOSITORY"
  : >/tmp/config
  if [ -n "$BASE" ]; then
    push_layers "$@"
  else
    registry push /app/image.tar "$REPOSITORY:$TAG" >/tmp/pushed
    registry config "$REPOSITORY:$TAG" >/tmp/config
  fi
  [ -f /meta/restored ] || save_cache >/dev/null 2>&1 || echo "Warning: the cache was not saved."
  {
    sed 's/.*@/digest /' /tmp/pushed
    grep -oE '"User":"[0-9]{1,9}[":]' /tmp/config | sed 's/[^0-9]//g; s/^/user /'
    grep -oE '"[0-9]{1,5}/tcp":' /tmp/config | sed 's/[^0-9]//g' | sort -n | sed 's/^/port /; q'
  } >/dev/termination-log
}

"$@"
