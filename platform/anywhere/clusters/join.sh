#!/bin/sh
# Connects the cluster of kubectl's current context to Anywhere. It creates an account there with the permissions that the
# portal shows, and sends the portal a token of that account. How you sign in yourself is not sent.
set -eu
umask 077

say() { printf '%s\n' "$*" >&2; }
fail() {
  say "Not connected: $*"
  exit 1
}

# Print what kubectl's configuration says of the cluster.
setting() { kubectl config view --minify --raw --flatten -o "jsonpath={.clusters[0].cluster.$1}"; }

# Post the file `body` to the portal, again when no answer comes; it is in the file `answer`.
post() {
  for pause in 1 2 4 8 0; do
    # shellcheck disable=SC2086  # the options are several words
    status=$(curl $curl_options -sS --max-time 90 -H 'Content-Type: application/json' --data-binary "@$work/body" \
      -o "$work/answer" -w '%{http_code}' "$portal/join/") || status=
    case $status in
      200) return ;;
      4??) fail "$(cat "$work/answer")" ;;
    esac
    sleep $pause
  done
  [ -n "$status" ] || fail "$portal does not answer. Run the command again."
  fail "$portal answered with status $status. Run the command again."
}

# Print one part of the answer.
part() { sed -n "/^# $1\$/,/^# end\$/p" "$work/answer"; }

# Ask the portal what to create. $1: what your account may do, as JSON, when the whole of it was refused.
prepare() {
  printf '{"code":"%s","identity":"%s","wide":%s,"context":%s,"cluster":%s,"root":%s,"service":%s,"agent":%s,"rights":%s}' \
    "$code" "$identity" "$wide" "$context" "$seen" "$root" "$service" "$agent" "$1" >"$work/body"
  post
  account=$(sed -n 's/^account //p' "$work/answer")
  space=$(sed -n 's/^namespace //p' "$work/answer")
  visit=$(sed -n 's/^visit //p' "$work/answer")
}

# Create the account and its permissions; what is created first owns the rest, so that it can be deleted in one go.
create() {
  owner=
  for stage in 1 2 3; do
    part "$stage" | sed "s/uid-of-the-owner/$owner/" >"$work/objects"
    [ -s "$work/objects" ] || continue
    owner=$(kubectl apply --server-side --force-conflicts --validate=false --field-manager=anywhere \
      -o 'jsonpath={.metadata.uid}' -f "$work/objects") || return 1
  done
}

# Ask the cluster about the permissions of whoever signs in. $1: the kind of review, $2: its spec; what follows is for kubectl.
review() {
  printf '{"apiVersion":"authorization.k8s.io/v1","kind":"%s","spec":%s}' "$1" "$2" >"$work/review"
  shift 2
  kubectl create --validate=false -f "$work/review" "$@"
}

# Print a token of the account: by request, or from a Secret where the cluster gives none.
token() {
  printf '{"apiVersion":"authentication.k8s.io/v1","kind":"TokenRequest","spec":{"expirationSeconds":3600}}' >"$work/ask"
  found=$(kubectl create --raw "/api/v1/namespaces/$space/serviceaccounts/$account/token" -f "$work/ask" 2>/dev/null |
    sed -n 's/.*"token": *"\([^"]*\)".*/\1/p')
  [ -z "$found" ] || {
    printf '%s' "$found"
    return
  }
  part secret >"$work/secret"
  kubectl apply --server-side --force-conflicts --validate=false --field-manager=anywhere -f "$work/secret" >/dev/null || return 1
  for _ in 1 2 3 4 5 6 7 8 9 10; do
    found=$(kubectl -n "$space" get secret "$account-token" \
      -o 'go-template={{with .data}}{{with .token}}{{. | base64decode}}{{end}}{{end}}')
    [ -z "$found" ] || break
    sleep 1
  done
  [ -n "$found" ] && printf '%s' "$found"
}

