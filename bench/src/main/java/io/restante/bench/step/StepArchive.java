package io.restante.bench.step;

import io.restante.bench.WebArchive;
import io.restante.server.WildFlyServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.postgresql.Driver;

/** The archive of the application. */
final class StepArchive {
  private static final String PACKAGE = "io.restante.bench.step.application.";
  private static final List<String> CLASSES =
      List.of(
          "BetweenTopics",
          "BetweenTopicsNext",
          "OneSlot",
          "OneSlotNext",
          "Round",
          "RoundServlet",
          "SixteenSlots",
          "SixteenSlotsNext",
          "Step",
          "StepRow",
          "Units");

  private StepArchive() {}

  /**
   * Gives the archive to a running server, and returns the application's address when it serves.
   */
  static URI deployOn(WildFlyServer server, StepDatabases databases, boolean needsXa) {
    if (databases.hasPostgres()) {
      deployDriver(server);
    }
    URI root =
        new WebArchive(
                "step",
                CLASSES.stream().map(PACKAGE::concat).toList(),
                Map.of(
                    "WEB-INF/classes/META-INF/persistence.xml", databases.persistence(),
                    "WEB-INF/step-ds.xml", databases.datasources(needsXa),
                    "WEB-INF/beans.xml", ""))
            .deployOn(server);
    server.awaitReady(root.resolve("rows?unit=restante&after=0"));
    return root;
  }

  private static void deployDriver(WildFlyServer server) {
    String jar = Driver.class.getProtectionDomain().getCodeSource().getLocation().toString();
    try {
      Files.copy(
          Path.of(URI.create(jar)), WebArchive.deployments(server).resolve("postgresql.jar"));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
