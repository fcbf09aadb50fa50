#!/bin/sh
# Installs the server and a model's requirements into a new virtual environment: install.sh FOLDER REQUIREMENTS_FILE
set -eu
export PIP_NO_CACHE_DIR=1 PIP_DISABLE_PIP_VERSION_CHECK=1 PIP_PROGRESS_BAR=off
python -m venv --clear --without-pip "$1"
python="$(cd "$1" && pwd)/bin/python"
# Loading a model needs MLflow's client only, a tenth of the whole.
requirements=$(mktemp)
model=$(cd "$(dirname "$2")" && pwd)
sed -E -e "s|^(-[cr] +)([^/:]+)$|\1$model/\2|" -e 's/^mlflow([[:space:]]*([=<>~!;]|$))/mlflow-skinny\1/' "$2" >"$requirements"
# KServe's dependencies, without its caps on psutil, below which no version has a wheel for arm64, and on pandas.
python -m pip --python "$python" install --no-compile --no-deps kserve==0.21.0
server=$(mktemp)
"$python" -I -c 'import importlib.metadata as m; print(*m.requires("kserve"), sep="\n")' | sed -E -e '/extra *==/d' -e 's/^(psutil|pandas).*/\1/' >"$server"
# Two runs, so that the model's versions win.
python -m pip --python "$python" install --no-compile --no-warn-conflicts -r "$server" 'fastapi<=0.168.5'  # KServe uses a class that FastAPI will remove
cd "$model"  # a requirement may be a wheel in the model's folder
python -m pip --python "$python" install --no-compile --no-warn-conflicts mlflow-skinny -r "$requirements"
# Fails here if the versions do not work together, and compiles what each start imports.
MLFLOW_DISABLE_TELEMETRY=true "$python" -I -c "import kserve, mlflow.pyfunc"
