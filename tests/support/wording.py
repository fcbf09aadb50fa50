"""The sentences of the browser app, taken from its source, for tests that look for them on a page."""

from __future__ import annotations

import atexit
import json
import re
import shutil
import subprocess
import threading
from functools import cache

from anywhere.launcher.paths import ROOT

ANY = "ANYTHING"  # a parameter that the test does not know; see `like`
_ONE_AT_A_TIME = threading.Lock()


@cache
def _reader() -> subprocess.Popen[str]:
    """Return the program that reads the app's source; it ends with the tests."""
    node = shutil.which("node")
    assert node, "These tests need Node.js on PATH."
    command = [node, str(ROOT / "frontend" / "read-texts.mjs")]
    reader = subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, encoding="utf-8")
    atexit.register(reader.communicate)
    return reader


def exported(module: str, name: str, *parameters: object) -> str:
    """Return the text that a module under frontend/src exports, or that its function makes of the parameters."""
    with _ONE_AT_A_TIME:
        reader = _reader()
        assert reader.stdin and reader.stdout
        print(json.dumps([module, name, parameters]), file=reader.stdin, flush=True)
        line = reader.stdout.readline()
    assert line, "frontend/read-texts.mjs has ended: run `make test`, which installs the packages of frontend/"
    answer = json.loads(line)
    assert "text" in answer, f"{name} of {module}: {answer['error']}"
    return str(answer["text"])


def area_text(area: str, name: str, *parameters: object) -> str:
    """Return a sentence of an area's `rules/texts.ts`: `area_text("services", "serviceTexts.started", 2, 0)`."""
    return exported(f"features/{area}/rules/texts", name, *parameters)


def shared(name: str, *parameters: object) -> str:
    """Return one of the sentences that several areas show."""
    return exported("lib/texts", f"sharedTexts.{name}", *parameters)


def operation_title(kind: str, name: str, state: str = "succeeded", *, applied: bool = False) -> str:
    """Return the heading of an operation of this kind on the subject of this name."""
    operation = {"kind": kind, "state": state, "applied": applied, "subject": {"name": name}}
    return exported("lib/operations", "operationTitle", operation)


def audit_sentence(action: str, name: str, **detail: object) -> str:
    """Return what Activity says about an audit entry on the subject of this name."""
    module = "features/activity/rules/sentences"
    return exported(module, "sentenceOf", {"action": action, "detail": detail}).replace("\0", name)


def verdict_word(verdict: str) -> str:
    """Return the label of a verdict."""
    return exported("components/verdict", f"verdictLabels.{verdict}")


def reachable_since() -> re.Pattern[str]:
    """Return what the page of a cluster says while the cluster answers."""
    return like(f"{area_text('clusters', 'clusterTexts.reachable')} {shared('since', ANY)}")


def like(sentence: str) -> re.Pattern[str]:
    """Return a pattern that finds the sentence with any text in place of each ANY."""
    return re.compile(".+".join(re.escape(part) for part in sentence.split(ANY)))
