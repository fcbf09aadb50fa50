"""A package whose server keeps numbers in a file. Several such servers know nothing of each other."""

from __future__ import annotations

from pathlib import Path

import yaml

from tests.catalog.archives import chart

IMAGE = "docker.io/library/python:3.13-slim"
SERVER = """\
from http.server import BaseHTTPRequestHandler, HTTPServer

class Tally(BaseHTTPRequestHandler):
    def do_GET(self):
        self.send_response(200)
        self.end_headers()
        self.wfile.write(open("/data/numbers", "rb").read())

    def do_POST(self):
        with open("/data/numbers", "ab") as file:
            file.write(self.rfile.read(int(self.headers["Content-Length"])))
        self.send_response(200)
        self.end_headers()

open("/data/numbers", "a").close()
HTTPServer(("", 8000), Tally).serve_forever()
"""
CLIENT = """\
import itertools, os, sys, time
from urllib.request import urlopen

url = "http://%s:8000" % (os.environ.get("HOST") or open("/binding/host").read())
if sys.argv[1] == "read":
    sys.stdout.buffer.write(urlopen(url).read())
elif sys.argv[1] == "import":
    urlopen(url, sys.stdin.buffer.read())
else:
    for number in itertools.count(int(os.environ["FIRST"])):
        urlopen(url, b"%d\\n" % number)
        print(number, flush=True)
        time.sleep(0.1)
"""
TEMPLATE = """\
apiVersion: v1
kind: Secret
metadata: {name: {{ .Release.Name }}-binding}
stringData: {host: {{ .Release.Name }}}
---
apiVersion: v1
kind: Service
metadata: {name: {{ .Release.Name }}}
spec: {selector: {app: {{ .Release.Name }}}, ports: [{port: 8000}]}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: {{ .Release.Name }}}
spec:
  replicas: {{ .Values.replicas }}
  podManagementPolicy: Parallel
  serviceName: {{ .Release.Name }}
  selector: {matchLabels: {app: {{ .Release.Name }}}}
  template:
    metadata: {labels: {app: {{ .Release.Name }}}}
    spec:
      terminationGracePeriodSeconds: 1
      containers:
        - name: server
          image: IMAGE
          command: [python3, -c, {{ .Files.Get "server.py" | quote }}]
          readinessProbe: {tcpSocket: {port: 8000}, periodSeconds: 1}
          volumeMounts: [{name: data, mountPath: /data}]
  volumeClaimTemplates:
    - {metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 100Mi}}}}
""".replace("IMAGE", IMAGE)
RUN = 'python3 -c "$SCRIPT" '


def archive(folder: Path, name: str, replicas: int = 1, export: str = RUN + "read") -> Path:
    """Return the chart's archive. With the defaults, it keeps and restores what it has acknowledged."""
    ledger = {"script": "client.py", "write": RUN + "write", "read": RUN + "read"}
    package = {
        "apiVersion": "anywhere/v1", "title": name, "summary": "Keeps numbers.", "category": "databases",
        "keywords": ["numbers"], "license": "MIT", "links": [], "maintainer": "Tests", "requires": {"storage": True},
        "plans": [{"name": "standard", "title": "Standard", "summary": "Servers.", "values": "plans/standard.yaml"}],
        "creates": ["1 StatefulSet"], "fullname": "{release}", "binding": {"secret": "{fullname}-binding"},
        "nodes": [{"component": "server", "title": "Server", "workload": "{fullname}"}],
        "volumeBackups": [{"hooks": {"script": "client.py", "export": export, "import": RUN + "import"}}],
        "conformance": {"plan": "standard", "ledger": ledger},
    }  # fmt: skip
    files = {
        "package.yaml": yaml.safe_dump(package), "values.yaml": "replicas: 1\n", "server.py": SERVER,
        "client.py": CLIENT, "plans/standard.yaml": f"replicas: {replicas}\n", "templates/deployment.yaml": TEMPLATE,
    }  # fmt: skip
    (path := folder / f"{name}.tgz").write_bytes(chart(files, name, f"apiVersion: v2\nname: {name}\nversion: 1.0.0\n"))
    return path
