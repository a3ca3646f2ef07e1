package io.restante.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * In a managed domain, each condition about a standalone server is false, so a script would succeed
 * without a change. ManagedDomainIT shows that the guard prevents this.
 */
class DomainGuardTest {
  private static final Path SCRIPTS = Path.of("../../jms-config/src/main/cli");

  @Test
  void eachScriptOfTheConfigurationBeginsWithTheSameGuard() throws IOException {
    String guard = beginningOf(SCRIPTS.resolve("93-default-jms-undo.cli"));
    assertThat(guard).contains("if (result == DOMAIN)").endsWith("# END not in a domain\n");

    try (Stream<Path> files = Files.list(SCRIPTS)) {
      List<Path> scripts = files.filter(DomainGuardTest::changesTheConfiguration).toList();
      assertThat(scripts)
          .hasSizeGreaterThan(30)
          .allSatisfy(script -> assertThat(beginningOf(script)).as("%s", script).isEqualTo(guard));
    }
  }

  private static boolean changesTheConfiguration(Path file) {
    return file.getFileName().toString().matches("(?!0[567]-).*[.]cli");
  }

  /** Returns the first paragraph after the opening comment. */
  private static String beginningOf(Path script) throws IOException {
    return Files.readString(script).replaceFirst("\\A(#.*\n)+\n", "").split("(?<=\n)\n", 2)[0];
  }
}
