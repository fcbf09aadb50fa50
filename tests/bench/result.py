"""One measured figure with its peer's figure and its goal."""

from __future__ import annotations

from dataclasses import dataclass

MET, MISSED = "✓", "✗"


@dataclass(frozen=True)
class Result:
    """`ours` and `peer` in the same unit; `met` says whether the goal holds. The name is unique in its benchmark.

    A goal with "≥" says that more is better; for all others less is. `is_required` marks a condition that does not
    depend on the machine's speed, such as that nothing is lost.
    """

    name: str
    ours: float
    peer: float | None
    unit: str
    goal: str
    met: bool
    note: str = ""
    is_required: bool = False

    @property
    def ratio(self) -> float | None:
        """Return our figure divided by the peer's; None without a peer."""
        return self.ours / self.peer if self.peer else None

    def is_worse_than(self, recorded: float, noise: float) -> bool:
        """Return whether the ratio is worse than a recorded one by a factor of more than 1 + `noise`."""
        if self.ratio is None:
            return False
        return self.ratio * (1 + noise) < recorded if "≥" in self.goal else self.ratio > recorded * (1 + noise)

    def line(self) -> str:
        """Return the line to print."""
        peer = "" if self.ratio is None else f"  peer {self.peer:.4g} {self.unit}  ratio {self.ratio:.3g}"
        mark = MET if self.met else MISSED
        note = f"  ({self.note})" if self.note else ""
        return f"{mark} {self.name}: ours {self.ours:.4g} {self.unit}{peer}  goal {self.goal}{note}"


def percentile(values: list[float], share: float) -> float:
    """Return the value below which this share of the values lies (nearest rank)."""
    ordered = sorted(values)
    return ordered[min(len(ordered) - 1, max(0, round(share * len(ordered)) - 1))]
