package io.restante.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the search, with scripts that print a version. InstalledMariaDbIT has real programs. */
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "Its programs are shell scripts")
class MariaDbProgramsTest {

  @TempDir Path directory;

  @ParameterizedTest
  @CsvSource({
    "Mac OS X, brew install mariadb@11.4",
    "Linux, apt-get install mariadb-server-core mariadb-client",
    "Windows 11, WSL 2"
  })
  void errorSaysWhatToInstall(String os, String advice) {
    assertThatThrownBy(() -> MariaDbPrograms.installed("", os, List.of()))
        .hasMessageContaining(advice);
  }

  @Test
  void unsuitableServersAreSkippedOrNamedWithTheReason() throws IOException {
    Path mysql = server("mysql/bin/mysqld", "echo $0 Ver 8.4.3 for Linux");
    Path old = server("old/bin/mariadbd", "echo $0 Ver 10.6.22-MariaDB-0ubuntu0.22.04.1");
    Path broken = server("broken/bin/mariadbd", "echo no libssl.so.3; exit 127");
    Path partial = server("partial/bin/mariadbd", "echo $0 Ver 11.8.3-MariaDB");
    Files.delete(partial.resolveSibling("my_print_defaults"));
    Path good = server("good/bin/mariadbd", "echo $0 Ver 12.0.2-MariaDB");

    assertThat(search("System", mysql, old, broken, partial, good).server()).isEqualTo(good);
    assertThatThrownBy(() -> search("", mysql, old, broken, partial))
        .hasMessageContainingAll(
            mysql + " is not MariaDB: Ver 8.4.3",
            old + " is MariaDB 10.6, which is too old",
            broken + " does not run: exit code 127. no libssl.so.3",
            partial + " is incomplete: my_print_defaults");
  }

  @Test
  void settingNamesTheProgramOrItsDirectoryOrALink() throws IOException {
    Path server = server("my 10.5.1-MariaDB/bin/mariadbd", "echo $0 Ver 11.4.5-3-MariaDB");
    Path link = Files.createSymbolicLink(directory.resolve("link"), server);
    Path home = server.getParent().getParent();

    for (Path named : List.of(server, server.getParent(), home, link)) {
      MariaDbPrograms programs = search(named.toString());
      assertThat(programs.home()).isEqualTo(home);
      assertThat(programs.series()).hasToString("11.4");
    }
  }

  @Test
  void wrongSettingDoesNotFallBackToAnotherServer() throws IOException {
    Path good = server("good/bin/mariadbd", "echo Ver 11.4.5-MariaDB");

    assertThatThrownBy(() -> search("sytem", good))
        .hasMessageContainingAll("sytem", "RESTANTE_MARIADB", "'system'");
  }

  private static MariaDbPrograms search(String setting, Path... onPath) {
    return MariaDbPrograms.installed(
        setting, "Linux", Stream.of(onPath).map(each -> each.getParent().toString()).toList());
  }

  private Path server(String name, String script) throws IOException {
    Path server = directory.toRealPath().resolve(name);
    Files.createDirectories(server.getParent());
    Files.writeString(server, "#!/bin/sh\n" + script + "\n");
    assertThat(server.toFile().setExecutable(true)).isTrue();
    Files.createFile(server.resolveSibling(MariaDbPrograms.INSTALLER));
    Files.createFile(server.resolveSibling("my_print_defaults"));
    return server;
  }
}
