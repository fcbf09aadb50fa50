"""The events of git hosts and the statuses of commits, with the fields that their documentation lists."""

from __future__ import annotations

from datetime import UTC, datetime

import pytest

from services.previews.rules import statuses
from services.previews.rules.events import pull_request
from tests.services.previews.events import FIRST, github_event


def test_a_merge_request_of_gitlab_is_read():
    attributes = {
        "iid": 3, "state": "merged", "title": "Basket", "url": "javascript:alert(1)", "last_commit": {"id": FIRST},
        "source_project_id": 14, "target_project_id": 14, "updated_at": "2026-01-02 03:04:05 UTC",
    }  # fmt: skip
    event = {
        "object_kind": "merge_request",
        "project": {"path_with_namespace": "a/b/c"},
        "object_attributes": attributes,
    }
    found = pull_request({}, event)
    assert (found.host, found.repository, found.number, found.is_fork, found.is_open, found.url) == (
        "gitlab", "a/b/c", 3, False, False, "",
    )  # fmt: skip
    assert found.changed_at == datetime(2026, 1, 2, 3, 4, 5, tzinfo=UTC)


def test_a_request_that_no_branch_of_the_repository_has_counts_as_a_fork():
    deleted = github_event()
    deleted["pull_request"]["head"]["repo"] = None
    events = (github_event(), github_event(is_fork=True), github_event(ref="refs/pull/7/head"), deleted)
    assert [pull_request({"X-Gitea-Event": "pull_request"}, one).is_fork for one in events] == [False, True, True, True]


@pytest.mark.parametrize(
    "event",
    [None, [], {"zen": "ping"}, {"pull_request": 1}, github_event(number=True), github_event(commit="--upload-pack=x")],
)
def test_other_events_are_ignored(event):
    assert pull_request({}, event) is None


@pytest.mark.parametrize(
    ("host", "git_url", "path", "expected"),
    [
        ("github", "https://github.com/Acme/shop.git", "acme/shop", "https://api.github.com/repos/acme/shop"),
        ("github", "git@github.com:acme/shop.git", "acme/shop", "https://api.github.com/repos/acme/shop"),
        ("github", "https://code.example/acme/shop", "acme/shop", "https://code.example/api/v3/repos/acme/shop"),
        ("gitea", "http://h:3000/git/acme/shop.git/", "acme/shop", "http://h:3000/git/api/v1/repos/acme/shop"),
        ("gitlab", "ssh://git@gitlab.com:22/a/b/c.git", "a/b/c", "https://gitlab.com/api/v4/projects/a%2Fb%2Fc"),
    ],
)
def test_a_status_goes_to_the_host_of_the_app(host, git_url, path, expected):
    url, body = statuses.request(host, git_url, path, statuses.CommitStatus(FIRST, "failed", "Anywhere", "https://a"))
    assert statuses.is_repository(git_url, path) and not statuses.is_repository(git_url, path[1:])
    assert (url, body["state"]) == (f"{expected}/statuses/{FIRST}", "failed" if host == "gitlab" else "failure")


@pytest.mark.parametrize(
    ("author", "ref", "is_bot"),
    [
        ("dependabot[bot]", "topic", True), ("renovate-bot", "topic", True), ("ann", "renovate/django-5.x", True),
        ("project_14_bot_4ffca233d8298ea1", "topic", True), ("service_account_group_3_6018816a", "topic", True),
        ("talbot", "topic", False), ("ann", "fix-renovate/config", False),
    ],
)  # fmt: skip
def test_a_bot_is_known_by_its_name_or_its_branch(author, ref, is_bot):
    attributes = {"iid": 3, "last_commit": {"id": FIRST}, "author_id": 5, "source_branch": ref}
    of_gitlab = {
        "object_kind": "merge_request",
        "project": {"path_with_namespace": "a/b"},
        "object_attributes": attributes,
    }
    events = (github_event(author=author, ref=ref), of_gitlab | {"user": {"id": 5, "username": author}})
    assert [pull_request({}, event).is_bot for event in events] == [is_bot, is_bot]
    labelled_by_bot = of_gitlab | {"user": {"id": 6, "username": "triage-bot"}}
    assert pull_request({}, labelled_by_bot).is_bot == ref.startswith("renovate/")


def test_gitlab_gets_a_cancellation_at_the_new_path_and_may_refuse_a_repetition():
    status = statuses.CommitStatus(FIRST, statuses.CANCELLED, "Anywhere", "https://a")
    url, body = statuses.request("gitlab", "https://h/git/a/old.git", "b/c/new", status, ["a/old"])
    assert (url, body["state"]) == (f"https://h/git/api/v4/projects/b%2Fc%2Fnew/statuses/{FIRST}", "canceled")
    assert statuses.is_taken(400, b'{"message":"Cannot transition status via :enqueue from :pending"}')
    assert not statuses.is_taken(400, b'{"message":"name is invalid"}')
