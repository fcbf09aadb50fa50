apiVersion: anywhere/v1
title: Object store
summary: S3-compatible buckets for files and backups.
category: storage
rank: 50
keywords: [s3, object storage, bucket, blob, seaweedfs, minio, files, backup, data lake]
license: Apache-2.0
links:
  - {title: Website, url: "https://seaweedfs.com"}
  - {title: Documentation, url: "https://github.com/seaweedfs/seaweedfs/wiki"}
  - {title: Image, url: "https://hub.docker.com/r/chrislusf/seaweedfs"}
maintainer: Anywhere
unmanaged:
  tls: Spark's drivers and executors use it. Other bundled packages that are bound to the store, and backups into it, use HTTP.
  growth: During a change from the plan Small, requests fail until the new servers have started and have the metadata.
  backups: Earlier versions of objects, and the policies and lifecycle rules of buckets, are left out.
plans:
  - {name: small, title: Small, summary: "One server: 0.1 cores, 384 MiB of memory, 10 GiB of disk. For development.", values: plans/small.yaml, recommended: true}
  - {name: standard, title: Standard, summary: "Eleven small pods, 100 GiB of disk on each of three volume servers, two copies of every object. One machine may be lost.", values: plans/standard.yaml}
  - {name: large, title: Large, summary: "Four S3 servers, six volume servers with 1 TiB of disk each, two copies of every object. One machine may be lost.", values: plans/large.yaml}
requires: {kubernetes: ">=1.29.0-0", storage: true}
creates:
  - 1 StatefulSet with one pod; with volume servers 3 StatefulSets (masters, volume servers, filers) and 1 Deployment (S3)
  - 1 volume for each pod of a StatefulSet, which is retained when the service is uninstalled
  - 1 Service for clients, and a headless one for each StatefulSet
  - 1 Secret with all keys, and one for each user for applications to bind to
  - 1 Job that creates the buckets, PodDisruptionBudgets, NetworkPolicies and 1 ConfigMap
scaling:
  - component: volume
    title: Volume servers
    workload: "{fullname}-volume"
    path: volume.replicas
    when: {path: volume.replicas, above: 0}
    minimum: 1
    maximum: 50
    out: free
    in: guided
    oneAtATime: true
    confirm: scaleIn.confirmed
    beforeIn:
      - title: Move all objects off {pod}
        pods: leaving
        command: [sh, /etc/anywhere/leave.sh]
        timeoutSeconds: 86400
  - component: server
    title: S3 servers
    workload: "{fullname}"
    path: replicas
    when: {path: volume.replicas, above: 0}
    minimum: 1
    maximum: 20
    out: free
    in: free
disruptions:
  - when: {path: filer.replicas, equals: 0}
    to: {path: filer.replicas, above: 0}
    needsRoom: true
    text: "The objects move to the volume servers, and this cannot be undone. Requests fail until the new servers have started and have the metadata: some minutes, or hours for millions of objects."
guards:
  - path: serverVersion
    rule: no-downgrade
    reason: An earlier version of SeaweedFS may not read the files of a later one.
    way: Install the earlier version under another name and copy the objects.
  - path: serverVersion
    rule: no-skip-major
    reason: SeaweedFS upgrades from one major version to the next.
    way: Upgrade to each major version in turn.
  - path: filer.replicas
    rule: no-decrease
    below: 1
    reason: A single server cannot read the objects of several.
    way: Install under another name and copy the objects. If the new servers do not start after a change from one server to several, make room for them; until then, helm rollback brings the single server back.
  - path: filer.replicas
    rule: no-decrease
    reason: A single filer cannot read the metadata of three.
    way: Install under another name and copy the objects.
  - path: copies
    rule: no-change
    when: &several {path: volume.replicas, above: 0}
    reason: Existing objects are stored with that number of copies.
    way: Install under another name and copy the objects.
  - path: apart
    rule: no-change
    when: *several
    reason: Existing objects are stored with that placement.
    way: Install under another name and copy the objects.
  - path: persistence.size
    rule: no-decrease
    reason: A volume can grow but not shrink.
    way: Install with smaller volumes under another name and copy the objects.
  - path: volume.persistence.size
    rule: no-decrease
    when: *several
    reason: A volume can grow but not shrink.
    way: Add volume servers of the new size under another name and copy the objects.
  - path: master.persistence.size
    rule: no-decrease
    when: *several
    reason: A volume can grow but not shrink.
    way: Leave the size as it is.
  - path: persistence.storageClass
    rule: no-change
    reason: The storage class of an existing volume cannot be changed.
    way: Install with the other storage class under another name and copy the objects.
  - path: volume.persistence.storageClass
    rule: no-change
    when: *several
    reason: The storage class of an existing volume cannot be changed.
    way: Install with the other storage class under another name and copy the objects.
  - path: master.persistence.storageClass
    rule: no-change
    when: *several
    reason: The storage class of an existing volume cannot be changed.
    way: Leave the storage class as it is.
  - path: fullnameOverride
    rule: no-change
    reason: A renamed service would not find its data.
    way: Install under the other name and copy the objects.
  - path: clusterDomain
    rule: no-change
    reason: The servers know each other by their current addresses.
    way: Install again with the other domain and copy the objects.
