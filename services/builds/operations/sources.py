"""Reads a source in the portal, for its plan: an upload, or a few files of a repository."""

from __future__ import annotations

import re
from base64 import b64encode
from collections.abc import Iterable
from uuid import UUID

from django.core.exceptions import ValidationError

from anywhere.lib.http_client import HttpClient, RequestError
from services.builds import selectors
from services.builds.models import SourceUpload
from services.builds.rules import pushes, ssh
from services.builds.rules.planning import git_objects, planner, tree
from services.builds.rules.planning.plan import BuildPlan, Pick
from services.builds.rules.planning.tree import BadSource, NotRead, SourceTree
from services.builds.rules.recipes import Recipe, archive_of

RESPONSE_BYTES = 16 << 20


def plan_of(organization: UUID, recipe: Recipe) -> tuple[BuildPlan, str]:
    """Return the plan and the commit that it is for; raise BadSource, or NotRead when only a build can tell."""
    if recipe.builder == "script":
        return BuildPlan(Pick("script"), recipe.folder), ""
    pattern = tree.read_pattern(recipe.folder, recipe.dockerfile)
    if not recipe.url:
        return planner.make(tree.of_archive(archive(organization, recipe), pattern), recipe), ""
    try:
        commit, source = GitHost(recipe, selectors.settings_of(organization).ca, seconds=8).read(pattern)
    except RequestError as error:
        raise NotRead(str(error)) from None
    try:
        return planner.make(source, recipe), commit
    except BadSource:
        if source.first(".gitmodules"):
            raise NotRead("Its files may be in a submodule.") from None
        raise


def archive(organization: UUID, recipe: Recipe) -> bytes:
    """Return the source that is not in a repository as a .tar.gz archive."""
    if not recipe.upload:
        return archive_of(recipe.files)
    try:
        return bytes(SourceUpload.objects.get(organization=organization, pk=recipe.upload).archive)
    except SourceUpload.DoesNotExist, ValidationError:
        raise BadSource("The uploaded folder is no longer stored. Deploy it again.") from None


class GitHost:
    """A repository over git's HTTP protocol: https://git-scm.com/docs/protocol-v2. Requests raise RequestError."""

    def __init__(self, recipe: Recipe, ca: str, seconds: float = 20) -> None:
        self.url, self.ref, self.can_filter = recipe.url.rstrip("/"), recipe.ref, False
        self._client = HttpClient(seconds=seconds, redirects=3, ca=ca)
        login = b64encode(f"{recipe.username or 'x-access-token'}:{recipe.token}".encode()).decode()
        self._headers = {"User-Agent": "git/2 (Anywhere)"} | (
            {"Authorization": f"Basic {login}"} if recipe.token else {}
        )

    def commit(self) -> str:
        """Return the commit that the ref names."""
        if host := ssh.host_of(self.url):
            raise RequestError(f"ssh://{host}", "is reached by SSH, which only builds do.")
        listing = self._request("GET", "info/refs?service=git-upload-pack", {}).decode(errors="replace")
        self.can_filter = " filter" in listing[:2000]
        commit = self.ref if re.fullmatch(r"[0-9a-f]{40}", self.ref) else pushes.listed_commit(listing, self.ref)
        if not commit:
            raise RequestError(self.url, f"lists no branch or tag {self.ref or 'HEAD'} in the repository.")
        return commit

    def read(self, pattern: str) -> tuple[str, SourceTree]:
        """Return the commit and its files. A host that can filter sends only the content of those that match."""
        commit = self.commit()
        found = self._fetch([f"want {commit}", "deepen 1", *(["filter blob:none"] if self.can_filter else [])])
        files = git_objects.files(found, commit)
        wanted = {path: files[path] for path in tree.chosen(filter(files.get, files), pattern)}
        if missing := set(wanted.values()) - found.keys():
            found = found | self._fetch(f"want {name}" for name in missing)
        return commit, tree.of_files(files, {path: found.get(name, b"") for path, name in wanted.items()})

    def _fetch(self, arguments: Iterable[str]) -> dict[str, bytes]:
        packets = [
            f"{len(line) + 5:04x}{line}\n" for line in ("command=fetch", *arguments, "no-progress", "ofs-delta", "done")
        ]
        body = "".join((packets[0], "0001", *packets[1:], "0000")).encode()
        headers = {"Git-Protocol": "version=2", "Content-Type": "application/x-git-upload-pack-request"}
        return git_objects.objects(git_objects.pack_in(self._request("POST", "git-upload-pack", headers, body)))

    def _request(self, method: str, path: str, headers: dict[str, str], body: bytes = b"") -> bytes:
        url = f"{self.url}/{path}"
        with self._client.request(method, url, self._headers | headers, body, limit=RESPONSE_BYTES) as response:
            if response.status != 200:
                raise RequestError(url, f"answered {response.status}. Check the repository's address and access token.")
            return response.read_all()
