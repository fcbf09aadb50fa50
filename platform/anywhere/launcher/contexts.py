"""The kubeconfig contexts of this machine. Only the launcher reads them; no process of the portal does."""

from __future__ import annotations

import os
import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

import yaml

from anywhere.clusters.rules import kubeconfig_text
from anywhere.launcher import errors
from anywhere.lib import text_files
from anywhere.lib.errors import AppError

K3S = Path("/etc/rancher/k3s/k3s.yaml")
LONGEST_NAME = 58  # of a cluster: leaves room for a number
Entries = dict[str, dict[str, Any]]


@dataclass(frozen=True)
class KubeContext:
    """A context, and the files that kubectl has to merge for it."""

    name: str
    files: tuple[Path, ...]
    cluster_name: str
    cluster: Mapping[str, Any]

    @property
    def server(self) -> str:
        """Return the URL of the API server, empty when the kubeconfig lacks it."""
        return str(self.cluster.get("server") or "")


@dataclass
class Found:
    """The contexts by name, current ones first, and a sentence for each file that cannot be used."""

    contexts: dict[str, KubeContext] = field(default_factory=dict)
    problems: list[str] = field(default_factory=list)

    def choose(self, name: str) -> KubeContext:
        """Return a context; raise CannotStart when there is none of this name, or it cannot work."""
        context = self.contexts.get(name)
        if context is None:
            raise errors.unknown_context(name, list(self.contexts), self.problems)
        if not context.server:
            raise errors.context_without_server(name, context.cluster_name)
        if context.cluster.get("certificate-authority-data") == "DATA+OMITTED":
            raise errors.context_redacted(name)
        return context


class Unusable(Exception):
    """Says why kubectl could not read a file."""


def find(environment: Mapping[str, str] = os.environ, k3s: Path = K3S) -> Found:
    """Return the contexts of $KUBECONFIG, ~/.kube/config and k3s; of two with the same name, the first."""
    named = [Path(os.path.abspath(one)) for one in environment.get("KUBECONFIG", "").split(os.pathsep) if one]
    usual = [Path(environment.get("HOME") or os.path.expanduser("~"), ".kube", "config"), k3s]
    found = Found()
    for files in (named, *([file] for file in usual if file not in named)):
        documents = {}
        for file in dict.fromkeys(files):
            try:
                documents[file] = _read(file)
            except FileNotFoundError, NotADirectoryError:
                found.problems += [f"{file}, which KUBECONFIG names, does not exist."] if file in named else []
            except OSError as error:
                copy = f" Copy it: sudo cat {file} | (umask 077; cat >~/k3s.yaml); export KUBECONFIG=~/k3s.yaml"
                found.problems.append(f"{file} cannot be read: {error.strerror}.{copy if file == k3s else ''}")
            except (Unusable, text_files.NotText) as error:
                found.problems.append(f"{file} cannot be used. {error}")
        for context in _merge(documents):
            found.contexts.setdefault(context.name, context)
    return found


def name_for(context: str) -> str:
    """Return a valid name for a context's cluster: that within an EKS ARN or after `user@`, else the context's own."""
    own = re.split(r":cluster/|@", context)[-1]
    return re.sub(r"[^A-Za-z0-9._-]+", "-", own)[:LONGEST_NAME].strip("._-") or "cluster"


def _read(file: Path) -> dict[str, Any]:
    text = text_files.decode(file.read_bytes())
    try:
        document = next(yaml.load_all(text, getattr(yaml, "CBaseLoader", yaml.BaseLoader)), None) or {}
        cause = "It is not a kubeconfig."
    except yaml.YAMLError as error:  # its message would quote the file, which has secrets
        mark = getattr(error, "problem_mark", None)
        document, cause = None, f"It is not valid YAML{f' at line {mark.line + 1}' if mark else ''}."
    if isinstance(document, dict) and "\n\u00a0" not in text:
        return document
    if _is_wrapped(text):
        cause = (
            "kubectl cannot read a kubeconfig that is in base64, a Markdown fence or a here-document, or is indented "
            f"with no-break spaces. This command can: anywhere clusters add NAME --kubeconfig {file}"
        )
    raise Unusable(cause)


def _is_wrapped(text: str) -> bool:
    try:
        inner = kubeconfig_text.load(text)
    except AppError:
        return False
    return isinstance(inner, dict) and "clusters" in inner


def _merge(documents: Mapping[Path, Mapping[str, Any]]) -> list[KubeContext]:
    """Return the contexts of files that are merged as kubectl does it: the first entry of a name wins."""
    listed = list(documents.values())
    clusters, contexts = _entries(listed, "cluster"), _entries(listed, "context")
    current = next(filter(None, (document.get("current-context") for document in listed)), None)
    return [
        KubeContext(
            name, tuple(documents), cluster := str(contexts[name].get("cluster", "")), clusters.get(cluster, {})
        )
        for name in sorted(contexts, key=lambda name: name != current)
    ]


def _entries(documents: Sequence[Mapping[str, Any]], kind: str) -> Entries:
    found: Entries = {}
    for listed in (document.get(f"{kind}s") for document in documents):
        for entry in listed if isinstance(listed, list) else ():
            if isinstance(entry, dict) and entry.get("name") and isinstance(entry.get(kind), dict):
                found.setdefault(str(entry["name"]), entry[kind])
    return found
