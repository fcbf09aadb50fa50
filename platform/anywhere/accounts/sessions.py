"""Browser sessions. Only the digest of each cookie is stored, so a copy of the database cannot be used to sign in."""

from __future__ import annotations

from collections.abc import Iterable
from typing import Any
from uuid import UUID

from asgiref.sync import sync_to_async
from django.contrib.auth import SESSION_KEY, get_user
from django.contrib.auth.middleware import AuthenticationMiddleware
from django.contrib.auth.models import AnonymousUser
from django.contrib.sessions.backends import db
from django.contrib.sessions.models import Session
from django.http import HttpRequest
from django.utils import timezone
from django.utils.functional import SimpleLazyObject

from anywhere.accounts.models import User
from anywhere.accounts.tokens import digest

PROOFS = "proofs"
KEY_LENGTH = 40  # length of Django's session key column; a cookie has 32 characters


def stored_key(cookie: str) -> str:
    """Return the key under which the session of a cookie is stored."""
    return digest(cookie)[:KEY_LENGTH]


def by_stored_key(key: str) -> db.SessionStore:
    """Return the session stored under a key, for code that has no cookie; never pass a key from a request."""
    return db.SessionStore(key)


def user_of(request: HttpRequest) -> User | None:
    """Return the person of the request's session, with the proofs of how they signed in."""
    user = get_user(request)
    if not isinstance(user, User):
        return None
    user.proofs = request.session.get(PROOFS, [])
    return user


def add_proofs(request: HttpRequest, user: User, proofs: Iterable[str]) -> None:
    """Record what the person of the session has just proven."""
    user.proofs = request.session[PROOFS] = sorted({*request.session.get(PROOFS, ()), *proofs})


def end(user_ids: Iterable[UUID], proofs: Iterable[str] = (), *, but: HttpRequest | None = None) -> None:
    """End these people's sessions that have all of `proofs`, except that of one request. It reads every session."""
    ids, own = {str(pk) for pk in user_ids}, stored_key(but.session.session_key or "") if but else ""
    for row in Session.objects.filter(expire_date__gt=timezone.now()).exclude(session_key=own):
        data = row.get_decoded()
        if data.get(SESSION_KEY) in ids and set(proofs) <= set(data.get(PROOFS, ())):
            row.delete()


class SessionUserMiddleware(AuthenticationMiddleware):
    """Sets `request.user` by `user_of`."""

    def process_request(self, request: HttpRequest) -> None:
        """Load the person on first use."""
        request.user = SimpleLazyObject(lambda: user_of(request) or AnonymousUser())  # type: ignore[assignment]


class SessionStore(db.SessionStore):
    """Django's database sessions, keyed by `stored_key`. The class name is part of the session data's signature."""

    def _get_session_from_db(self) -> Any:
        rows = self.model.objects.filter(session_key=stored_key(self.session_key or ""), expire_date__gt=timezone.now())
        found = rows.first()
        if found is None:
            self._session_key = None
        return found

    def exists(self, session_key: str) -> bool:
        """Return whether a cookie has a session."""
        return super().exists(stored_key(session_key))

    def create_model_instance(self, data: dict[str, Any]) -> Any:
        """Return the row to save."""
        row = super().create_model_instance(data)
        row.session_key = stored_key(row.session_key)
        return row

    def delete(self, session_key: str | None = None) -> None:
        """Delete the session of a cookie, by default the current session."""
        if cookie := session_key or self.session_key:
            super().delete(stored_key(cookie))

    async def _aget_session_from_db(self) -> Any:
        return await sync_to_async(self._get_session_from_db)()

    async def aexists(self, session_key: str) -> bool:
        """Return the result of `exists`, asynchronously."""
        return await sync_to_async(self.exists)(session_key)

    async def acreate_model_instance(self, data: dict[str, Any]) -> Any:
        """Return the result of `create_model_instance`, asynchronously."""
        return await sync_to_async(self.create_model_instance)(data)

    async def adelete(self, session_key: str | None = None) -> None:
        """Run `delete` asynchronously."""
        await sync_to_async(self.delete)(session_key)