main() {
  command -v kubectl >/dev/null || fail 'kubectl is missing. Run the command where kubectl works.'
  command -v curl >/dev/null || fail 'curl is missing.'
  name=$(kubectl config current-context 2>/dev/null) ||
    fail 'kubectl has no current context. Choose one with: kubectl config use-context NAME'
  context=$(kubectl config view --minify -o 'jsonpath={.contexts[0]}')
  cluster=$(kubectl config view --minify --raw --flatten -o 'jsonpath={.clusters[0].cluster}')
  server=$(setting server)
  seen=$(printf '{"server":"%s","certificate-authority-data":"%s","tls-server-name":"%s","insecure-skip-tls-verify":"%s"}' \
    "$server" "$(setting certificate-authority-data)" "$(setting tls-server-name)" "$(setting insecure-skip-tls-verify)")
  say "Connecting $name ($server) to $portal"

  work=$(mktemp -d)
  trap 'rm -rf "$work"' EXIT
  trap 'exit 130' INT TERM HUP

  wide=$(review SelfSubjectAccessReview \
    '{"resourceAttributes":{"verb":"create","group":"rbac.authorization.k8s.io","resource":"clusterroles"}}' \
    -o 'jsonpath={.status.allowed}' || :)
  case $wide in
    true | false) ;;
    *) fail "kubectl cannot sign in to $name. Sign in, see that 'kubectl get pods' works, then run the command again." ;;
  esac
  identity=$(kubectl get namespace kube-system -o 'jsonpath={.metadata.uid}' 2>/dev/null || :)
  root=$(kubectl get configmap kube-root-ca.crt -o 'jsonpath={.data}' 2>/dev/null || :)
  root=${root:-null}
  service=$(kubectl -n default get service kubernetes -o 'jsonpath={.spec}' 2>/dev/null || :)
  service=${service:-null} agent=false

  prepare null
  if ! create 2>"$work/refused"; then
    ! grep -q 'namespaces "[^"]*" not found' "$work/refused" ||
      fail "$name has no namespace $space. Create it with: kubectl create namespace $space"
    # Kubernetes lets nobody give more permissions than they have.
    prepare "$(review SelfSubjectRulesReview "{\"namespace\":\"$space\"}" -o json)"
    create || fail "your account may not create a service account with permissions in $name. Ask an administrator of the \
cluster to run the command."
  fi
  say "Created the account $account in the namespace $space"

  secret=$(token) || fail "$name issued no token for the account $account. Ask an administrator of the cluster."
  printf '{"apiVersion":"v1","kind":"Config","current-context":"a","clusters":[{"name":"a","cluster":%s}],
"users":[{"name":"a","user":{"token":"%s"}}],"contexts":[{"name":"a","context":{"cluster":"a","user":"a"}}]}' \
    "$cluster" "$secret" >"$work/config"
  if ! review SelfSubjectRulesReview '{"namespace":"default"}' --kubeconfig "$work/config" >/dev/null 2>&1; then
    say "$server does not accept service account tokens, which is typical of a gateway in front of a cluster: an agent is needed"
    agent=true
    prepare null
  fi

  printf '{"code":"%s","token":"%s","visit":"%s"}' "$code" "$secret" "$visit" >"$work/body"
  post
  part agent >"$work/objects"
  if [ -s "$work/objects" ]; then
    kubectl apply --server-side --force-conflicts --validate=false --field-manager=anywhere -f "$work/objects" >/dev/null ||
      fail "your account may not create the agent in $name. Ask an administrator of the cluster to run a new command."
    say "Created an agent in the namespace $space, which connects the cluster to the portal"
    kubectl -n "$space" rollout status "$(kubectl get -f "$work/objects" -o name | grep deployment)" \
      --timeout=300s >&2 || fail "the agent does not start. See: kubectl -n $space get pods"
  fi
  say "$(sed '/^# agent$/,/^# end$/d' "$work/answer")"
}