nodes:
  - {component: server, title: S3 server, workload: "{fullname}", container: seaweedfs}
  - {component: volume, title: Volume server, workload: "{fullname}-volume", container: seaweedfs}
  - {component: filer, title: Filer, workload: "{fullname}-filer", container: seaweedfs}
  - component: master
    title: Master
    workload: "{fullname}-master"
    container: seaweedfs
    role: {command: [sh, -c, "echo cluster.raft.ps | weed shell -master=127.0.0.1:9333 2>&1 | grep -q \"[*] $POD_NAME[.].*(Leader)\" && echo leader || echo follower"]}
upgrades:
  - {path: serverVersion, from: ">=4.47", to: ">=4.47", how: rolling}
procedures:
  - name: repair
    title: Repair
    summary: Recreates the copies that are missing after a volume server has lost its disk or its power.
    upkeep:
      schedule: "0 4 * * 7"
      when: {path: copies, above: 1}
      afterAbsence: [{longerThan: 5m}]
    showIf: {path: filer.replicas, above: 0}
    steps:
      - {title: "Recreate the missing copies", pods: one, component: volume, command: [sh, /etc/anywhere/repair.sh], timeoutSeconds: 86400}
  - name: rebalance
    title: Rebalance the volume servers
    summary: Moves objects from full volume servers to emptier ones, such as new ones.
    showIf: {path: filer.replicas, above: 0}
    steps:
      - {title: "Move objects", pods: one, component: volume, command: [sh, /etc/anywhere/balance.sh], timeoutSeconds: 86400}
  - name: backup
    title: Back up filer metadata
    summary: Saves the current metadata of all objects on the disk of each volume server, replacing the previous backup. It protects against the loss of the filers' disks; the objects themselves are not copied.
    showIf: {path: filer.replicas, above: 0}
    steps:
      - {title: "Save filer metadata on {pod}", pods: each, component: volume, command: [sh, /etc/anywhere/keep-names.sh, save], timeoutSeconds: 7200}
  - name: restore
    title: Restore filer metadata
    summary: After the disks of all filers were replaced by empty ones, makes the objects accessible again from the latest metadata backup.
    danger: Metadata returns to the state of the backup. Objects written later are not found, and objects deleted since may be listed without their data.
    showIf: {path: filer.replicas, above: 0}
    steps:
      - {title: "Restore filer metadata from {pod}", pods: one, component: volume, command: [sh, /etc/anywhere/keep-names.sh, load], timeoutSeconds: 7200}
volumeBackups:
  - note: Earlier versions of objects, and the policies and lifecycle rules of buckets, are not backed up.
    hooks:
      script: backup/hooks.py
      image: docker.io/library/python:3.13-slim
      export: python3 -c "$SCRIPT" export
      import: python3 -c "$SCRIPT" import
      count: python3 -c "$SCRIPT" count
      unit: objects
drill:
  - values: {service: null, ingress: null, metrics: {enabled: false, operator: false}}
rebuild:
  - component: master
    when: {path: master.replicas, equals: 3}
    check:
      - {title: Check that the other masters have a leader, pods: staying, command: [curl, -fsS, "http://127.0.0.1:9333/cluster/healthz"]}
  - component: filer
    when: {path: filer.replicas, equals: 3}
    check:
      - {title: Check that the other filers read the metadata, pods: staying, command: [curl, -fsS, "http://127.0.0.1:8888/healthz"]}
  - component: volume
    when: {path: copies, above: 1}
    check:
      - {title: Check that the others have every object, pods: one, command: [sh, /etc/anywhere/verify.sh], timeoutSeconds: 86400}
    after:
      - {title: Recreate the missing copies, pods: one, command: [sh, /etc/anywhere/repair.sh], timeoutSeconds: 86400}
role:
  - {component: server}
  - component: volume
    when: {path: volume.replicas, above: 0}
    needs: {path: copies}
    pauseSeconds: 60
    remedy: Bring the lost volume servers back. An object is written to as many as the value copies says.
  - component: filer
    when: {path: filer.replicas, above: 0}
    needs: majority
    pauseSeconds: 60
    remedy: Bring the lost filers back. The metadata of an object needs a majority of them.
  - component: master
    when: {path: master.replicas, above: 0}
    needs: majority
    leader: {is: leader, remedy: Bring the lost masters back. They elect a leader only while a majority of them are up.}
