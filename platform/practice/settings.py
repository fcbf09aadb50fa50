"""How one practice cluster behaves: how fast it is, and which failures it simulates."""

from __future__ import annotations

from dataclasses import asdict, dataclass, fields, replace
from typing import Any

from practice.status import bad_request

FAILS = (None, "image_pull", "quota", "crash_loop", "slow", "command", "lost_disk", "unreachable")


@dataclass(frozen=True)
class Settings:
    """The behaviour of a cluster; zero and None mean no simulated failure.

    `drop_after_request` and `status_429` count down to zero with every response they fail; -1 fails all responses.
    """

    fail: str | None = None
    ready_seconds: float = 3.0
    latency_ms: float = 0.0
    drop_after_request: int = 0
    status_429: int = 0
    retry_after: int = 1
    watch_cut_seconds: float = 0.0
    hang: bool = False
    load_balancer: bool = True
    log_rate: float = 0.2  # log lines per second of each long-running container

    def change(self, values: dict[str, Any]) -> Settings:
        """Return these settings with some values changed; raise 400 for an unknown setting."""
        known = {field.name: field for field in fields(self)}
        clean: dict[str, Any] = {}
        for name, value in values.items():
            if name not in known:
                raise bad_request(f"{name} is not a setting; there are {', '.join(known)}")
            if name == "fail":
                if value not in FAILS:
                    raise bad_request(f"fail is one of {', '.join(str(one) for one in FAILS)}")
                clean[name] = value
            elif name in ("hang", "load_balancer"):
                clean[name] = bool(value)
            elif name in ("drop_after_request", "status_429") and isinstance(value, bool):
                clean[name] = -1 if value else 0
            elif isinstance(value, int | float) and value >= -1:
                clean[name] = int(value) if isinstance(known[name].default, int) else float(value)
            else:
                raise bad_request(f"{name} takes a number")
        return replace(self, **clean)

    def document(self) -> dict[str, Any]:
        """Return the settings as a JSON-serializable dict."""
        return asdict(self)
