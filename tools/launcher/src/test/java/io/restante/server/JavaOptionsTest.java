package io.restante.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class JavaOptionsTest {
  @Test
  void compilerThreadsAreNeverFewerThanTheJvmWouldHave() {
    assertThat(JavaOptions.longLived(2)).contains("-XX:CICompilerCount=6");
    assertThat(JavaOptions.longLived(16)).noneMatch(option -> option.contains("CICompilerCount"));
  }

  @Test
  void guideForAnOwnWildFlyHasTheOptionsOfTheCompiler() throws IOException {
    assertThat(Files.readString(Path.of("../../docs/operations/own-wildfly.md")))
        .contains(
            JavaOptions.longLived(2).stream()
                .filter(option -> !option.contains("Metaspace"))
                .toList());
  }
}
