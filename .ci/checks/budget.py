"""Decides which suites run when the time is not enough for all."""

from collections.abc import Sequence
from dataclasses import dataclass

from suites import Suite

# Runs of one suite on one machine differ by about this factor.
MARGIN = 1.15


def in_order(suites: Sequence[Suite], commits: int, changed_files: Sequence[str]) -> list[Suite]:
    """Returns first the suite whose turn it is, so that none is left out for ever. Then the most changed ones."""
    turn = commits % len(suites)
    first, *others = [*suites[turn:], *suites[:turn]]
    return [first, *sorted(others, key=lambda suite: -sum(map(suite.concerns, changed_files)))]


@dataclass(frozen=True)
class Budget:
    """The minutes of a run. Each slowness is the time of a step of the core, divided by its recorded time."""

    minutes: float
    verify_slowness: float
    guarantees_slowness: float

    def estimate(self, suite: Suite) -> float:
        # A faster processor does not shorten the waits of a test, so only half of its gain counts.
        by_verify = max(self.verify_slowness, (1 + self.verify_slowness) / 2)
        # The compiler hardly notices a busy core, but servers under load do.
        return suite.minutes * max(by_verify, self.guarantees_slowness) * MARGIN

    def allows(self, suite: Suite, elapsed_minutes: float) -> bool:
        return elapsed_minutes + self.estimate(suite) <= self.minutes
