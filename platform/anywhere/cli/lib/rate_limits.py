"""An HTTP client that waits when the portal limits its requests."""

from __future__ import annotations

import time
from typing import Any

import httpx2 as httpx

from anywhere.cli.lib.terminal import TextConsole

MAX_WAITS = 5
LONGEST_WAIT = 60


class PatientClient(httpx.Client):
    """Repeats a rate-limited request after its `Retry-After`. That is safe for any method: nothing was done."""

    def send(self, request: httpx.Request, **options: Any) -> httpx.Response:
        """Return the first response that is not rate-limited, or else the last."""
        for _ in range(MAX_WAITS):
            response = super().send(request, **options)
            if not (seconds := _wait_of(response)):
                return response
            TextConsole(stderr=True).print(f"The portal limits requests. Continuing in {seconds} s.")
            time.sleep(seconds)
        return super().send(request, **options)


def _wait_of(response: httpx.Response) -> int:
    """Return the seconds to wait; 0 for other responses, such as the 429 after wrong passwords."""
    if response.status_code != 429 or b'"request.rate_limited"' not in response.read():
        return 0
    header = response.headers.get("Retry-After", "")
    return min(max(int(header), 1), LONGEST_WAIT) if header.isdecimal() else LONGEST_WAIT
