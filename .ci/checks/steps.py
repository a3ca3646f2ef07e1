"""The commands of a run of .ci/run."""

import os
import subprocess
import time
from collections.abc import Mapping, Sequence
from datetime import UTC, datetime

from suites import ROOT, Catalog, Suite, TestClass, find_tests

# The compiler then looks only for sources that are newer than their classes. By default, it compiles each module again
# that depends on a jar which Maven has packed again.
REUSE_BUILD = "-Dmaven.compiler.useIncrementalCompilation=false -Denforcer.skip"


class StepFailed(Exception):
    pass


class Steps:
    """Runs steps one after another, and raises StepFailed for the first that fails."""

    def __init__(self, catalog: Catalog) -> None:
        self._catalog = catalog
        self._began = time.monotonic()
        self._began_at = datetime.now(UTC)
        # The variable CI activates the profile "checks", which only the first build needs.
        self._environment = {name: value for name, value in os.environ.items() if name != "CI"}

    def elapsed_minutes(self) -> float:
        return (time.monotonic() - self._began) / 60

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
        missing = [test.name for test in expected if not _has_reports(test, began)]
        if missing:
            raise StepFailed(f"The suite {suite.name} did not run {', '.join(missing)}.")

    def report_tests(self) -> None:
        """Prints the slowest, skipped, repeated and failed tests of all steps."""
        subprocess.run(["java", ".ci/TestReport.java", ".", self._began_at.isoformat()], cwd=ROOT, check=False)

    def _reuse_build(self) -> None:
        self._environment["MAVEN_ARGS"] = f"{os.environ.get('MAVEN_ARGS', '')} {REUSE_BUILD}"

    def _run(self, command: Sequence[str], variables: Mapping[str, str] | None = None) -> None:
        environment = {**self._environment, **(variables or {})}
        status = subprocess.run(command, cwd=ROOT, env=environment, check=False).returncode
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


def _has_reports(test: TestClass, since: float) -> bool:
    pattern = f"target/failsafe-reports/TEST-{test.full_name}[-$]*.xml"
    return all(any(file.stat().st_mtime >= since for file in (ROOT / module).glob(pattern)) for module in test.modules)
