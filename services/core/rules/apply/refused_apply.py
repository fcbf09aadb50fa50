"""Explains why a cluster rejected a release, and which remedies the portal can offer."""

from __future__ import annotations

import re
from collections.abc import Mapping
from dataclasses import dataclass

ADOPT, RECREATE_JOBS, SKIP_HOOKS, SKIP_BACKUP = "adopt", "recreate_jobs", "skip_hooks", "skip_backup"
RETRY_OPTIONS = {  # the options of a retry, with their wording in its summary
    ADOPT: "adopt existing objects",
    RECREATE_JOBS: "recreate finished jobs",
    SKIP_HOOKS: "without hooks",
    SKIP_BACKUP: "without a backup",
}

Action = Mapping[str, str]

# Error messages of the API server and Helm; see k8s.io/apimachinery/pkg/api/errors and helm's pkg/action/validate.go.
_EXISTS = re.compile(r'\b(\w+) "([^"]+)" in namespace "([^"]*)" exists and cannot be imported')
_OTHER_RELEASE = re.compile(r'"meta\.helm\.sh/release-name" must equal "[^"]*": current value is "([^"]+)"')
_INVALID = re.compile(r'(?<![\w.-])(\w+)(?:\.[\w.-]+)? "([^"]+)" is invalid: ([\w.\[\]]+)')
_FORBIDDEN = re.compile(
    r'User "([^"]+)" cannot (\w+) resource "([^"]+)" in API group "([^"]*)"(?: in the namespace "([^"]+)")?'
)


@dataclass(frozen=True)
class ApplyRefusal:
    """A readable explanation of a rejected apply, with remedies beyond the usual ones, best first."""

    title: str
    detail: str
    actions: tuple[Action, ...] = ()


def explain(code: str, title: str, message: str) -> ApplyRefusal:
    """Return the explanation for an error's code, title and message from Helm or the cluster."""
    if code == "release.owned_by_other" and (existing := _EXISTS.search(message)):
        return _exists_already(existing[1], existing[2], message)
    if code == "cluster.immutable_field" and (fixed := _INVALID.search(message)):
        return _cannot_change(fixed[1], fixed[2], fixed[3])
    if code == "cluster.forbidden" and (missing := _FORBIDDEN.search(message)):
        return ApplyRefusal(title, message, (_permission_request(*missing.groups()),))
    return ApplyRefusal(title, message)


def _exists_already(kind: str, name: str, message: str) -> ApplyRefusal:
    other = _OTHER_RELEASE.search(message)
    if other:
        detail = f"It belongs to the release {other[1]}, and two cannot share an object. Install under another name."
        return ApplyRefusal(f"{kind} {name} belongs to another release", detail)
    adopt = {
        "action": ADOPT,
        "title": "Adopt it",
        "detail": f"{kind} {name}, and any other existing object of the package, becomes part of this service: it is "
        "changed as the package defines, and removed with the service.",
    }
    detail = "This service did not create it, so it was not overwritten."
    return ApplyRefusal(f"{kind} {name} already exists", detail, (adopt,))


def _cannot_change(kind: str, name: str, path: str) -> ApplyRefusal:
    detail = f"Kubernetes does not allow changes to {path} of an existing {kind}."
    title = f"{kind} {name} cannot be changed"
    if kind != "Job":
        return ApplyRefusal(title, detail)
    recreate = {
        "action": RECREATE_JOBS,
        "title": "Recreate the job",
        "detail": f"Deletes the finished job {name} and recreates it as the package defines it now, so it runs again.",
    }
    return ApplyRefusal(title, detail, (recreate,))


def _permission_request(user: str, verb: str, resource: str, group: str, namespace: str | None) -> Action:
    what = f"{resource}.{group}" if group else resource
    scope, kind = (f" -n {namespace}", "role") if namespace else ("", "clusterrole")
    role = f"anywhere-{resource.replace('/', '-')}"
    verbs = "get,list,watch,create,update,patch,delete"
    return {
        "action": "ask",
        "title": "Ask for the permission",
        "detail": f"{user} may not {verb} {what}. A cluster administrator can allow it, then retry: "
        f"kubectl create {kind} {role}{scope} --verb={verbs} --resource={what} && "
        f"kubectl create {kind}binding {role}{scope} --{kind}={role} {_subject(user)}",
    }


def _subject(user: str) -> str:
    prefix = "system:serviceaccount:"
    return f"--serviceaccount={user.removeprefix(prefix)}" if user.startswith(prefix) else f"--user={user}"


def hook_failed() -> Action:
    """Return the action that skips a failing hook."""
    return {
        "action": SKIP_HOOKS,
        "title": "Continue without hooks",
        "detail": "Applies the rest, and runs none of the chart's hooks this time.",
    }


def hook_timed_out() -> Action:
    """Return the action that gives a slow hook more time."""
    return {
        "action": "hook_timeout",
        "title": "Retry with more time",
        "detail": "Sets how long each hook of this service may run, and applies again.",
    }
