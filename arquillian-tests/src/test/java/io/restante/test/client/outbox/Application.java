package io.restante.test.client.outbox;

import static io.restante.test.client.outbox.Outboxes.awaitTransfers;
import static io.restante.test.client.outbox.Outboxes.eventIds;
import static io.restante.test.client.outbox.Outboxes.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.restante.client.RestanteClient;
import io.restante.client.outbox.Outbox;
import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.FaultServer;
import io.restante.test.harness.OwnServer;
import io.restante.test.harness.Program;
import io.restante.test.queue.RestQueue;
import io.restante.test.topic.RestTopic;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;

/** The processes of one application, which share a database and a file for their output. */
final class Application implements AutoCloseable {
  private final OwnServer server = FaultServer.running();
  private final TestDomain domain = TestDomain.newDomain(server.admin(0));
  private final RestQueue queue = RestQueue.named(domain, SendingProcess.TARGET);
  private final RestTopic topic = RestTopic.named(domain, SendingProcess.TARGET);
  private final List<Program> processes = new ArrayList<>();
  private final ApplicationDatabase database;
  private final Path output;
  private final Path errors;

  Application(ApplicationDatabase database, Path directory) throws SQLException {
    this.database = database;
    this.output = directory.resolve("output");
    this.errors = directory.resolve("errors");
    database.execute("CREATE TABLE orders (id VARCHAR(40) PRIMARY KEY)");
    queue.put(Map.of()).expect(201);
    topic.put(Map.of()).expect(201);
  }

  void startProcess() throws IOException {
    String name = String.valueOf(processes.size());
    Program process =
        Program.java(SendingProcess.class, "-Xmx128m")
            .arguments(name, server.baseUri(0).toString(), domain.domain())
            .variables(Map.of("TOKEN", server.adminToken(), "DATABASE", database.location()))
            .appendOutput(output)
            .errors(errors)
            .start();
    processes.add(process);
    process.awaitThat(() -> printed("started").contains(name));
  }

  /** Waits for further lines of this kind, and returns the value of the last one. */
  String awaitMore(String kind, int count) throws IOException {
    int wanted = printed(kind).size() + count;
    List<String> values = eventually().until(() -> printed(kind), all -> all.size() >= wanted);
    return values.get(values.size() - 1);
  }

  /** Kills the process that is sending, after a random number of its requests. */
  void killSender() throws IOException {
    String sender = awaitMore("transferred", ThreadLocalRandom.current().nextInt(1, 40));
    processes.get(Integer.parseInt(sender)).close();
  }

  int confirmed() throws IOException {
    return printed("event").size() + printed("message").size();
  }

  /**
   * Kills all processes, sends their remaining items, and compares the server with their output.
   */
  void assertEachCommitArrivedOnceInOrder() throws Exception {
    close();
    try (RestanteClient client =
        RestanteClient.builder()
            .endpoint(server.baseUri(0).toString())
            .token(server::adminToken)
            .build()) {
      List<String> killed = database.column("SELECT holder FROM restante_sender");
      Outbox outbox = database.outbox(client).leaseDuration(SendingProcess.LEASE).start();
      eventually()
          .until(() -> !database.column("SELECT holder FROM restante_sender").equals(killed));
      awaitTransfers(outbox);
    }
    List<String> events = eventIds(topic);
    assertThat(Set.copyOf(events)).isEqualTo(Set.copyOf(database.column("SELECT id FROM orders")));
    assertOnceInOrder(events, printed("event"));
    assertOnceInOrder(queue.drain(), printed("message"));
  }

  @Override
  public void close() {
    processes.forEach(Program::close);
  }

  private void assertOnceInOrder(List<String> stored, List<String> confirmed) {
    assertThat(stored).isNotEmpty().doesNotHaveDuplicates().containsAll(confirmed);
    for (int process = 0; process < processes.size(); process++) {
      String prefix = process + "-";
      assertThat(withoutPrefix(stored, prefix).map(Integer::valueOf)).isSorted();
    }
  }

  private List<String> printed(String kind) throws IOException {
    String text = Files.readString(output);
    List<String> completeLines = text.substring(0, text.lastIndexOf('\n') + 1).lines().toList();
    return withoutPrefix(completeLines, kind + ' ').toList();
  }

  private static Stream<String> withoutPrefix(List<String> texts, String prefix) {
    return texts.stream()
        .filter(text -> text.startsWith(prefix))
        .map(text -> text.substring(prefix.length()));
  }
}
