package io.restante.bench.step;

import io.restante.server.WildFlyServer;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.postgresql.Driver;

/** The archive of the application. */
final class StepArchive {
  private static final String PACKAGE = "io/restante/bench/step/application/";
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
    Path deployments = server.dataDirectory().resolveSibling("deployments");
    try {
      if (databases.hasPostgres()) {
        Files.copy(
            Path.of(
                URI.create(
                    Driver.class.getProtectionDomain().getCodeSource().getLocation().toString())),
            deployments.resolve("postgresql.jar"));
      }
      Path draft = Files.createTempFile(deployments.getParent(), "step", ".part");
      try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(draft))) {
        for (String name : CLASSES) {
          add(zip, PACKAGE + name + ".class");
        }
        zip.putNextEntry(new ZipEntry("WEB-INF/classes/META-INF/persistence.xml"));
        zip.write(databases.persistence().getBytes(StandardCharsets.UTF_8));
        zip.putNextEntry(new ZipEntry("WEB-INF/step-ds.xml"));
        zip.write(databases.datasources(needsXa).getBytes(StandardCharsets.UTF_8));
        zip.putNextEntry(new ZipEntry("WEB-INF/beans.xml"));
      }
      Files.move(draft, deployments.resolve("step.war"));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    URI root = URI.create("http://localhost:" + server.httpPort() + "/step/");
    server.awaitReady(root.resolve("rows?unit=restante&after=0"));
    return root;
  }

  private static void add(ZipOutputStream zip, String name) throws IOException {
    zip.putNextEntry(new ZipEntry("WEB-INF/classes/" + name));
    try (InputStream content = StepArchive.class.getResourceAsStream("/" + name)) {
      content.transferTo(zip);
    }
  }
}
