"""Opens the user's browser."""

from __future__ import annotations

import os
import sys
import webbrowser


def open_in_browser(url: str) -> None:
    """Open a URL, but not when the output is piped, nor on a server without a display."""
    has_display = sys.platform in ("darwin", "win32") or bool({"DISPLAY", "WAYLAND_DISPLAY"} & set(os.environ))
    if sys.stdout.isatty() and has_display:
        webbrowser.open(url)
