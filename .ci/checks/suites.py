"""The suites of .ci/suites.toml, and the test classes that belong to them."""

import re
import subprocess
import tomllib
from collections.abc import Iterable, Sequence
from dataclasses import dataclass, replace
from fnmatch import fnmatchcase
from pathlib import Path
from typing import Any

ROOT = Path(__file__).resolve().parents[2]
SOURCES = "/src/test/java/"

# Two modules compile and run the sources of this one.
MODULES_OF = {"client/spring-tests": ("client/spring-tests/boot3", "client/spring-tests/boot4")}


@dataclass(frozen=True)
class TestClass:
    """An integration test, by the path of its source in the repository."""

    path: str

    @property
    def name(self) -> str:
        return Path(self.path).stem

    @property
    def full_name(self) -> str:
        return self.path.partition(SOURCES)[2].removesuffix(".java").replace("/", ".")

    @property
    def subject(self) -> str:
        """Returns the first package below that of the project's tests, such as "queue"."""
        return self.full_name.removeprefix("io.restante.").removeprefix("test.").partition(".")[0]

    @property
    def modules(self) -> tuple[str, ...]:
        module = self.path.partition(SOURCES)[0]
        return MODULES_OF.get(module, (module,))

    def has_slow_tests(self) -> bool:
        """Returns true if the source shows a test that a suite must run. Inherited tags are not seen."""
        return self._has(r'@Tag\("(slow|system)"\)|@On\w+(Server|Nodes)\b') and not self._has(r'(?m)^@Tag\("soak"\)')

    def has_long_form(self) -> bool:
        return self._has(r'\bSoak\.|@Tag\("soak"\)')

    def _has(self, pattern: str) -> bool:
        return re.search(pattern, (ROOT / self.path).read_text(encoding="utf-8")) is not None


@dataclass(frozen=True)
class Suite:
    """A table of suites.toml, whose first lines describe the fields."""

    name: str
    about: str
    minutes: float
    packages: Sequence[str] = ()
    classes: Sequence[str] = ()
    watches: Sequence[str] = ()
    before: Sequence[str] = ()
    maven: Sequence[str] = ()
    alone: bool = False
    is_soak: bool = False

    def names(self, test: TestClass) -> bool:
        return any(fnmatchcase(test.name, pattern) for pattern in self.classes)

    def concerns(self, path: str) -> bool:
        """Returns true if a change of the file is a reason to run this suite. Packages are named by feature."""
        directories = Path(path).parts[:-1]
        return self.names(TestClass(path)) or any(word in directories for word in (*self.packages, *self.watches))


@dataclass(frozen=True)
class Catalog:
    budget_minutes: float
    verify_minutes: float
    guarantees: Suite
    suites: Sequence[Suite]
    slices: Sequence[Suite]

    @staticmethod
    def read() -> "Catalog":
        file = tomllib.loads((ROOT / ".ci/suites.toml").read_text(encoding="utf-8"))
        return Catalog(
            file["budget_minutes"],
            file["verify_minutes"],
            Suite("guarantees", **file["guarantees"]),
            [Suite(name, **fields) for name, fields in file["suites"].items()],
            [each for name, fields in file["soak"].items() for each in _slices(name, fields)],
        )

    def suites_of(self, test: TestClass) -> list[Suite]:
        """Returns the suites that name the class, or else those that name its package. It must be one."""
        suites = [self.guarantees, *self.suites]
        named = [suite for suite in suites if suite.names(test)]
        return named or [suite for suite in suites if test.subject in suite.packages]

    def tests_of(self, suite: Suite, tests: Iterable[TestClass]) -> list[TestClass]:
        return [test for test in tests if (suite.names(test) if suite.is_soak else suite in self.suites_of(test))]


def _slices(name: str, fields: dict[str, Any]) -> list[Suite]:
    parts = fields.pop("parts", 1)
    whole = Suite(f"soak-{name}", is_soak=True, **fields)
    if parts == 1:
        return [whole]
    share = f"-Drestante.test.soak.percent={-(-100 // parts)}"
    return [replace(whole, name=f"{whole.name}-{part + 1}", maven=[*whole.maven, share]) for part in range(parts)]


def find_tests() -> list[TestClass]:
    """Returns the classes that Failsafe runs by default. They need not be committed."""
    patterns = [f"*{SOURCES}*{name}.java" for name in ("IT", "ITCase", "/IT*")]
    paths = git("ls-files", "--cached", "--others", "--exclude-standard", "--", *patterns).splitlines()
    return [TestClass(path) for path in sorted(set(paths)) if (ROOT / path).exists()]


def git(*arguments: str) -> str:
    return subprocess.run(["git", *arguments], cwd=ROOT, check=True, stdout=subprocess.PIPE, text=True).stdout
