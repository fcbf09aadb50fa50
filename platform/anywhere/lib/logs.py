"""Logs: a line each, as JSON or as text, with the ids of its request and operation; control characters and secrets
taken out."""

from __future__ import annotations

import json
import logging
import time
from datetime import timedelta
from typing import Any

from celery import current_app

from anywhere.lib import log_context, redact
from anywhere.lib.times import format_time

FREQUENT_INTERVAL = timedelta(minutes=10)
OPERATION, BACKLOG = "operations.run[", "operations.run_backlog["
_STANDARD = frozenset(logging.LogRecord("", 0, "", 0, "", (), None).__dict__) | {"message", "asctime", "taskName"}


class RedactFilter(logging.Filter):
    """Lets every record pass, with its text redacted."""

    def filter(self, record: logging.LogRecord) -> bool:
        """Redact anything that looks like a secret from the record's message; return True."""
        record.msg = redact.text(record.getMessage())
        record.args = ()
        return True


class PeriodicTaskFilter(logging.Filter):
    """Drops Celery's log lines about frequent periodic tasks, and about operations, which log their own.

    Failures pass.
    """

    def filter(self, record: logging.LogRecord) -> bool:
        """Return False for routine records about a periodic task or an operation."""
        if record.levelno > logging.INFO or not record.name.startswith("celery."):
            return True
        return not any(name in record.getMessage() for name in (*_frequent_tasks(), OPERATION, BACKLOG))


def _frequent_tasks() -> list[str]:
    """Return the names of the tasks that beat sends more often than every ten minutes."""
    scheduled = current_app.conf.beat_schedule.values()
    return [entry["task"] for entry in scheduled if entry["schedule"].run_every < FREQUENT_INTERVAL]


def facts_of(record: logging.LogRecord) -> dict[str, Any]:
    """Return a record's extra fields, plus those of its request or operation.

    Django logs a response after the request context has ended, and attaches the request object instead.
    """
    own = {key: redact.data(value) for key, value in record.__dict__.items() if key not in _STANDARD}
    if "request" in own and not isinstance(own["request"], str):
        own["request"] = getattr(own["request"], "log_id", "")
    return {**log_context.current(), **own}


class TextFormatter(logging.Formatter):
    """Formats a record for people: time, level, message, then the extra fields."""

    def format(self, record: logging.LogRecord) -> str:
        """Return the log line, followed by the traceback if there is an exception."""
        at = time.strftime("%Y-%m-%d %H:%M:%S", time.localtime(record.created))
        facts = " ".join(f"{key}={value}" for key, value in facts_of(record).items())
        line = f"{at} {record.levelname:<7} {record.getMessage()}  {facts}".rstrip()
        if record.exc_info:
            lines = self.formatException(record.exc_info).splitlines()
            line += "\n" + "\n".join(f"    {redact.text(one)}" for one in lines[-60:])
        return line


class JsonFormatter(logging.Formatter):
    """Formats a record as one line of JSON."""

    def format(self, record: logging.LogRecord) -> str:
        """Return the line."""
        line: dict[str, Any] = {
            "at": format_time(record.created, "milliseconds"),
            "level": record.levelname.lower(),
            "logger": record.name,
            "event": record.getMessage(),
        }
        line |= facts_of(record)
        if record.exc_info:
            line["exception"] = redact.text(self.formatException(record.exc_info), limit=6000)
        return json.dumps(line, default=str, ensure_ascii=False)
