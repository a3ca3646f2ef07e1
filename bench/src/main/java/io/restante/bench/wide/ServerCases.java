package io.restante.bench.wide;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.restante.bench.WebArchive;
import io.restante.bench.wide.application.IdleListener;
import io.restante.server.WildFlyServer;
import java.net.URI;
import java.net.URLEncoder;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;

/** The cases of session beans and of JMS on the server, which {@code CaseServlet} runs. */
final class ServerCases {
  private static final String PACKAGE = "io.restante.bench.wide.application.";

  /** Only the server can load these classes. */
  private static final List<String> CLASSES = List.of("CaseInput", "CaseServlet", "IdleListener");

  private static final String MODULES =
      """
      <jboss-deployment-structure xmlns="urn:jboss:deployment-structure:1.3">
        <deployment>
          <dependencies>
            <module name="deployment.restante.ear"/>
            <module name="deployment.restante.ear.restante-ejb.jar"/>
          </dependencies>
        </deployment>
      </jboss-deployment-structure>
      """;

  private static final String MDB_QUEUE = "/domains/main/queues/" + IdleListener.QUEUE;

  private ServerCases() {}

  static URI deployOn(WildFlyServer server) {
    URI root =
        new WebArchive(
                "wide",
                CLASSES.stream().map(PACKAGE::concat).toList(),
                Map.of("WEB-INF/jboss-deployment-structure.xml", MODULES))
            .deployOn(server);
    server.awaitReady(root.resolve("ready"));
    return root;
  }

  /** Returns the steps of an operation of the servlet. */
  static Consumer<CaseTrial> onServer(Consumer<CaseTrial> input, String operation) {
    return input.andThen(
        trial -> {
          MeasuredBuild build = trial.build();
          String path =
              "%s%s?domain=%s&size=%d&seed=%d&principal=%s&user=%s"
                  .formatted(
                      build.application().getPath(),
                      operation,
                      trial.domain(),
                      trial.size(),
                      CaseTrial.SEED,
                      build.administrator("principalId"),
                      URLEncoder.encode(build.administrator("name"), UTF_8));
          trial.time(() -> trial.visit(path));
        });
  }

  /** The queue of an MDB is fixed, so all trials share it. It is paused while it is filled. */
  static void listen(CaseTrial trial) {
    Objects.requireNonNull(trial.build().application());
    trial.put(MDB_QUEUE, Map.of("maxStoredMessages", 100_000_000));
    trial.post(MDB_QUEUE + "/pause", Map.of());
    trial.postAll(
        "/domains/main/messages",
        i ->
            Map.of(
                "queue",
                IdleListener.QUEUE,
                "messageId",
                trial.domain() + "-" + i,
                "payload",
                trial.text()));
    trial.time(
        () -> {
          trial.post(MDB_QUEUE + "/resume", Map.of());
          trial.await(MDB_QUEUE, "storedMessages", 0);
        });
  }
}
