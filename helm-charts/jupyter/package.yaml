apiVersion: anywhere/v1
title: JupyterLab
summary: Notebooks with persistent storage.
category: compute
rank: 70
keywords: [jupyter, notebook, binder, python, pyspark, lab, data science, machine learning, ml, ai]
license: BSD-3-Clause
links:
  - {title: Website, url: "https://jupyter.org"}
  - {title: Documentation, url: "https://jupyterlab.readthedocs.io"}
  - {title: Image, url: "https://quay.io/repository/jupyter/minimal-notebook"}
maintainer: Anywhere
plans:
  - {name: small, title: Small, summary: "0.1 cores, 1 GiB of memory, 5 GiB of disk. For evaluation.", values: plans/small.yaml, recommended: true}
  - {name: standard, title: Standard, summary: "One core, 4 GiB of memory, 20 GiB of disk. For daily work.", values: plans/standard.yaml}
  - {name: large, title: Large, summary: "4 cores, 32 GiB of memory, 200 GiB of disk. For large data in memory.", values: plans/large.yaml}
requires:
  kubernetes: ">=1.29.0-0"
  storage: true
  unsupported:
    - cluster: ipv6
      text: Its server listens only on IPv4.
creates:
  - 1 StatefulSet with one pod
  - 1 volume with the home folder, which is retained when the service is uninstalled
  - 2 Services, one for browsers and a headless one
  - 2 Secrets, one with the token and one for applications to bind to
  - 1 ConfigMap, 1 PodDisruptionBudget, 1 NetworkPolicy and, if enabled, 1 Ingress
scaling:
  - component: server
    title: Running
    path: replicas
    minimum: 0
    maximum: 1
    allowed: [0, 1]
    out: free
    in: free
    reason: A notebook server serves one person from one volume. 0 stops it.
guards:
  - path: serverVersion
    rule: no-downgrade
    reason: Settings, packages and notebooks that a newer image has written to the home folder may not work with an older one.
    way: Stay with this image, or install the earlier one under another name and copy the files.
  - path: persistence.size
    rule: no-decrease
    reason: A volume can grow but not shrink.
    way: Install with a smaller volume under another name and copy the files.
  - path: persistence.storageClass
    rule: no-change
    reason: The storage class of an existing volume cannot be changed.
    way: Install with the other storage class under another name and copy the files.
  - path: fullnameOverride
    rule: no-change
    reason: A renamed service would not find its files.
    way: Install under the other name and copy the files.
  - path: clusterDomain
    rule: no-change
    reason: Clients connect to the server's current address.
    way: Install again with the other domain and copy the files.
nodes:
  - {component: server, title: Notebook server, workload: "{fullname}", container: jupyter, role: {command: [python, /etc/anywhere/role.py]}}
upgrades:
  - {path: serverVersion, from: "*", to: "*", how: restart, reason: The whole image is replaced. Running kernels stop; files and packages that pip installed for the user are kept.}
volumes:
  - {path: persistence.size, template: home}
costs:
  - {unit: cpu, path: resources.cpu, times: replicas}
  - {unit: memory, path: resources.memory, times: replicas}
  - {unit: disk, path: persistence.size}
procedures:
  - name: backup
    title: Back up now
    summary: Backs up the home folder to the bound object store without interrupting work.
    showIf: {path: backup.enabled, equals: true}
    steps:
      - {title: Back up the home folder, pods: one, component: server, container: jupyter, command: [python, /etc/anywhere/backup.py, store], timeoutSeconds: 86400}
  - name: restore
    title: Restore the latest backup
    summary: Unpacks the backup into a new folder and leaves your files unchanged. The log shows the folder's name.
    showIf: {path: backup.enabled, equals: true}
    steps:
      - {title: Restore the latest backup, pods: one, component: server, container: jupyter, command: [python, /etc/anywhere/backup.py, restore], timeoutSeconds: 86400}
backups:
  enabled: backup.enabled
  destination: bindings.objectStore
  keep: backup.keep
  folder: backup.folder
  list: {title: List the backups, pods: one, component: server, container: jupyter, command: [python, /etc/anywhere/backup.py, list]}
failover:
  - {mode: none, summary: A notebook server is one pod with one volume.}
