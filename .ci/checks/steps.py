"""The commands of a run of .ci/run."""

import copy
import os
import subprocess
import time
from collections.abc import Mapping, Sequence
from datetime import UTC, datetime
from pathlib import Path
from typing import IO

from suites import ROOT, Catalog, Suite, TestClass, find_tests

# The compiler then looks only for sources that are newer than their classes. By default, it compiles each module again
# that depends on a jar which Maven has packed again.
REUSE_BUILD = "-Dmaven.compiler.useIncrementalCompilation=false -Denforcer.skip"

FAILURE_LINES = 150


class StepFailed(Exception):
    pass


class Steps:
    """Runs steps one after another, and raises StepFailed for the first that fails."""

    def __init__(self, catalog: Catalog) -> None:
        self._catalog = catalog
        self._checkout = ROOT
        self._output: IO[str] | None = None
        self._began = time.monotonic()
        self._began_at = datetime.now(UTC)
        # The variable CI activates the profile "checks", which only the first build needs.
        self._environment = {name: value for name, value in os.environ.items() if name != "CI"}

    def elapsed_minutes(self) -> float:
        return (time.monotonic() - self._began) / 60

    def in_copy(self, directory: Path) -> "Steps":
        """Copies the checkout with all that it has built. Two builds in one checkout would overwrite their files."""
        self._run(["cp", "-a", f"{self._checkout}/.", str(directory)])
        steps = copy.copy(self)
        steps._checkout = directory
        steps._environment = dict(self._environment)
        return steps

    def install_packages(self) -> None:
        self._run([".ci/install-packages"])

    def verify(self) -> None:
        """Runs README's command with the checks. The packages arrive in that time, because it needs none of them."""
        log = ROOT / ".ci/target/install.log"
        log.parent.mkdir(exist_ok=True)
        # Error Prone runs long enough to gain from the optimizing compiler, which .mvn/jvm.config turns off.
        options = "-XX:TieredStopAtLevel=4 " + os.environ.get("MAVEN_OPTS", "")
        with (
            log.open("w") as output,
            subprocess.Popen([".ci/install-packages"], cwd=ROOT, stdout=output, stderr=output) as installation,
        ):
            self._run([".ci/released-jars"])
            # The suite of the release builds Javadoc, the jars of sources and the list of libraries.
            self._run(["./mvnw", "-B", "verify", "-Dphase.checks=none"], {"CI": "true", "MAVEN_OPTS": options})
        if installation.returncode != 0:
            raise StepFailed(f".ci/install-packages failed:\n{log.read_text()}")
        self._reuse_build()

    def lint(self) -> None:
        self._run([".ci/lint/test"])
        self._run([".ci/lint/run"])
        self._run(["python3", "-B", "-m", "unittest", "discover", "--start-directory", ".ci/checks"])
        self._run(["sh", "-c", "node --test client/js/test/*.test.mjs example/messenger/test/*.test.mjs"])

    def suite(self, suite: Suite) -> None:
        for command in suite.before:
            self._run([command])
        tests = self._catalog.tests_of(suite, find_tests())
        began = time.time()
        self._run(maven_command(suite, tests))
        self._reuse_build()
        # Maven accepts that a module has none of the named tests, so a wrong name would pass unseen.
        expected = [test for test in tests if suite.is_soak or test.has_slow_tests()]
        missing = [test.name for test in expected if not _has_reports(self._checkout, test, began)]
        if missing:
            raise StepFailed(f"The suite {suite.name} did not run {', '.join(missing)}.")

    def suite_with_log(self, suite: Suite) -> None:
        """Runs a suite whose output goes to a file. Prints the end of the file after a failure."""
        log = ROOT / f".ci/target/logs/{suite.name}.log"
        log.parent.mkdir(parents=True, exist_ok=True)
        with log.open("w") as output:
            self._output = output
            try:
                self.suite(suite)
            except StepFailed as failure:
                print(*log.read_text(errors="replace").splitlines()[-FAILURE_LINES:], sep="\n")
                raise StepFailed(f"{failure} The log is {log}, and the checkout {self._checkout}.") from failure
            finally:
                self._output = None

    def report_tests(self) -> None:
        """Prints the slowest, skipped, repeated and failed tests of all steps."""
        command = ["java", ".ci/TestReport.java", ".", self._began_at.isoformat()]
        subprocess.run(command, cwd=self._checkout, check=False)

    def _reuse_build(self) -> None:
        self._environment["MAVEN_ARGS"] = f"{os.environ.get('MAVEN_ARGS', '')} {REUSE_BUILD}"

    def _run(self, command: Sequence[str], variables: Mapping[str, str] | None = None) -> None:
        environment = {**self._environment, **(variables or {})}
        status = subprocess.run(
            command, cwd=self._checkout, env=environment, stdout=self._output, stderr=self._output, check=False
        ).returncode
        if status != 0:
            raise StepFailed(f"{command[0]} ended with the status {status}.")


def maven_command(suite: Suite, tests: Sequence[TestClass]) -> list[str]:
    """Returns the command for the slow tests of the classes, or for all their tests in the long form."""
    modules = sorted({module for test in tests for module in test.modules})
    return [
        *("./mvnw", "-B", "verify", "--projects", ",".join(modules), "--also-make"),
        *(("-Psoak", "-Dskip.unit.tests") if suite.is_soak else ("-Psystem", "-Dquarkus.build.skip")),
        *suite.maven,
        # A class can run in several steps, and each step keeps its report.
        f"-Dsurefire.reportNameSuffix={suite.name}",
        "-Dit.test=" + ",".join(test.full_name.replace(".", "/") for test in tests),
    ]


def _has_reports(checkout: Path, test: TestClass, since: float) -> bool:
    pattern = f"target/failsafe-reports/TEST-{test.full_name}[-$]*.xml"
    reports = [(checkout / module).glob(pattern) for module in test.modules]
    return all(any(file.stat().st_mtime >= since for file in of_module) for of_module in reports)
