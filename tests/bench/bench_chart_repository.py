"""Import of a repository of 10 000 packages with 3 versions each, compared with `helm search repo` on its index.

The goals are in CPU time, so that other load on the machine matters little. Each part runs in its own process, which
reports its peak memory.
"""

from __future__ import annotations

import hashlib
import json
import os
import subprocess
import sys
import tempfile
from collections.abc import Iterator
from pathlib import Path
from time import process_time
from urllib.parse import urlsplit

import django

from tests.bench.memory import peak_mib
from tests.bench.result import Result

PACKAGES, VERSIONS = 10_000, 3
ENTRY = """\
  - annotations:
      artifacthub.io/images: |
        - name: {name}
          image: docker.io/example/{name}:1.{number}.0
      category: Database
    apiVersion: v2
    appVersion: 1.{number}.0
    created: "2026-0{number}-11T09:15:55.{time}Z"
    dependencies:
    - condition: postgresql.enabled
      name: postgresql
      repository: https://charts.example.org/
      version: 12.x.x
    description: 'A server that keeps {word} and answers questions of {name}: it begins
      small, grows with what it is asked and tells when it is tired.'
    digest: {digest}
    home: https://example.org/{name}
    icon: https://example.org/{name}.png
    keywords:
    - {word}
    - sql
    kubeVersion: '>=1.25.0-0'
    maintainers:
    - email: somebody@example.org
      name: Somebody
      url: https://example.org/somebody
    name: {name}
    sources:
    - https://example.org/source/{name}
    urls:
    - https://example.org/releases/{name}-{number}.0.0.tgz
    version: {number}.0.0
"""
WORDS = ("rows", "queues", "files", "metrics", "mails", "pictures", "graphs", "models", "tickets", "maps")
GOALS = {"first": (12.0, 60.0), "again": (1.5, 60.0), "unchanged": (1.5, 60.0)}  # CPU seconds, MB above the start
WHAT = {
    "first": "import of 10 000 packages x 3 versions",
    "again": "import of the same with new times in every entry",
    "unchanged": "refresh of the same, not a byte changed",
}
REPOSITORIES = "apiVersion: v1\nrepositories:\n- {name: bench, url: 'http://127.0.0.1:1'}\n"
# Prints a program's CPU time and peak memory. A child inherits its parent's peak, so this small wrapper starts it.
USED = """
import json, resource, subprocess, sys
subprocess.run(sys.argv[1:], check=True, stdout=subprocess.DEVNULL)
used = resource.getrusage(resource.RUSAGE_CHILDREN)
print(json.dumps([used.ru_utime + used.ru_stime, used.ru_maxrss]))
"""


