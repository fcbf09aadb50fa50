"""The interface that every sender implements."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from dataclasses import dataclass
from typing import Any

from anywhere.alerts.rules.messages import Message


@dataclass(frozen=True)
class Setting:
    """One setting of a channel. `read` returns the cleaned value, or raises ValueError with a message for the user."""

    name: str
    read: Callable[[Any], Any]
    is_secret: bool = False
    default: Callable[[], Any] | None = None  # without a default the setting is required


@dataclass(frozen=True)
class Delivery:
    """One message to deliver. `id` is the same on every attempt, so that a receiver can detect duplicates."""

    id: str
    settings: Mapping[str, Any]  # with the secrets
    message: Message


@dataclass(frozen=True)
class Sender:
    """The sender of a channel kind. `send` raises NotDelivered; `unavailable` returns why it cannot be used, or ""."""

    settings: tuple[Setting, ...]
    send: Callable[[Delivery], None]
    unavailable: Callable[[], str] = str


def text_of(limit: int) -> Callable[[Any], str]:
    """Return a validator for one line of text."""

    def read(value: Any) -> str:
        if not isinstance(value, str) or not value.strip():
            raise ValueError("Enter a value.")
        if len(value) > limit or not value.isprintable():
            raise ValueError(f"This has to be one line of at most {limit} characters.")
        return value.strip()

    return read


def optional_text_of(limit: int) -> Callable[[Any], str]:
    """Return a validator for one line of text that may be empty."""
    read = text_of(limit)
    return lambda value: "" if value == "" else read(value)
