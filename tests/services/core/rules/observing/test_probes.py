"""What a probe asks, and what its answer means."""

from __future__ import annotations

from datetime import timedelta

import pytest

from anywhere.kubernetes.health import Health
from services.core.rules.observing import probes

DJANGO = [
    "Internal Server Error: /",
    "Traceback (most recent call last):",
    "    raise OperationalError(message)",
    "django.db.utils.OperationalError: no such table: shop_order",
    '[ERROR] "GET / HTTP/1.1" 500 145',
]


@pytest.mark.parametrize(
    ("lines", "wanted"),
    [
        (DJANGO, DJANGO[3]),
        (["TypeError: x is not a function", "    at main (/app/index.js:3:1)"], "TypeError: x is not a function"),
        (["Invalid HTTP_HOST header: 'localhost'.", "Bad Request: /"], "Invalid HTTP_HOST header: 'localhost'."),
        (["Listening on 8080"], ""),
    ],
)
def test_the_last_exception_of_a_log(lines, wanted):
    assert probes.last_exception(lines) == wanted


def test_a_short_body_is_quoted_and_a_page_is_not():
    assert probes.http_problem("/", 503, '{"error": "No model"}\n', "") == 'GET / answers 503: {"error": "No model"}.'
    assert probes.http_problem("/", 400, "<h1>Bad Request</h1>", "") == "GET / answers 400."


@pytest.mark.parametrize(
    ("words", "wanted"),
    [
        ("Valkey does not accept writes from default: no reply within 8 seconds", True),
        ("PostgreSQL does not admit app: no reply within 10 seconds", True),
        ('psql: error: connection to server at "db" (10.0.0.1), port 5432 failed: Connection refused', True),
        ("Could not connect to Valkey at db:6379: Try again", True),
        ("curl: (7) Failed to connect to db port 8333 after 1 ms", True),
        ("Valkey does not accept writes from default: NOREPLICAS Not enough good replicas to write.", False),
        ('connection to server at "db" failed: FATAL:  password authentication failed for user "app"', False),
    ],
)
def test_what_a_network_policy_can_cause(words, wanted):
    assert probes.is_network_problem(words) == wanted


def test_a_persons_values_stay_text():
    entry = {"command": ["ask", "{release}.{namespace}", "${release}", "{values.user}"], "host": "{values.user}"}
    values = {"user": "{release}\r\nCookie: x"}
    assert probes.command_of(entry, "db", "shop", values) == ["ask", "db.shop", "${release}", values["user"]]
    assert probes.host_of(entry, values) == "localhost"


@pytest.mark.parametrize(("prefix", "wanted"), [("/", "/api"), ("/lab", "/lab/api"), ("/lab/", "/lab/api")])
def test_a_path_has_single_slashes(prefix, wanted):
    assert probes.path_of({"path": "{values.prefix}/api"}, {"prefix": prefix}) == wanted


@pytest.mark.parametrize(
    ("observed", "probed", "wanted"),
    [
        ("healthy", "", ("healthy", "pods")),
        ("healthy", "degraded", ("degraded", "probe")),
        ("degraded", "degraded", ("degraded", "pods")),
        ("degraded", "failed", ("failed", "probe")),
        ("failed", "failed", ("failed", "pods")),
        ("suspended", "failed", ("suspended", "pods")),
    ],
)
def test_a_problem_only_makes_the_health_worse(observed, probed, wanted):
    health = probes.with_problem(Health(observed, reason="pods"), probed, "probe")
    assert (health.verdict, health.reason) == wanted


def test_a_lasting_problem_is_checked_less_often():
    assert [probes.recheck_after(timedelta(minutes=m)).seconds for m in (0, 4, 600)] == [10, 60, 120]


@pytest.mark.parametrize(
    ("last", "is_trace"),
    [("(See full trace by running task with --trace)", True), ("\t... 9 more", True), ("The disk is full.", False)],
)
def test_the_last_words_of_a_stack_trace_are_its_exception(last, is_trace):
    lines = ["bin/rails aborted!", "LoadError: no such file", "a.rb:1:in `require'", last]
    assert probes.last_words(lines) == (lines[1] if is_trace else last)
