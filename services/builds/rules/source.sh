#!/bin/sh
# Puts the source into /app/src and reports facts about it, which rules/reports.py reads. It runs nothing of the source.
# With PRINT, it prints an archive in which only the files that match this pattern have content.
# shellcheck disable=SC2153  # FOLDER comes from the environment
set -eu
fail() { echo "error: $*" >&2; exit 1; }
export LC_ALL=C

# Most programs take one file of authorities, so it has the public ones too. Every later container reads it.
if [ -n "${CA_CERTIFICATES:-}" ]; then
  { cat /etc/ssl/certs/ca-certificates.crt; echo; echo "$CA_CERTIFICATES"; } >/build-trust/ca.pem
  echo "$CA_CERTIFICATES" | csplit -sz -f /build-trust/own- - '/BEGIN CERTIFICATE/' '{*}'  # for keytool
fi

# A key may have lost its line ends in a form. The host's key is never taken on trust.
prepare_ssh() {
  [ -n "${GIT_KEY:-}" ] || fail "An SSH address needs a deploy key. Add --ssh-key FILE, or use the https:// address."
  install -m 600 /dev/null /tmp/key
  printf '%s\n' "$(printf %s "$GIT_KEY" | tr -d '\r\n')" | sed -E 's/(KEY-----)(.*)(-----END)/\1\n\2\n\3/' | sed '2s/ //g' >/tmp/key
  ssh-keygen -y -P '' -f /tmp/key >/tmp/key.pub 2>/dev/null || fail "The deploy key is not a private key without a passphrase."
  if [ -z "$GIT_HOST_KEY" ]; then
    ssh-keyscan -p "$GIT_PORT" "$GIT_HOST" 2>/dev/null | grep -v '^#' | cut -d' ' -f2- | awk '{print length, $0}' | sort -n | head -1 | cut -d' ' -f2- >/tmp/seen
    [ -s /tmp/seen ] || fail "$GIT_HOST does not answer SSH on port $GIT_PORT."
    fail "The key of $GIT_HOST is not known. If its fingerprint is $(ssh-keygen -lf /tmp/seen | cut -d' ' -f2), add --host-key '$(cat /tmp/seen)'."
  fi
  echo "* $GIT_HOST_KEY" >/tmp/hosts
  export GIT_ALLOW_PROTOCOL=http:https:ssh
  export GIT_SSH_COMMAND="ssh -F none -i /tmp/key -o UserKnownHostsFile=/tmp/hosts -o BatchMode=yes -o ConnectTimeout=30 -o ServerAliveInterval=20"
}

mkdir /app/all
cd /app/all
if [ -n "$GIT_URL" ]; then
  echo "Fetching ${GIT_REF:-the default branch} of $GIT_URL"
  export GIT_TERMINAL_PROMPT=0 GIT_ALLOW_PROTOCOL=http:https GIT_HTTP_LOW_SPEED_LIMIT=100 GIT_HTTP_LOW_SPEED_TIME=60
  if [ -n "${GIT_HOST:-}" ]; then
    prepare_ssh
  else  # submodules are often named by the SSH address of the same host
    git config --global "url.$(echo "$GIT_URL" | cut -d/ -f1-3)/.insteadOf" "git@$(echo "$GIT_URL" | cut -d/ -f3 | cut -d: -f1):"
  fi
  if [ -z "${GIT_HOST:-}" ] && [ -n "${GIT_PASSWORD:-}" ]; then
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
    elif grep -q 'Host key verification failed' /tmp/refusal; then
      fail "$GIT_HOST has another key than the one that is known for it. Ask its administrator; --host-key sets a new one."
    elif grep -q 'Permission denied (' /tmp/refusal; then
      fail "$GIT_HOST does not accept the deploy key $(ssh-keygen -lf /tmp/key.pub | cut -d' ' -f2). Add its public key to the repository."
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
[ ! -f /meta/facts ] || cat /meta/facts >/dev/termination-log
if [ -n "$PRINT" ]; then
  chmod -R u+w .
  find . -type f -printf '%P\0' | grep -zvE "$PRINT" | xargs -0r truncate -s0 --
  find . -type f -name pnpm-lock.yaml -exec truncate -s '<100' {} +  # only its first line counts
  find . -type f -size +256k -exec truncate -s0 {} \; -exec truncate -s257k {} +  # too large to be read, but quick to send
  tar -cz --mtime=@0 . | base64 -w 8000 | sed 's/^/files: /'
  exit
fi
cd /app
mv "$folder" src
rm -rf all
cd src

# A link could point to this container's credentials.
for name in requirements*.txt requirements/*.txt pyproject.toml Pipfile ./*.lock package.json ./*-lock.* go.mod go.sum pom.xml \
  Gemfile ./*.gradle ./*.gradle.kts gradle/*.toml environment.yml binder/* "$DOCKERFILE"; do
  [ ! -f "$name" ] || [ -L "$name" ] || cat "$name"
done | sha256sum >/meta/dependencies
