"""Secrets and control characters are removed from all text before it is stored or shown."""

from __future__ import annotations

import json
import logging

import pytest

from anywhere.lib import redact
from anywhere.lib.logs import JsonFormatter, RedactFilter

PEM = "-----BEGIN RSA PRIVATE KEY-----\nMIIcanary\n-----END RSA PRIVATE KEY-----"


@pytest.mark.parametrize(
    "text",
    [
        "Authorization: Bearer canary.canary-canary",
        "token eyJhbGciOiJSUzI1NiIs.eyJjYW5hcnkiOjF9canary.canary",
        f"key: {PEM}",
        'password: "canary"',
        "--set auth.password=canary",
        "API_KEY=canary",
        "postgres://app:canary@host/db",
        "client_secret: canary",
        "redis://:canary@host",
        "amqp://app:a@canary@host",
        'password="two canary words" user=ann',
        r'{"msg":"got {\"token\":\"canary\"}"}',
        "generated the password: canary",
        "invalid password: canary for ann",
        "invalid token: canary",
        "failed to use token: canary123 at noon",
        "Authorization: Basic canaryQ2FuYXJ5",
    ],
)
def test_secret_patterns_are_redacted(text):
    assert "canary" not in redact.text(text)
    assert redact.MASK in redact.text(text)


@pytest.mark.parametrize(
    "text",
    [
        "could not renew token: expired yesterday",
        "reading secret: forbidden",
        'failed to get secret: secrets "db" not found',
        "invalid token: signature is invalid",
        "password: required",
        "Basic configuration loaded, bearer authentication is off",
        '{"token":null,"user":"ann"}',
    ],
)
def test_the_cause_of_an_error_stays_readable(text):
    assert redact.text(text) == text


def test_known_secrets_are_redacted_everywhere():
    assert (
        redact.text("x=s3cr3t-and-more y=s3cr3t", ["s3cr3t", "s3cr3t-and-more"]) == f"x={redact.MASK} y={redact.MASK}"
    )


def test_a_very_short_secret_does_not_mask_everything():
    assert redact.text("a cat sat", ["a"]) == "a cat sat"


@pytest.mark.parametrize("shown", [r"pa ss\"word/1", "pa%20ss%22word%2F1", "cGEgc3Mid29yZC8x"])
def test_a_secret_is_redacted_in_encoded_forms(shown):
    assert redact.text(f"data: {shown}.", ['pa ss"word/1']) == f"data: {redact.MASK}."


def test_ansi_colour_sequences_are_removed():
    assert redact.text("\x1b[31mred\x1b[0m") == " red "


@pytest.mark.parametrize("control", ["\x00", "\x1b", "\r", "\x7f", "\u202e", "\u2066", "\u200b", "\ud800"])
def test_control_characters_are_removed(control):
    assert control not in redact.text(f"a{control}b")


def test_long_text_is_cut():
    assert len(redact.text("x" * 20_000)) == 8192


def test_nested_data_is_redacted():
    found = redact.data({"a": ["Bearer canarycanary", {"b": "canary-1"}], "n": 1}, ["canary-1"])
    assert found == {"a": [f"Bearer {redact.MASK}", {"b": redact.MASK}], "n": 1}


def log(message, *args, **extra):
    record = logging.LogRecord("x", logging.INFO, "f", 1, message, args, None)
    record.__dict__.update(extra)
    RedactFilter().filter(record)
    return JsonFormatter().format(record)


def test_a_log_line_is_one_json_object_whatever_is_in_it():
    line = log('a\r\n{"forged": true}\x1b[31m %s', "password=canary", user="x\ny")
    assert "\n" not in line
    assert "canary" not in line
    assert json.loads(line)["user"] == "x\ny"


@pytest.mark.parametrize("line", ["x" * 2_000_000, "eyJ" * 700_000, "a://b:" * 300_000, "token " * 300_000])
def test_a_long_line_is_cut_to_the_limit(line: str) -> None:
    cut = redact.text(line, limit=20)
    assert cut[:3] == line[:3] and len(cut) <= 20


def test_a_token_in_an_encoded_address_is_hidden() -> None:
    token = "eyJhbGciOiJub25lIn0.eyJzdWIiOiJzb21lYm9keSJ9.c2lnbmF0dXJl"
    assert token not in redact.text(f"GET /x?header=Bearer%20{token}")
