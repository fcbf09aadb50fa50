"""A build plan: each choice with the file that led to it."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field

SETTINGS = "your settings"  # in the place of a file
# By the name of a binding: the clients of that service, as packages of any language are called.
_CLIENTS = {
    "database": (
        "psycopg", "psycopg2", "psycopg2-binary", "asyncpg", "pg8000", "dj-database-url", "django-heroku", "pg",
        "postgres", "pg-promise", "github.com/lib/pq", "github.com/jackc/pgx", "gorm.io/driver/postgres", "postgresql",
    ),
    "cache": ("redis", "valkey", "django-redis", "rq", "ioredis", "bull", "bullmq", "github.com/redis/go-redis",
              "sidekiq", "spring-boot-starter-data-redis"),
    "kafka": ("kafka-python", "confluent-kafka", "aiokafka", "kafkajs", "github.com/segmentio/kafka-go",
              "spring-kafka"),
}  # fmt: skip


@dataclass(frozen=True)
class Pick:
    """What was decided, and the file that says so; without a file, it is the default."""

    value: str = ""
    file: str = ""

    def __bool__(self) -> bool:
        return bool(self.value)


@dataclass(frozen=True)
class WantedVariable:
    """A variable that a source asks for: with its value, as a random secret, or for a person to give."""

    file: str
    value: str = ""
    is_generated: bool = False
    needs_database: bool = False


@dataclass(frozen=True)
class WantedSetting:
    """A setting that a source asks for. The note applies as long as the value at this path is empty."""

    path: tuple[str, ...]
    note: str


@dataclass(frozen=True)
class CronJob:
    """A command that a source wants to run on a schedule."""

    schedule: str
    command: str
    file: str


@dataclass
class BuildPlan:
    """How a source becomes an image, and how that starts.

    `folder` becomes /app/src, and commands run in its `workdir`. `manager` is a package of npm or PyPI that the
    commands need. `assets` is built first, with its own image. `migration` serves where no release command is named.
    """

    builder: Pick
    folder: str = ""
    workdir: str = ""
    dockerfile: str = "Dockerfile"
    version: Pick = Pick()
    manager: Pick = Pick()
    install: Pick = Pick()
    build: Pick = Pick()
    port: Pick = Pick()
    migration: Pick = Pick()
    allowed_hosts: Pick = Pick()  # separated by spaces, where the code lists them; the file is given with its line
    assets: BuildPlan | None = None
    processes: dict[str, Pick] = field(default_factory=dict)
    needs: dict[str, Pick] = field(default_factory=dict)
    variables: dict[str, WantedVariable] = field(default_factory=dict)
    notes: list[str] = field(default_factory=list)
    asked_versions: list[Pick] = field(default_factory=list)  # of the language, besides those in its version files
    settings: list[WantedSetting] = field(default_factory=list)
    volumes: dict[str, str] = field(default_factory=dict)  # the file that asks, by folder
    schedules: dict[str, CronJob] = field(default_factory=dict)
    left_out: dict[str, dict[str, str]] = field(default_factory=dict)  # by file and key: the option in its place
    scripts: dict[str, str] = field(default_factory=dict)  # those of package.json by name, shell scripts by path
    packages: set[str] = field(default_factory=set)
    dockerfile_commands: Pick = Pick()

    @property
    def runtime(self) -> str:
        """Return the builder with its version, such as python-3.12."""
        return "-".join(filter(None, (self.builder.value, self.version.value)))

    def add_needs(self, dependencies: Mapping[str, str]) -> None:
        """Note the services whose clients are among the dependencies, which are given with their files."""
        for binding, clients in _CLIENTS.items():
            for name in filter(dependencies.__contains__, clients):
                self.needs.setdefault(binding, Pick(name, dependencies[name]))

    def leave_out(self, file: str, key: str, option: str = "") -> None:
        """List a part of a file as without effect, with the option or command that does the same here."""
        self.left_out.setdefault(file, {}).setdefault(key[:100], option[:150])

    def leave_out_command(self, file: str, name: str) -> None:
        """List the build command or that of a process as without effect."""
        options = {"build": "--build", "web": "--command", "release": "--release"}
        self.leave_out(file, f"the {'start' if name == 'web' else name} command", options.get(name, "--set workers"))

    def start_with(self, command: str, file: str) -> None:
        """Set the start command, unless there is one."""
        self.processes.setdefault("web", Pick(command, file))
