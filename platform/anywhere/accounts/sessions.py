"""Browser sessions. Only the digest of each cookie is stored, so a copy of the database cannot be used to sign in."""

from __future__ import annotations

from typing import Any

from asgiref.sync import sync_to_async
from django.contrib.sessions.backends import db
from django.utils import timezone

from anywhere.accounts.tokens import digest

KEY_LENGTH = 40  # length of Django's session key column; a cookie has 32 characters


def stored_key(cookie: str) -> str:
    """Return the key under which the session of a cookie is stored."""
    return digest(cookie)[:KEY_LENGTH]


def by_stored_key(key: str) -> db.SessionStore:
    """Return the session stored under a key, for code that has no cookie; never pass a key from a request."""
    return db.SessionStore(key)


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