failover:
  - when: [{path: filer.replicas, equals: 3}, {path: master.replicas, equals: 3}, {path: replicas, above: 1}, {path: copies, equals: 2}, {path: volume.replicas, above: 2}]
    mode: automatic
    summary: The other servers continue after one to two minutes, with every acknowledged object.
  - when: [{path: filer.replicas, equals: 3}, {path: master.replicas, equals: 3}, {path: replicas, above: 1}, {path: copies, equals: 3}, {path: volume.replicas, above: 3}]
    mode: automatic
    summary: The other servers continue after one to two minutes, with every acknowledged object.
  - {when: {path: filer.replicas, equals: 3}, mode: none, summary: "Failover needs three masters, two S3 servers, at least two copies, and more volume servers than copies."}
  - {when: {path: filer.replicas, equals: 1}, mode: none, summary: "There is one filer: while it is down, nothing can be read or written. With filer.replicas 3, the others continue."}
  - {mode: none, summary: "One server: while it is down, nothing can be read or written."}
volumes:
  - {path: persistence.size, template: data}
  - {path: persistence.size, template: names}
  - {path: volume.persistence.size, template: objects}
  - {path: master.persistence.size, template: master}
costs:
  - {unit: cpu, path: resources.cpu, times: replicas}
  - {unit: memory, path: resources.memory, times: replicas}
  - {unit: cpu, path: clientProbe.resources.cpu, times: replicas, when: {path: clientProbe.enabled, equals: true}}
  - {unit: memory, path: clientProbe.resources.memory, times: replicas, when: {path: clientProbe.enabled, equals: true}}
  - {unit: disk, path: persistence.size, when: {path: filer.replicas, equals: 0}}
  - {unit: disk, path: persistence.size, times: filer.replicas}
  - {unit: cpu, path: volume.resources.cpu, times: volume.replicas}
  - {unit: memory, path: volume.resources.memory, times: volume.replicas}
  - {unit: disk, path: volume.persistence.size, times: volume.replicas}
  - {unit: cpu, path: filer.resources.cpu, times: filer.replicas}
  - {unit: memory, path: filer.resources.memory, times: filer.replicas}
  - {unit: cpu, path: etcd.resources.cpu, times: filer.replicas, when: {path: filer.replicas, above: 1}}
  - {unit: memory, path: etcd.resources.memory, times: filer.replicas, when: {path: filer.replicas, above: 1}}
  - {unit: cpu, path: master.resources.cpu, times: master.replicas}
  - {unit: memory, path: master.resources.memory, times: master.replicas}
  - {unit: disk, path: master.persistence.size, times: master.replicas}
  - {unit: cpu, path: tls.resources.cpu, times: replicas, when: {path: tls.enabled, equals: true}}
  - {unit: memory, path: tls.resources.memory, times: replicas, when: {path: tls.enabled, equals: true}}
defaults: {tls: {enabled: true}}
users:
  access:
    read: {actions: [Read, List]}
    write: {actions: [Read, Write, List, Tagging]}
    owner: {actions: [Read, Write, List, Tagging, Admin]}
  options: [buckets]
  forBindings: true
  mounted: true
  afterLeak: >-
    Presigned URLs of the former keys end with them. The certificate authority stays, and so do auth.adminSecretKey and auth.internalKey, which no binding has.
monitoring: {alerts: monitoring/alerts.yaml, dashboard: monitoring/dashboard.yaml}
conformance:
  plan: standard
  values:
    resources: &little {cpu: 50m, memory: 256Mi}
    persistence: {size: 1Gi}
    volume: {resources: *little, persistence: {size: 2Gi}}
    filer: {resources: *little}
    etcd: {resources: *little}
  ledger: {script: ledger.sh, write: sh -c "$SCRIPT" ledger write, read: sh -c "$SCRIPT" ledger read}
