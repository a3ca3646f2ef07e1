package io.restante.test.client.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.client.session.key.RotationPhase;
import io.restante.test.harness.Soak;
import io.restante.test.harness.TestServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Kills a {@link ChatProcess} at random steps, and then opens its store in this process. */
@Tag("slow")
class KilledChatIT {
  private static final int KILLS = Soak.repeats(2, 20);

  @TempDir static Path directory;
  @AutoClose private final Devices devices = new Devices();
  private final Device victim = devices.create();
  private final Device peer = devices.create();
  private final List<String> steps = new CopyOnWriteArrayList<>();

  @Test
  void killedClientLosesNothingAndUsesNoKeyTwice() throws Exception {
    List<Integer> arrived = new CopyOnWriteArrayList<>();
    peer.builder.handler(
        message -> {
          arrived.add(Integer.valueOf(Device.text(message)));
          message.commit();
        });
    peer.start();
    List<String> toVictim = new ArrayList<>();
    for (int run = 0; run < KILLS; run++) {
      for (int i = 0; i < ChatProcess.MESSAGES; i++) {
        toVictim.add(peer.send(victim, "m").toString());
      }
      runAndKill(run);
    }

    victim
        .builder
        .store(directory.resolve("chat.db"), ChatProcess.keysIn(directory))
        .handler(
            message -> {
              steps.add("handling " + message.id());
              message.commit();
            });
    victim.start().awaitAllAcknowledged();
    peer.awaitAllAcknowledged();

    assertThat(arrived)
        .isSorted()
        .doesNotHaveDuplicates()
        .containsAll(valuesOf("sent ").map(Integer::valueOf).toList());
    assertThat(valuesOf("handling ").distinct()).containsExactlyElementsOf(toVictim);
    assertThat(valuesOf("finalized "))
        .allMatch(id -> steps.lastIndexOf("handling " + id) < steps.indexOf("finalized " + id));
    assertThat(valuesOf("rejected ")).isEmpty();
    assertThat(victim.events).doesNotContain("rejected");
    assertThat(peer.events).doesNotContain("rejected");
    Device.await().until(() -> victim.chat.resumeRotation(256) == RotationPhase.STABLE);
  }

  private void runAndKill(int run) throws IOException, InterruptedException {
    Path output = directory.resolve(run + ".out");
    Path errors = directory.resolve(run + ".err");
    ProcessBuilder command =
        new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-XX:TieredStopAtLevel=1",
            "-Xmx128m",
            ChatProcess.class.getName(),
            TestServer.baseUri().toString(),
            peer.mailbox.domain(),
            peer.id(),
            Integer.toString(run * ChatProcess.MESSAGES));
    command.environment().put("CLASSPATH", System.getProperty("java.class.path"));
    command.environment().put("RESTANTE_TOKEN", victim.principal.token());
    // A whole run prints at least four lines for each message.
    int lines = ThreadLocalRandom.current().nextInt(2, 3 * ChatProcess.MESSAGES);
    Process process =
        command
            .directory(directory.toFile())
            .redirectOutput(output.toFile())
            .redirectError(errors.toFile())
            .start();
    try {
      Device.await()
          .until(
              () ->
                  !process.isAlive()
                      || (Files.readString(output).contains("sent ")
                          && Files.readAllLines(output).size() >= lines));
      assertThat(process.isAlive()).as("%s", Files.readString(errors)).isTrue();
    } finally {
      process.destroyForcibly().waitFor();
    }
    String printed = Files.readString(output);
    steps.addAll(printed.substring(0, printed.lastIndexOf('\n') + 1).lines().toList());
  }

  private Stream<String> valuesOf(String prefix) {
    return steps.stream()
        .filter(step -> step.startsWith(prefix))
        .map(step -> step.substring(prefix.length()));
  }
}
