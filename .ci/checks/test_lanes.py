import threading
import unittest

from lanes import run_in_lanes
from suites import Suite

SHORT = Suite("short", "", 1)
MEDIUM = Suite("medium", "", 2)
LONG = Suite("long", "", 9)
LIMIT_SECONDS = 60


class LanesTest(unittest.TestCase):
    def test_other_lane_runs_the_rest_beside_the_longest_suite(self):
        ended = []
        short_has_ended = threading.Event()

        def lane(suite):
            if suite is LONG:
                self.assertTrue(short_has_ended.wait(LIMIT_SECONDS))
            ended.append(suite)
            if suite is SHORT:
                short_has_ended.set()

        run_in_lanes([SHORT, LONG, MEDIUM], [lane, lane])

        self.assertEqual([MEDIUM, SHORT, LONG], ended)

    def test_no_suite_begins_after_a_failure(self):
        begun = []

        def lane(suite):
            begun.append(suite)
            if suite is MEDIUM:
                raise ValueError(suite.name)

        with self.assertRaisesRegex(ValueError, "medium"):
            run_in_lanes([SHORT, LONG, MEDIUM], [lane])

        self.assertEqual([LONG, MEDIUM], begun)
