package io.restante.installation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BeatFileTest {
  private static final CommittedBeat BEAT = new CommittedBeat("4c6f1f0e", 1_798_000_000_000L, true);

  @TempDir private Path directory;

  @Test
  void nextStartReadsTheLastBeatAlsoAfterAnInterruptedWrite() throws IOException {
    Path path = directory.resolve("beat");
    new BeatFile(path).write(new CommittedBeat("4c6f1f0e", 7, false));
    Files.writeString(directory.resolve("beat.new"), "x".repeat(500));

    new BeatFile(path).write(BEAT);

    assertThat(new BeatFile(path).read()).isEqualTo(BEAT);
  }

  @Test
  void fileThatIsCutOrHasAWrongByteHasNoBeat() throws IOException {
    Path path = directory.resolve("beat");
    BeatFile file = new BeatFile(path);
    file.write(BEAT);
    byte[] whole = Files.readAllBytes(path);

    for (int i = 0; i < whole.length; i++) {
      Files.write(path, Arrays.copyOf(whole, i));
      assertThat(file.read()).as("cut at %d", i).isEqualTo(CommittedBeat.NONE);
      byte[] changed = whole.clone();
      changed[i] ^= 1;
      Files.write(path, changed);
      assertThat(file.read()).as("changed at %d", i).isEqualTo(CommittedBeat.NONE);
    }
  }

  @Test
  void fileThatCannotBeWrittenHasNoBeat() {
    BeatFile file = new BeatFile(directory.resolve("missing").resolve("beat"));

    file.write(BEAT);

    assertThat(file.read()).isEqualTo(CommittedBeat.NONE);
  }
}
