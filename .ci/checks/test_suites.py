import unittest
from dataclasses import replace

from suites import Catalog, Suite, TestClass, find_tests

CATALOG = Catalog.read()
TESTS = find_tests()


def in_package(package, name):
    return TestClass(f"arquillian-tests/src/test/java/io/restante/test/{package}/{name}.java")


class SuitesTest(unittest.TestCase):
    def test_each_class_is_in_exactly_one_suite(self):
        suites = {test.path: [suite.name for suite in CATALOG.suites_of(test)] for test in TESTS}

        self.assertGreater(len(suites), 300)
        self.assertEqual({}, {path: names for path, names in suites.items() if len(names) != 1})

    def test_each_long_form_is_in_exactly_one_slice(self):
        long_forms = [test for test in TESTS if test.has_long_form()]
        # The parts of a slice have the same description.
        slices = {test.path: {each.about for each in CATALOG.slices if each.names(test)} for test in long_forms}

        self.assertGreater(len(slices), 30)
        self.assertEqual({}, {path: names for path, names in slices.items() if len(names) != 1})

    def test_each_name_in_a_suite_matches_a_class(self):
        for suite in [CATALOG.guarantees, *CATALOG.suites, *CATALOG.slices]:
            for pattern in suite.classes:
                self.assertTrue(any(map(replace(suite, classes=[pattern]).names, TESTS)), pattern)
            for package in suite.packages:
                self.assertIn(package, {test.subject for test in TESTS})

    def test_no_slice_exceeds_30_minutes(self):
        self.assertLessEqual(max(each.minutes for each in CATALOG.slices), 30)

    def test_a_named_class_leaves_the_suite_of_its_package(self):
        self.assertEqual(["storage"], [suite.name for suite in CATALOG.suites_of(in_package("queue", "NewIT"))])
        self.assertEqual([CATALOG.guarantees], CATALOG.suites_of(in_package("queue", "QueueModelIT")))

    def test_a_new_package_and_a_second_claim_are_noticed(self):
        twice = replace(CATALOG, suites=[*CATALOG.suites, Suite("more", "", 1, packages=["queue"])])

        self.assertEqual([], CATALOG.suites_of(in_package("telegram", "NewIT")))
        self.assertEqual(2, len(twice.suites_of(in_package("queue/inner", "NewIT"))))

    def test_the_parts_of_a_slice_share_its_kills(self):
        parts = {each.name: each.maven for each in CATALOG.slices if each.name.startswith("soak-workloads")}

        share = ["-Drestante.test.soak.percent=50"]
        self.assertEqual({"soak-workloads-1": share, "soak-workloads-2": share}, parts)