probe:
  - timeoutSeconds: 60
    command:
      - sh
      - -c
      - |
        umask 077
        folder=$(mktemp -d)
        trap 'rm -rf "$folder"' EXIT
        trap 'exit 1' TERM
        # The identity after the administrator's is that of the binding.
        user=$(sed 's/{"actions"/\n/g' /etc/seaweedfs/identities.json | sed -n 3p)
        echo "$user" | sed -E 's/.*"accessKey":"([^"]*)","secretKey":"([^"]*)".*/user = "\1:\2"/' >"$folder/login"
        bucket=$(echo "$user" | sed -E 's/^:\["[A-Za-z]*:([^"]*)".*/\1/')
        at=http://$0:8333/$bucket key=.anywhere-probe-$HOSTNAME-$$
        [ -z "${REPEATED:-}" ] || key=.anywhere-probe-$HOSTNAME  # the next run deletes what an interrupted one has left
        may() { echo "$user" | grep -qE "\"($1|Admin):"; }
        expect() {
          what=$1 wanted=$2
          shift 2
          : >"$folder/answer"
          got=$(curl -sS -K "$folder/login" --aws-sigv4 aws:amz:us-east-1:s3 --max-time 15 -D "$folder/head" -o "$folder/answer" -w '%{http_code}' "$@" 2>"$folder/error")
          [ "$got" != "$wanted" ] || return 0
          echo "The object store does not $what the bucket $bucket: $(grep . "$folder/error" || echo "$got $(sed -n 's/.*<Message>\(.*\)<.Message>.*/\1/p' "$folder/answer")")" >&2
          exit 1
        }
        if may Write; then
          echo written >"$folder/object"
          expect "accept writes to" 200 -T "$folder/object" -H "x-amz-content-sha256: $(sha256sum <"$folder/object" | cut -d' ' -f1)" "$at/$key"
          # A bucket with versioning keeps what is deleted without its version.
          version=$(tr -d '\r' <"$folder/head" | grep -i '^x-amz-version-id:' | cut -d' ' -f2)
          read=$(! may Read || { expect "return an object of" 200 "$at/$key"; grep -qx written "$folder/answer" || echo "The object store returns other data than was written."; } 2>&1)
          expect "delete an object of" 204 -X DELETE "$at/$key${version:+?versionId=$version}"
          [ -z "$read" ] || { echo "$read" >&2; exit 1; }
        elif may List; then
          expect list 200 "$at?max-keys=1"
        elif may Read; then
          expect "read from" 404 "$at/$key"
        else
          echo "The user of the binding may neither write nor read." >&2
          exit 77
        fi
      - "{release}.{namespace}.svc.{values.clusterDomain}"
reports:
  - name: databases
    title: Buckets
    columns: [{title: Name}]
    command:
      - sh
      - -ec
      - |
        # The first identity is the administrator's.
        login=$(sed 's/{"actions"/\n/g' /etc/seaweedfs/identities.json | sed -nE '2s/.*"accessKey":"([^"]*)","secretKey":"([^"]*)".*/user = "\1:\2"/p')
        answer=$(echo "$login" | curl -fsS -K - --aws-sigv4 aws:amz:us-east-1:s3 --max-time 15 http://127.0.0.1:8333/)
        echo "$answer" | tr '<' '\n' | sed -n 's/^Name>//p'
binding: {secret: "{fullname}-binding", type: s3}
fullname: "{release}"
credentials: [endpoint, bucket, region, path-style, access-key-id, secret-access-key]
endpoints:
  - {name: s3, service: "{fullname}", port: 8333, scope: inside, protocol: http}
pages:
  - {name: files, title: Files, endpoint: s3, kind: s3}
domain: {host: ingress.host, enabled: ingress.enabled, tls: ingress.tls, annotations: ingress.annotations, gateway: ingress.gateway}
snippets:
  - id: python
    title: Python
    language: python
    text: |
      from pathlib import Path

      import boto3

      binding = Path("/bindings/objects")
      entries = {file.name: file.read_text() for file in binding.iterdir() if file.is_file()}
      store = boto3.client(
          "s3", endpoint_url=entries["endpoint"], region_name=entries["region"],
          aws_access_key_id=entries["access-key-id"], aws_secret_access_key=entries["secret-access-key"],
          config=boto3.session.Config(s3={"addressing_style": "path"}),
      )
      store.upload_file("report.csv", entries["bucket"], "report.csv")
  - id: environment
    title: AWS variables
    language: shell
    text: |
      export AWS_ENDPOINT_URL=http://{host}:{port} AWS_REGION=us-east-1
      export AWS_ACCESS_KEY_ID=$(cat /bindings/objects/access-key-id) AWS_SECRET_ACCESS_KEY=$(cat {password_file})
  - {id: port-forward, title: Port forward, language: shell, text: "kubectl -n {namespace} port-forward service/{service} 8333:8333"}
  - id: binding
    title: In a pod
    language: yaml
    text: |
      env:
        - {name: SERVICE_BINDING_ROOT, value: /bindings}
      volumeMounts:
        - {name: objects, mountPath: /bindings/objects, readOnly: true}
      volumes:
        - {name: objects, secret: {secretName: "{service}-binding"}}
notes: >-
  Clients must use path-style addressing (http://host/bucket/key). The plans Standard and Large need three machines to tolerate the
  loss of one. Requests fail or wait for one to two minutes then, so let clients retry.
