"""A database chart in the style of public ones: comments, a kept password, notes, version labels, a CRD."""

from __future__ import annotations

import re
from pathlib import Path

from tests.cluster.path import foreign

VALUES = """\
## @param auth.password Password of the administrator. Made by chance when it is empty
auth: {password: "", database: shop}
image:
  repository: docker.io/library/postgres
  tag: "18.6"
persistence:
  # -- Size of the volume
  size: 64Mi
"""
NOTES = """\
To read the password of the administrator, run:

  kubectl get secret --namespace {{ .Release.Namespace }} {{ .Release.Name }}-db -o jsonpath="{.data.admin-password}" | base64 -d
"""  # noqa: E501 (as charts write it)
DATABASE = """\
{{- $kept := lookup "v1" "Secret" .Release.Namespace (printf "%s-db" .Release.Name) }}
apiVersion: v1
kind: Secret
metadata: {name: "{{ .Release.Name }}-db"}
data:
  admin-password: {{ if $kept }}{{ index $kept.data "admin-password" }}{{ else }}{{ .Values.auth.password | default (randAlphaNum 20) | b64enc }}{{ end }}
---
apiVersion: v1
kind: Service
metadata: {name: "{{ .Release.Name }}-db-headless"}
spec: {clusterIP: None, selector: {db: "{{ .Release.Name }}"}, ports: [{name: tcp, port: 5432}]}
---
apiVersion: v1
kind: Service
metadata: {name: "{{ .Release.Name }}-db"}
spec: {selector: {db: "{{ .Release.Name }}"}, ports: [{name: tcp, port: 5432}]}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: "{{ .Release.Name }}-db"}
spec:
  serviceName: {{ .Release.Name }}-db-headless
  selector: {matchLabels: {db: "{{ .Release.Name }}"}}
  template:
    metadata: {labels: {db: "{{ .Release.Name }}"}}
    spec:
      securityContext: {fsGroup: 999}
      containers:
        - name: postgres
          image: "{{ .Values.image.repository }}:{{ .Values.image.tag }}"
          env:
            - {name: POSTGRES_DB, value: "{{ .Values.auth.database }}"}
            - {name: POSTGRES_PASSWORD, valueFrom: {secretKeyRef: {name: "{{ .Release.Name }}-db", key: admin-password}}}
            - {name: PGDATA, value: /var/lib/postgresql/data/pg}
          resources: {requests: {cpu: 10m, memory: 64Mi}}
          readinessProbe: {exec: {command: [pg_isready, -h, 127.0.0.1]}, periodSeconds: 1}
          volumeMounts: [{name: data, mountPath: /var/lib/postgresql/data}]
  volumeClaimTemplates:
    - metadata: {name: data, labels: {helm.sh/chart: "{{ .Chart.Name }}-{{ .Chart.Version }}"}}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: "{{ .Values.persistence.size }}"}}}
"""  # noqa: E501
VERSION = "    - {name: %s, served: true, storage: %s, schema: {openAPIV3Schema: {type: object}}}\n"


def database(folder: Path, name: str, version: str = "1.0.0", kinds: tuple[str, ...] = ("v1",)) -> Path:
    """Return the archive of a chart version whose CRD has these API versions; the last is the storage version."""
    chart = folder / version / name
    (chart / "templates").mkdir(parents=True)
    (chart / "Chart.yaml").write_text(f"apiVersion: v2\nname: {name}\nversion: {version}\nappVersion: '18.6'\n")
    (chart / "values.yaml").write_text(VALUES)
    versions = "".join(VERSION % (kind, str(kind == kinds[-1]).lower()) for kind in kinds)
    definition = re.sub(r"(?s)(  versions:\n).*", lambda found: found[1] + versions, foreign.CRD)
    foreign.add(
        chart, {"templates/db.yaml": DATABASE, "templates/NOTES.txt": NOTES, "crds/gadgets.yaml": definition}, name
    )
    return foreign.package(chart)