idle: {minutes: idle.serverMinutes, command: [python, /etc/anywhere/role.py, seconds]}
build:
  when: {path: source.build, equals: true}
  image: image
  env: {JUPYTER_PATH: /app/env/share/jupyter}
  script: |
    # Reads the configuration files of repo2docker.
    app=$(dirname "$PWD") files=.
    for folder in .binder binder; do [ ! -d $folder ] || files=$folder; done
    has() { [ -f "$files/$1" ]; }
    text() { ! has "$1" || tr -d '\r' <"$files/$1" | sed '1s/^\xef\xbb\xbf//'; }
    for name in Dockerfile Pipfile Project.toml install.R default.nix start; do
      ! has $name || echo "Warning: $name is not supported, and is ignored."
    done

    packages=$(text apt.txt | sed 's/#.*//' | tr '\n' ' ')
    if [ -n "$(echo $packages)" ]; then
      # Without root, packages can only be unpacked.
      mkdir -p "$HOME/apt/lists/partial" "$HOME/apt/archives/partial"
      apt() { apt-get -q -o Debug::NoLocking=1 -o "Dir::Cache=$HOME/apt" -o "Dir::State::Lists=$HOME/apt/lists" "$@"; }
      apt update
      apt install -y --download-only --no-install-recommends -- $packages
      for file in "$HOME"/apt/archives/*.deb; do [ ! -f "$file" ] || dpkg -x "$file" "$app/apt"; done
      export PATH="$PATH:$app/apt/usr/bin" LD_LIBRARY_PATH="$app/apt/usr/lib:$app/apt/usr/lib/$(uname -m)-linux-gnu"
    fi

    export CONDA_PKGS_DIRS="$HOME/conda" PIP_NO_CACHE_DIR=1 PIP_DISABLE_PIP_VERSION_CHECK=1
    own=$(python -c 'import sys; print("%d.%d" % sys.version_info[:2])')
    wanted=$(text runtime.txt | sed -nE 's/^python-(3\.[0-9]+).*/\1/p')
    if has environment.yml; then
      mamba env create -y -p "$app/env" -f "$files/environment.yml"
      mamba install -y -p "$app/env" ipykernel pip
    elif has runtime.txt && [ -z "$wanted" ]; then
      echo "error: runtime.txt must name a version of Python 3, such as python-$own." >&2
      exit 1
    elif [ "${wanted:-$own}" != "$own" ]; then
      mamba create -y -p "$app/env" "python=$wanted" ipykernel pip
    else
      # The image's packages stay visible, behind those of the repository.
      python -m venv --system-site-packages "$app/env"
      python -c 'import site; print(site.getsitepackages()[0])' >"$app/env/lib/python$own/site-packages/image.pth"
    fi
    export PATH="$app/env/bin:$PATH"
    if has requirements.txt && ! has environment.yml; then python -m pip install -r "$files/requirements.txt"; fi
    if [ $files = . ] && has setup.py; then python -m pip install .; fi
    python -m ipykernel install --sys-prefix

    if has postBuild; then
      script=$files/.postBuild
      { text postBuild | head -1 | grep -q '^#!' || echo '#!/bin/bash'; text postBuild; } >$script
      chmod +x $script
      $script
      rm $script
    fi
monitoring: {alerts: monitoring/alerts.yaml, dashboard: monitoring/dashboard.yaml}
probe:
  - {endpoint: notebook, path: "{values.ingress.path}/api", when: {path: ingress.enabled, equals: true}}
  - {endpoint: notebook, path: /api}
binding: {secret: "{fullname}-binding", type: jupyter}
fullname: "{release}"
credentials: [token, uri]
endpoints:
  - {name: notebook, service: "{fullname}", port: 8888, scope: inside, protocol: http}
pages:
  - name: lab
    title: JupyterLab
    endpoint: notebook
    path: "/{values.startPage}"
    signIn: {header: Authorization, value: "token {token}"}
    showIf: {path: ingress.enabled, equals: false}
  - name: lab
    title: JupyterLab
    endpoint: notebook
    path: "{values.ingress.path}/{values.startPage}"
    signIn: {header: Authorization, value: "token {token}"}
    showIf: {path: ingress.enabled, equals: true}
domain: {host: ingress.host, enabled: ingress.enabled, tls: ingress.tls, annotations: ingress.annotations, gateway: ingress.gateway}
snippets:
  - {id: port-forward, title: Port forward, language: shell, text: "kubectl -n {namespace} port-forward service/{service} 8888:8888"}
  - {id: files, title: Download a file, language: shell, text: "kubectl -n {namespace} cp {service}-0:/home/jovyan/project/report.ipynb report.ipynb"}
  - id: spark
    title: Spark in a notebook
    language: python
    text: |
      # The bound service is in SPARK_REMOTE; pip install pyspark-client of the version that the service has.
      from pyspark.sql import SparkSession

      spark = SparkSession.builder.getOrCreate()
      spark.range(10).count()
  - id: objects
    title: Object store in a notebook
    language: python
    text: |
      # The bound service is in AWS_… and S3_BUCKET; pip install boto3.
      import os

      import boto3

      boto3.client("s3").upload_file("report.csv", os.environ["S3_BUCKET"], "report.csv")
notes: >-
  A single-user server: anyone with the token can run any code in the pod. An idle kernel is stopped to free its memory; the pod
  itself is suspended when idle if idle.serverMinutes is set.
