"""The tutorial "Your first package": its commands, and the edits that it asks for."""

import re
from pathlib import Path

from anywhere.launcher.paths import ROOT

PAGE = (ROOT / "docs/tutorial/first-package.md").read_text()
COMMANDS = re.findall(r"(?s)```sh\n((?:anywhere|helm) .*?)```", PAGE)


def edit(chart: Path) -> None:
    """Replace the three files, and write the card."""
    replaced = re.findall(r"(?s)Replace `courier/(\S+)`.*?```\w+\n(.*?)```", PAGE)
    assert len(replaced) == 3
    for name, text in replaced:
        (chart / name).write_text(text)
    card = chart / "package.yaml"
    card.write_text(card.read_text().replace("databases", "streaming").replace("6379", "4222"))
