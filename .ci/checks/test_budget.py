import unittest

from budget import Budget, in_order
from suites import Suite

QUEUES = Suite("queues", "", 4, packages=["queue"])
PUSH = Suite("push", "", 3, packages=["push"], classes=["SilentHostIT"])
RELEASE = Suite("release", "", 6, watches=["server"])
SUITES = [QUEUES, PUSH, RELEASE]


class BudgetTest(unittest.TestCase):
    def test_each_suite_is_first_once_in_as_many_commits_as_there_are_suites(self):
        changed = ["ejb/src/main/java/io/restante/delivery/push/PushWorker.java"]

        self.assertCountEqual(SUITES, [in_order(SUITES, commits, changed)[0] for commits in range(100, 103)])

    def test_the_suite_with_most_changes_follows_the_first(self):
        changed = ["server/pom.xml", "server/README.md", "web/src/main/java/io/restante/web/push/PushResource.java"]
        named = ["arquillian-tests/src/test/java/io/restante/test/other/SilentHostIT.java"] * 2

        self.assertEqual([QUEUES, RELEASE, PUSH], in_order(SUITES, 0, changed))
        self.assertEqual([QUEUES, PUSH, RELEASE], in_order(SUITES, 0, changed + named))

    def test_a_suite_starts_only_if_its_scaled_time_fits(self):
        slow = Budget(45, verify_slowness=2, guarantees_slowness=1)

        self.assertTrue(Budget(45, verify_slowness=1, guarantees_slowness=1).allows(RELEASE, 35))
        self.assertFalse(slow.allows(RELEASE, 35))
        self.assertTrue(slow.allows(PUSH, 35))

    def test_a_fast_machine_shortens_the_estimate_but_not_the_waits(self):
        fast = Budget(45, verify_slowness=0.5, guarantees_slowness=0.6)

        self.assertTrue(fast.allows(RELEASE, 39))
        self.assertFalse(fast.allows(RELEASE, 41))

    def test_a_busy_core_counts_as_much_as_it_has_slowed_down_the_guarantees(self):
        busy = Budget(45, verify_slowness=1.4, guarantees_slowness=2.1)

        self.assertFalse(busy.allows(RELEASE, 35))
        self.assertTrue(busy.allows(PUSH, 35))
