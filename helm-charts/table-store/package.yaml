apiVersion: anywhere/v1
title: Table store
summary: DynamoDB-compatible tables on PostgreSQL.
category: databases
keywords: [dynamodb, extenddb, nosql, tables, boto3]
license: Apache-2.0
links:
  - {title: Website, url: "https://extenddb.org"}
  - {title: Differences from DynamoDB, url: "https://github.com/ExtendDB/extenddb/blob/main/docs/differences-from-dynamodb.md"}
  - {title: Image, url: "https://hub.docker.com/r/extenddb/extenddb-postgres"}
maintainer: Anywhere
plans:
  - {name: small, title: Small, summary: "0.1 cores, 512 MiB of memory, 60 database connections. For a daily average of 20 requests a second.", values: plans/small.yaml, recommended: true}
  - {name: standard, title: Standard, summary: "0.5 cores, 1 GiB of memory, 60 database connections. For a daily average of 40 requests a second.", values: plans/standard.yaml}
  - {name: large, title: Large, summary: "Four cores, 4 GiB of memory, 84 database connections. For a daily average of 180 requests a second.", values: plans/large.yaml}
requires:
  kubernetes: ">=1.29.0-0"
  unsupported:
    - cluster: ipv6
      text: Its server listens only on IPv4.
creates:
  - 1 Deployment with one server, and 1 Service
  - 2 databases in the bound PostgreSQL, which are retained when the service is uninstalled
  - 3 Secrets, 1 ConfigMap and 1 NetworkPolicy
guards:
  - {path: serverVersion, rule: no-downgrade, reason: An earlier server cannot read migrated databases., way: Restore the PostgreSQL to a time before the upgrade.}
  - {path: serverVersion, rule: no-skip-major, reason: The databases are migrated one major version at a time., way: Upgrade to each major version in turn.}
  - {path: region, rule: no-change, reason: The stored ARNs contain the region., way: Install another table store.}
  - {path: fullnameOverride, rule: no-change, reason: Clients know the endpoint by its current address., way: Install under the other name and move the clients.}
  - {path: clusterDomain, rule: no-change, reason: Clients know the endpoint by its current address., way: Install again with the other domain.}
nodes:
  - {component: server, title: Server, workload: "{fullname}", container: extenddb}
costs:
  - {unit: cpu, path: resources.cpu}
  - {unit: memory, path: resources.memory}
  - {unit: cpu, path: sidecar.resources.cpu}
  - {unit: memory, path: sidecar.resources.memory}
monitoring: {alerts: monitoring/alerts.yaml, dashboard: monitoring/dashboard.yaml}
binding: {secret: "{fullname}-binding", type: dynamodb}
fullname: "{release}"
credentials: [endpoint, region, access-key-id, secret-access-key, ca.crt]
endpoints:
  - {name: dynamodb, service: "{fullname}", port: 18443, scope: inside, protocol: https}
clients:
  - name: aws
    environment:
      AWS_ENDPOINT_URL_DYNAMODB: "https://{host}:{port}"
      AWS_ACCESS_KEY_ID: "{access_key_id}"
      AWS_SECRET_ACCESS_KEY: "{secret_access_key}"
      AWS_SESSION_TOKEN: ""
      AWS_REGION: "{region}"
      AWS_DEFAULT_REGION: "{region}"
      AWS_CA_BUNDLE: "{file}"
    file: "{ca_crt}"
    install: Install it with pip install awscli.
snippets:
  - id: python
    title: Python
    language: python
    text: |
      # pip install boto3
      from pathlib import Path

      import boto3

      binding = Path("/bindings/tables")
      entries = {file.name: file.read_text() for file in binding.iterdir() if file.is_file()}
      tables = boto3.client(
          "dynamodb", endpoint_url=entries["endpoint"], region_name=entries["region"], verify=str(binding / "ca.crt"),
          aws_access_key_id=entries["access-key-id"], aws_secret_access_key=entries["secret-access-key"],
      )
      print(tables.list_tables()["TableNames"])
  - id: environment
    title: AWS variables
    language: shell
    text: |
      export AWS_ENDPOINT_URL_DYNAMODB=https://{host}:{port} AWS_CA_BUNDLE=/bindings/tables/ca.crt AWS_REGION=$(cat /bindings/tables/region)
      export AWS_ACCESS_KEY_ID=$(cat /bindings/tables/access-key-id) AWS_SECRET_ACCESS_KEY=$(cat /bindings/tables/secret-access-key)
  - {id: port-forward, title: Port forward, language: shell, text: "kubectl -n {namespace} port-forward service/{service} 18443:18443"}
  - id: binding
    title: In a pod
    language: yaml
    text: |
      volumeMounts:
        - {name: tables, mountPath: /bindings/tables, readOnly: true}
      volumes:
        - {name: tables, secret: {secretName: "{service}-binding"}}
notes: >-
  All data is in the bound PostgreSQL, whose backups and failover cover it. ExtendDB runs as one server, so requests fail while it
  restarts: let clients retry.
