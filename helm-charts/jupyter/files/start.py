"""Exec JupyterLab with the bound services' variables in its environment."""

import os
import shutil

import bindings  # noqa: F401 - sets the environment

os.chdir(os.environ["HOME"])
# The entrypoint of the official images runs their hooks: they activate conda and put Spark on PYTHONPATH.
entrypoint = ["start.sh"] if shutil.which("start.sh") else []
command = [*entrypoint, "jupyter", "lab", "--config=/etc/anywhere/server.py"]
os.execvp(command[0], command)
