package io.restante.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PortsTest {

  @Test
  void portOfAFileStaysUnlessItIsInUse(@TempDir Path directory) throws IOException {
    int port = IntStream.range(9_100, 9_900).filter(Ports::isFree).findFirst().orElseThrow();
    Path file = Files.writeString(directory.resolve("port"), port + "\n");

    assertThat(Ports.kept(file)).isEqualTo(port);
    int other = Ports.kept(file);

    assertThat(other).isNotEqualTo(port);
    assertThat(file).hasContent(Integer.toString(other));
  }
}
