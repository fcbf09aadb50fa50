# Every image that a chart, a stack, the agent, the Dockerfile or docker-compose.yml names. `make check-images` asks the registries,
# and `anywhere catalog downloads` prints the images of a package from here.
#
#   used_by         charts and other users; a chart's first entry is its server, whose tags are the versions that it offers
#   published       where the image's own project lists or pushes it
#   dockerfile      how it is built there: what a chart may rely on, and what the stand-in of the tests follows
#   architectures   of amd64 and arm64
#   user            the ID of the user that it is meant to run as, unless any will do
images:
  - image: docker.io/extenddb/extenddb-postgres
    tags: ["1.0.0"]
    used_by: [table-store]
    published: https://github.com/ExtendDB/extenddb/blob/main/docker/dockerhub-overview.md
    dockerfile: https://github.com/ExtendDB/extenddb/blob/main/Dockerfile
    architectures: [amd64, arm64]
    user: 10001
    license: Apache-2.0
  - &postgres
    image: docker.io/library/postgres
    tags: ["18.7", "17.12"]
    used_by: [postgresql, table-store, anywhere]
    published: https://github.com/docker-library/official-images/blob/master/library/postgres
    dockerfile: https://github.com/docker-library/postgres/blob/master/Dockerfile-debian.template
    architectures: [amd64, arm64]
    user: 999
    license: PostgreSQL
  - image: ghcr.io/cloudnative-pg/postgis
    tags: ["18.7-3.7.0-standard-trixie", "17.12-3.7.0-standard-trixie"]
    used_by: [postgresql]
    published: https://github.com/cloudnative-pg/postgis-containers/blob/main/README.md
    dockerfile: https://github.com/cloudnative-pg/postgis-containers/blob/main/Dockerfile
    architectures: [amd64, arm64]
    license: Apache-2.0 AND PostgreSQL AND GPL-2.0-or-later
  - image: ghcr.io/cloudnative-pg/pgbouncer
    tags: ["1.26.1"]
    used_by: [postgresql]
    published: https://github.com/cloudnative-pg/pgbouncer-containers/blob/main/README.md
    dockerfile: https://github.com/cloudnative-pg/pgbouncer-containers/blob/main/Dockerfile
    architectures: [amd64, arm64]
    license: ISC
  - image: docker.io/library/mariadb
    tags: ["11.8.10"]
    used_by: [mariadb]
    published: https://github.com/docker-library/official-images/blob/master/library/mariadb
    dockerfile: https://github.com/MariaDB/mariadb-docker/blob/master/11.8/Dockerfile
    architectures: [amd64, arm64]
    user: 999
    license: GPL-2.0-only
  - image: docker.io/prom/mysqld-exporter
    tags: ["v0.20.0"]
    used_by: [mariadb]
    published: https://github.com/prometheus/mysqld_exporter/blob/main/README.md
    dockerfile: https://github.com/prometheus/mysqld_exporter/blob/main/Dockerfile
    architectures: [amd64, arm64]
    user: 65534
    license: Apache-2.0
  - &valkey
    image: docker.io/valkey/valkey
    tags: ["9.1.4", "8.1.12"]
    used_by: [valkey]
    published: https://github.com/valkey-io/valkey-container/blob/mainline/versions.json
    dockerfile: https://github.com/valkey-io/valkey-container/blob/mainline/Dockerfile.template
    architectures: [amd64, arm64]
    user: 999
    license: BSD-3-Clause
  - image: docker.io/apache/kafka
    tags: ["4.3.2", "4.2.2"]
    used_by: [kafka]
    published: https://github.com/apache/kafka/blob/trunk/.github/workflows/docker_promote.yml
    dockerfile: https://github.com/apache/kafka/blob/trunk/docker/jvm/Dockerfile
    architectures: [amd64, arm64]
    user: 1000
    license: Apache-2.0
  - image: docker.io/library/nats
    tags: ["2.15.3-alpine"]
    used_by: [nats]
    published: https://github.com/docker-library/official-images/blob/master/library/nats
    dockerfile: https://github.com/nats-io/nats-docker/blob/main/2.15.x/alpine3.22/Dockerfile
    architectures: [amd64, arm64]
    license: Apache-2.0
  - image: docker.io/natsio/nats-box
    tags: ["0.19.7-nonroot"]
    used_by: [nats]
    published: https://github.com/nats-io/nats-box/blob/main/docker-bake.hcl
    dockerfile: https://github.com/nats-io/nats-box/blob/main/Dockerfile
    architectures: [amd64, arm64]
    license: Apache-2.0
  - image: docker.io/natsio/prometheus-nats-exporter
    tags: ["0.20.3"]
    used_by: [nats]
    published: https://github.com/nats-io/prometheus-nats-exporter/blob/main/docker-bake.hcl
    dockerfile: https://github.com/nats-io/prometheus-nats-exporter/blob/main/docker/linux/Dockerfile
    architectures: [amd64, arm64]
    license: Apache-2.0
  - image: docker.io/library/cassandra
    tags: ["5.0.9", "5.0.8"]
    used_by: [cassandra]
    published: https://github.com/docker-library/official-images/blob/master/library/cassandra
    dockerfile: https://github.com/docker-library/cassandra/blob/master/5.0/Dockerfile
    architectures: [amd64, arm64]
    user: 999
    license: Apache-2.0
  - image: docker.io/library/rabbitmq
    tags: ["4.3.8-management"]
    used_by: [rabbitmq]
    published: https://github.com/docker-library/official-images/blob/master/library/rabbitmq
    dockerfile: https://github.com/docker-library/rabbitmq/blob/master/Dockerfile-ubuntu.template
    architectures: [amd64, arm64]
    user: 999
    license: MPL-2.0
  - image: docker.io/apache/spark
    tags: ["4.1.4", "4.0.5"]
    used_by: [spark, spark-job, spark-stream]
    published: https://github.com/apache/spark-docker/blob/master/versions.json
    dockerfile: https://github.com/apache/spark-docker/blob/master/Dockerfile.template
    architectures: [amd64, arm64]
    user: 185
    license: Apache-2.0
  - image: docker.io/chrislusf/seaweedfs
    tags: ["4.55", "4.47"]
    used_by: [object-store]
    published: https://github.com/seaweedfs/seaweedfs/blob/master/.github/workflows/container_release_unified.yml
    dockerfile: https://github.com/seaweedfs/seaweedfs/blob/master/docker/Dockerfile.go_build
    architectures: [amd64, arm64]
    user: 1000
    license: Apache-2.0
  - image: docker.io/library/registry
    tags: ["3.1.2"]
    used_by: [registry]
    published: https://github.com/docker-library/official-images/blob/master/library/registry
    dockerfile: https://github.com/distribution/distribution-library-image/blob/master/Dockerfile
    architectures: [amd64, arm64]
    license: Apache-2.0
  - image: quay.io/coreos/etcd
    tags: ["v3.6.17"]
    used_by: [object-store]
    published: https://github.com/etcd-io/etcd/blob/main/scripts/release.sh
    dockerfile: https://github.com/etcd-io/etcd/blob/main/Dockerfile
    architectures: [amd64, arm64]
    license: Apache-2.0
  - image: quay.io/jupyter/minimal-notebook
    tags: ["2026-11-10"]
    used_by: [jupyter]
    published: https://github.com/jupyter/docker-stacks/wiki
    dockerfile: https://github.com/jupyter/docker-stacks/blob/main/images/minimal-notebook/Dockerfile
    architectures: [amd64, arm64]
    user: 1000
    license: BSD-3-Clause
  - image: ghcr.io/ggml-org/llama.cpp
    tags: ["server-b12124"]
    used_by: [llm-server]
    published: https://github.com/ggml-org/llama.cpp/blob/master/docs/docker.md
    dockerfile: https://github.com/ggml-org/llama.cpp/blob/master/.devops/cpu.Dockerfile
    architectures: [amd64, arm64]
    license: MIT
  - image: docker.io/vllm/vllm-openai
    tags: ["v0.28.0"]
    used_by: [llm-server]
    published: https://github.com/vllm-project/vllm/blob/main/docs/deployment/docker.md
    dockerfile: https://github.com/vllm-project/vllm/blob/main/docker/Dockerfile
    architectures: [amd64, arm64]
    user: 2000
    license: Apache-2.0
  - image: docker.io/seldonio/mlserver
    tags: ["1.7.1", "1.7.0"]
    used_by: [model-server]
    published: https://github.com/SeldonIO/MLServer/blob/master/.github/workflows/release.yml
    dockerfile: https://github.com/SeldonIO/MLServer/blob/master/Dockerfile
    architectures: [amd64]
    user: 1000
    license: Apache-2.0
  - image: quay.io/prometheus/prometheus
    tags: ["v3.13.5"]
    used_by: [monitoring]
    published: https://github.com/prometheus/prometheus/blob/main/docs/installation.md
    dockerfile: https://github.com/prometheus/prometheus/blob/main/Dockerfile
    architectures: [amd64, arm64]
    user: 65534
    license: Apache-2.0
  - image: quay.io/jupyter/pyspark-notebook
    tags: ["spark-4.1.2"]
    used_by: [notebook-stack]
    published: https://github.com/jupyter/docker-stacks/wiki
    dockerfile: https://github.com/jupyter/docker-stacks/blob/main/images/pyspark-notebook/Dockerfile
    architectures: [amd64, arm64]
    user: 1000
    license: BSD-3-Clause
  - image: docker.io/curlimages/curl
    tags: ["8.23.0"]
    used_by: [builds, cassandra, kafka, llm-server, object-store, table-store]
    published: https://github.com/curl/curl-container/blob/main/CHANGELOG.md
    dockerfile: https://github.com/curl/curl-container/blob/main/create_base_image.sh
    architectures: [amd64, arm64]
    user: 100
    license: curl
  - image: docker.io/percona/percona-pgbackrest
    tags: ["2.59.1-2"]
    used_by: [postgresql]
    published: https://hub.docker.com/r/percona/percona-pgbackrest
    dockerfile: https://github.com/percona/percona-docker/blob/main/percona-pgbackrest/Dockerfile
    architectures: [amd64, arm64]
    user: 26
    license: MIT
  - image: docker.io/library/haproxy
    tags: ["3.0.31"]
    used_by: [valkey, webapp]
    published: https://github.com/docker-library/official-images/blob/master/library/haproxy
    dockerfile: https://github.com/docker-library/haproxy/blob/master/Dockerfile.template
    architectures: [amd64, arm64]
    user: 99
    license: GPL-2.0-or-later
  - image: docker.io/nginx/nginx-unprivileged
    tags: ["1.30.8"]
    used_by: [builds, llm-server, model-server]
    published: https://github.com/nginx/docker-nginx-unprivileged/blob/main/README.md
    dockerfile: https://github.com/nginx/docker-nginx-unprivileged/blob/main/stable/debian/Dockerfile
    architectures: [amd64, arm64]
    user: 101
    license: BSD-2-Clause
  - image: quay.io/prometheuscommunity/postgres-exporter
    tags: ["v0.19.1"]
    used_by: [postgresql]
    published: https://github.com/prometheus-community/postgres_exporter/blob/master/README.md
    dockerfile: https://github.com/prometheus-community/postgres_exporter/blob/master/Dockerfile
    architectures: [amd64, arm64]
    user: 65534
    license: Apache-2.0
  - image: docker.io/oliver006/redis_exporter
    tags: ["v1.97.0"]
    used_by: [valkey]
    published: https://github.com/oliver006/redis_exporter/blob/master/README.md
    dockerfile: https://github.com/oliver006/redis_exporter/blob/master/Dockerfile
    architectures: [amd64, arm64]
    user: 59000
    license: MIT
  - &python
    image: docker.io/library/python
    tags: ["3.13-slim"]
    used_by: [agent, job, postgresql, kafka, backups, model-server, registry, webapp, table-store, valkey, mariadb, cassandra, rabbitmq, nats, object-store]
    published: https://github.com/docker-library/official-images/blob/master/library/python
    dockerfile: https://github.com/docker-library/python/blob/master/Dockerfile-linux.template
    architectures: [amd64, arm64]
    license: PSF-2.0
  - {<<: *python, tags: ["3.13"], used_by: [builds, model-server]}
  - {<<: *python, tags: ["3.14-slim"], used_by: [Dockerfile]}
  - image: docker.io/library/maven
    tags: ["3-eclipse-temurin-21"]
    used_by: [builds]
    published: https://github.com/docker-library/official-images/blob/master/library/maven
    dockerfile: https://github.com/carlossg/docker-maven/blob/main/eclipse-temurin-21-noble/Dockerfile
    architectures: [amd64, arm64]
    license: Apache-2.0
  - image: docker.io/library/eclipse-temurin
    tags: ["21-jre"]
    used_by: [builds]
    published: https://github.com/docker-library/official-images/blob/master/library/eclipse-temurin
    dockerfile: https://github.com/adoptium/containers/blob/main/21/jre/ubuntu/noble/Dockerfile
    architectures: [amd64, arm64]
    license: GPL-2.0-only WITH Classpath-exception-2.0
  - image: docker.io/library/buildpack-deps
    tags: ["trixie-scm"]
    used_by: [builds]
    published: https://github.com/docker-library/official-images/blob/master/library/buildpack-deps
    dockerfile: https://github.com/docker-library/buildpack-deps/blob/master/debian/trixie/scm/Dockerfile
    architectures: [amd64, arm64]
    license: GPL-2.0-only
  - &node
    image: docker.io/library/node
    tags: ["24"]
    used_by: [builds]
    published: https://github.com/docker-library/official-images/blob/master/library/node
    dockerfile: https://github.com/nodejs/docker-node/blob/main/Dockerfile-debian.template
    architectures: [amd64, arm64]
    license: MIT
  - {<<: *node, tags: ["26-slim"], used_by: [Dockerfile], dockerfile: "https://github.com/nodejs/docker-node/blob/main/Dockerfile-slim.template"}
  - image: docker.io/library/golang
    tags: ["1.27"]
    used_by: [builds]
    published: https://github.com/docker-library/official-images/blob/master/library/golang
    dockerfile: https://github.com/docker-library/golang/blob/master/Dockerfile-linux.template
    architectures: [amd64, arm64]
    license: BSD-3-Clause
  - image: gcr.io/go-containerregistry/crane/debug
    tags: ["v0.22.1"]
    used_by: [builds]
    published: https://github.com/google/go-containerregistry/blob/main/cmd/crane/README.md
    dockerfile: https://github.com/google/go-containerregistry/blob/main/cloudbuild.yaml
    architectures: [amd64, arm64]
    license: Apache-2.0
  - image: ghcr.io/osscontainertools/kaniko
    tags: ["v1.29.1"]
    used_by: [builds]
    published: https://github.com/osscontainertools/kaniko/blob/main/README.md
    dockerfile: https://github.com/osscontainertools/kaniko/blob/main/deploy/Dockerfile
    architectures: [amd64, arm64]
    license: Apache-2.0
  - image: ghcr.io/mlflow/mlflow
    tags: ["v3.17.2-full"]
    used_by: [mlflow]
    published: https://github.com/mlflow/mlflow/blob/master/.github/workflows/push-images.yml
    dockerfile: https://github.com/mlflow/mlflow/blob/master/docker/Dockerfile.full
    architectures: [amd64, arm64]
    license: Apache-2.0
  - image: docker.io/restic/restic
    tags: ["0.18.1"]
    used_by: [backups, anywhere]
    published: https://github.com/restic/restic/blob/master/doc/020_installation.rst
    dockerfile: https://github.com/restic/restic/blob/master/docker/Dockerfile.release
    architectures: [amd64, arm64]
    license: BSD-2-Clause
  - image: quay.io/keycloak/keycloak
    tags: ["26.8.2"]
    used_by: [keycloak]
    published: https://www.keycloak.org/server/containers
    dockerfile: https://github.com/keycloak/keycloak/blob/main/quarkus/container/Dockerfile
    architectures: [amd64, arm64]
    user: 1000
    license: Apache-2.0
  - image: docker.io/gitea/gitea
    tags: ["28.4.0-rootless"]
    used_by: [gitea]
    published: https://github.com/go-gitea/gitea/blob/main/.github/workflows/release-tag-version.yml
    dockerfile: https://github.com/go-gitea/gitea/blob/main/Dockerfile.rootless
    architectures: [amd64, arm64]
    user: 1000
    license: MIT
  - image: docker.io/library/wordpress
    tags: ["7.1.5-apache"]
    used_by: [wordpress]
    published: https://github.com/docker-library/official-images/blob/master/library/wordpress
    dockerfile: https://github.com/docker-library/wordpress/blob/master/Dockerfile.template
    architectures: [amd64, arm64]
    user: 33
    license: GPL-2.0-or-later
  - image: docker.io/apache/superset
    tags: ["6.1.0-dev"]
    used_by: [superset]
    published: https://superset.apache.org/docs/installation/docker-builds
    dockerfile: https://github.com/apache/superset/blob/master/Dockerfile
    architectures: [amd64, arm64]
    user: 1000
    license: Apache-2.0
  - image: docker.io/apache/airflow
    tags: ["3.4.0"]
    used_by: [airflow]
    published: https://airflow.apache.org/docs/docker-stack/index.html
    dockerfile: https://github.com/apache/airflow/blob/main/Dockerfile
    architectures: [amd64, arm64]
    user: 50000
    license: Apache-2.0
  - image: docker.io/dpage/pgadmin4
    tags: ["9.19"]
    used_by: [pgadmin]
    published: https://www.pgadmin.org/docs/pgadmin4/latest/container_deployment.html
    dockerfile: https://github.com/pgadmin-org/pgadmin4/blob/master/Dockerfile
    architectures: [amd64, arm64]
    user: 5050
    license: PostgreSQL
  - {<<: *postgres, tags: ["18"], used_by: [docker-compose.yml]}
  - {<<: *valkey, tags: ["9.1"], used_by: [docker-compose.yml]}
  - image: docker.io/rancher/k3s
    tags: ["v1.36.6-k3s1"]
    used_by: [docker-compose.yml]
    published: https://github.com/k3s-io/k3s/releases
    dockerfile: https://github.com/k3s-io/k3s/blob/main/package/Dockerfile
    architectures: [amd64, arm64]
    license: Apache-2.0
