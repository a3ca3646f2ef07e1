"""Runs suites side by side. A suite often waits for a timeout or for one thread, and leaves a core idle."""

import threading
from collections import deque
from collections.abc import Callable, Sequence
from concurrent.futures import ThreadPoolExecutor

from suites import Suite


def run_in_lanes(suites: Sequence[Suite], lanes: Sequence[Callable[[Suite], object]]) -> None:
    """Gives each lane the longest suite that is left, so that the lanes end at about the same time.

    After a failure, no further suite begins. The failure is raised when the running suites have ended.
    """
    waiting = deque(sorted(suites, key=lambda suite: -suite.minutes))
    lock = threading.Lock()

    def take() -> Suite | None:
        with lock:
            return waiting.popleft() if waiting else None

    def work(lane: Callable[[Suite], object]) -> None:
        try:
            while suite := take():
                lane(suite)
        finally:
            with lock:
                waiting.clear()

    with ThreadPoolExecutor(len(lanes)) as threads:
        for result in [threads.submit(work, lane) for lane in lanes]:
            result.result()