def write_index(path: Path, time: int) -> None:
    """Write an index as Helm does; `time` varies the `created` timestamps, which index builders rewrite each time."""
    with path.open("w") as file:
        file.write("apiVersion: v1\nentries:\n")
        for number in range(PACKAGES):
            name = f"{WORDS[number % len(WORDS)]}-{number}"
            file.write(f"  {name}:\n")
            for version in range(VERSIONS, 0, -1):
                digest = hashlib.sha256(f"{name}{version}".encode()).hexdigest()
                word = WORDS[number // 7 % len(WORDS)]
                file.write(ENTRY.format(name=name, number=version, digest=digest, word=word, time=f"{time:09d}"))
        file.write('generated: "2026-07-11T09:15:55Z"\n')


def measure() -> Iterator[Result]:
    """Yield CPU time and memory of each import, compared with those of Helm's search."""
    django.setup()
    from django.db import connection
    from django.test.utils import setup_databases, teardown_databases

    from tests.support.chart_repository import HttpRepository, served

    databases = setup_databases(verbosity=0, interactive=False)
    url = urlsplit(os.environ["DATABASE_URL"])._replace(path=f"/{connection.settings_dict['NAME']}")
    environment = {**os.environ, "DATABASE_URL": url.geturl(), "ANYWHERE_ALLOW_LOOPBACK_CLUSTERS": "1"}
    try:
        with tempfile.TemporaryDirectory() as folder, served(HttpRepository()) as charts:
            index = Path(folder) / "bench-index.yaml"
            for time, part in enumerate(GOALS):
                if part != "unchanged":
                    write_index(index, time)
                    charts.files["/index.yaml"] = index.read_bytes()
                helm = _search_with_helm(Path(folder))
                yield from _compare(part, _import(charts.url, environment), helm, index.stat().st_size)
    finally:
        teardown_databases(databases, verbosity=0)


def _compare(part: str, ours: dict[str, float], helm: tuple[float, float], size: int) -> Iterator[Result]:
    seconds, memory = GOALS[part]
    note = f"{size / 1e6:.0f} MB; PostgreSQL took {ours['database']:.1f} CPU s; peer: helm search repo"
    yield Result(
        WHAT[part], ours["seconds"], helm[0], "CPU s", f"≤ {seconds:g} CPU s", ours["seconds"] <= seconds, note
    )
    yield Result(
        f"memory for the {WHAT[part]}", ours["memory"], helm[1], "MB", f"≤ {memory:g} MB", ours["memory"] <= memory
    )


def _import(url: str, environment: dict[str, str]) -> dict[str, float]:
    """Run a refresh in a separate process and return its CPU time and memory."""
    command = [sys.executable, "-m", "tests.bench.bench_chart_repository", url]
    ended = subprocess.run(command, env=environment, check=True, stdout=subprocess.PIPE, text=True)
    found: dict[str, float] = json.loads(ended.stdout.splitlines()[-1])
    return found


def helm_search(folder: Path, *before: str) -> subprocess.CompletedProcess[bytes]:
    """Run `helm search repo` on the index in the folder; `before` is a wrapper command."""
    (folder / "repositories.yaml").write_text(REPOSITORIES)
    places = {"HELM_REPOSITORY_CONFIG": str(folder / "repositories.yaml"), "HELM_REPOSITORY_CACHE": str(folder)}
    command = [*before, os.environ["ANYWHERE_HELM"], "search", "repo", "rows-70"]
    return subprocess.run(command, env=os.environ | places, check=True, stdout=subprocess.PIPE)


def _search_with_helm(folder: Path) -> tuple[float, float]:
    """Return the processor time and the peak memory of one search."""
    ended = helm_search(folder, sys.executable, "-c", USED)
    seconds, memory = json.loads(ended.stdout)
    return seconds, memory / 1024


def refresh(url: str) -> dict[str, float]:
    """Refresh the repository at this URL once and return the CPU time and memory used."""
    django.setup()
    from django.db import connection

    from catalog.models import Repository
    from catalog.repositories import refreshing
    from tests.support import factories

    row = Repository.objects.first()
    if row is None:
        provider = factories.provider()
        row = Repository.objects.create(organization=provider.organization, provider=provider, name="bench", url=url)
    ticks = [_ticks(connection.connection.info.backend_pid)]
    memory, began = peak_mib(), process_time()
    report = refreshing.refresh(row)
    seconds, peak = process_time() - began, peak_mib()
    assert (report.packages, report.versions) == (PACKAGES, PACKAGES * VERSIONS)
    ticks.append(_ticks(connection.connection.info.backend_pid))
    database = (ticks[1] - ticks[0]) / os.sysconf("SC_CLK_TCK")
    return {"seconds": seconds, "memory": peak - memory, "database": database}


def _ticks(pid: int) -> int:
    """Return the CPU time of a process in clock ticks."""
    fields = Path(f"/proc/{pid}/stat").read_text().rsplit(")", 1)[1].split()
    return int(fields[11]) + int(fields[12])


if __name__ == "__main__":
    print(json.dumps(refresh(sys.argv[1])))
