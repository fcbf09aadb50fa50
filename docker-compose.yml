# Anywhere with containers, for trying it out or running it on one machine:
#   ANYWHERE_ADMIN_PASSWORD=… docker compose up --build    the password is needed at the first start only
#   ANYWHERE_PRACTICE=0 docker compose up --build    without the practice cluster
#   ANYWHERE_GATE_HOST=0.0.0.0 ANYWHERE_GATE_URL=http://THIS-MACHINE:8002 docker compose up    for agents of clusters elsewhere
#   docker compose --profile cluster up    with a k3s beside it, connected as the cluster `k3s`
name: anywhere

x-portal: &portal
  image: ${ANYWHERE_IMAGE:-localhost/anywhere:compose}
  pull_policy: never  # `prepare` builds it, once for all
  restart: unless-stopped
  init: true
  read_only: true
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  environment: &environment
    DATABASE_URL: postgresql://anywhere:${ANYWHERE_DATABASE_PASSWORD:-anywhere}@postgres:5432/anywhere
    REDIS_URL: redis://valkey:6379/0
    ANYWHERE_SECRET_KEY_FILE: /var/lib/anywhere/keys/secret-key
    ANYWHERE_FIELD_KEYS_FILE: /var/lib/anywhere/keys/field-keys
    ANYWHERE_PUBLIC_URL: http://127.0.0.1:${ANYWHERE_PORT:-8000}
    ANYWHERE_ALLOWED_HOSTS: 127.0.0.1,localhost,web
    ANYWHERE_WEB_URL: http://web:8000
    ANYWHERE_GATE_URL: ${ANYWHERE_GATE_URL:-http://127.0.0.1:${ANYWHERE_GATE_PORT:-8002}}
    ANYWHERE_PAGES_URL: ${ANYWHERE_PAGES_URL:-http://apps.localhost:${ANYWHERE_GATE_PORT:-8002}}
    ANYWHERE_TUNNEL_PROXY: http://gate:8004
    ANYWHERE_PRACTICE: ${ANYWHERE_PRACTICE:-1}
    ANYWHERE_PRACTICE_HOST: practice
    ANYWHERE_ALLOW_PRIVATE_ADDRESSES: ${ANYWHERE_ALLOW_PRIVATE_ADDRESSES:-1}
    ANYWHERE_PRIVATE_CLUSTERS: "${ANYWHERE_PRIVATE_CLUSTERS:-}"
    ANYWHERE_PROXY_REFUSES_PRIVATE: ${ANYWHERE_PROXY_REFUSES_PRIVATE:-0}
    ANYWHERE_ALLOW_PRIVATE_RECEIVERS: ${ANYWHERE_ALLOW_PRIVATE_RECEIVERS:-1}
    HTTPS_PROXY: "${HTTPS_PROXY:-${https_proxy:-}}"
    HTTP_PROXY: "${HTTP_PROXY:-${http_proxy:-}}"
    NO_PROXY: "${NO_PROXY:-${no_proxy:-}}"
  volumes:
    - home:/var/lib/anywhere
  tmpfs: [/tmp, "/var/lib/anywhere/run:uid=10001,gid=10001,mode=0700"]
  depends_on: &ready
    prepare: {condition: service_completed_successfully}

services:
  postgres:
    image: docker.io/library/postgres:18
    restart: unless-stopped
    environment:
      POSTGRES_USER: anywhere
      POSTGRES_DB: anywhere
      POSTGRES_PASSWORD: ${ANYWHERE_DATABASE_PASSWORD:-anywhere}
    volumes: ["postgres:/var/lib/postgresql"]
    # By TCP: at the first start, a temporary server listens on the socket.
    healthcheck: {test: [CMD, pg_isready, -h, 127.0.0.1, -U, anywhere], interval: 2s, timeout: 5s, retries: 30}

  valkey:
    image: docker.io/valkey/valkey:9.1
    restart: unless-stopped
    command: [valkey-server, --appendonly, "yes", --maxmemory-policy, noeviction]
    volumes: ["valkey:/data"]
    healthcheck: {test: [CMD, valkey-cli, ping], interval: 2s, timeout: 5s, retries: 30}

  # Makes the keys once, brings the database up to date, makes the first administrator, publishes the packages; then ends.
  prepare:
    <<: *portal
    build: {context: ., args: {ANYWHERE_PRACTICE: "${ANYWHERE_PRACTICE:-1}"}}
    command: [prepare, --keys]
    restart: "no"
    environment:
      <<: *environment
      ANYWHERE_ADMIN_EMAIL: ${ANYWHERE_ADMIN_EMAIL:-admin@anywhere.local}
      ANYWHERE_ADMIN_PASSWORD: ${ANYWHERE_ADMIN_PASSWORD:-}
    depends_on:
      postgres: {condition: service_healthy}
      valkey: {condition: service_healthy}

  web:
    <<: *portal
    command: [web]

  # The reverse proxy: the address people open.
  events:
    <<: *portal
    command: [events]
    ports: ["127.0.0.1:${ANYWHERE_PORT:-8000}:8000"]

  # Where agents of clusters dial in, and the web pages of services.
  gate:
    <<: *portal
    command: [gate]
    ports: ["${ANYWHERE_GATE_HOST:-127.0.0.1}:${ANYWHERE_GATE_PORT:-8002}:8000"]

  worker:
    <<: *portal
    command: [worker]

  beat:
    <<: *portal
    command: [beat]

  watcher:
    <<: *portal
    command: [watcher]

  practice:
    <<: *portal
    command: [practice]
    scale: ${ANYWHERE_PRACTICE:-1}

  # No `init`: k3s prepares cgroup v2 only as process 1.
  k3s:
    image: docker.io/rancher/k3s:v1.36.6-k3s1
    profiles: [cluster]
    command: [server, --tls-san, k3s]
    # The node is its host name and the password in /etc/rancher/node. Its volumes are bound to that node.
    hostname: k3s
    privileged: true
    restart: unless-stopped
    environment:
      K3S_KUBECONFIG_OUTPUT: /output/kubeconfig.yaml
      K3S_KUBECONFIG_MODE: "644"
    ulimits: {nproc: 65535, nofile: {soft: 65535, hard: 65535}}
    ports: ["127.0.0.1:${K3S_HTTP_PORT:-80}:80"]  # Traefik, for the URLs of apps
    tmpfs: [/run, /var/run]
    volumes: ["k3s:/var/lib/rancher/k3s", "k3s-node:/etc/rancher/node", "kubeconfig:/output"]
    healthcheck: {test: [CMD, kubectl, get, --raw, /readyz], interval: 5s, timeout: 10s, start_period: 5m}

  # Connects that k3s unless it is connected; then ends. No other process of the portal can read its kubeconfig.
  connect-k3s:
    <<: *portal
    profiles: [cluster]
    command: [connect-k3s]
    restart: "no"
    volumes: ["home:/var/lib/anywhere", "kubeconfig:/output:ro"]
    depends_on:
      <<: *ready
      worker: {condition: service_started}
      k3s: {condition: service_healthy}

volumes:
  home:
  postgres:
  valkey:
  k3s:
  k3s-node:
  kubeconfig:
