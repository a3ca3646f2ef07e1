package io.restante.release;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the commands of docs/operations/try.md as an ordinary user, in a Debian with only a JRE. */
@Tag("system")
class TryPageIT {

  private static final String HOME = "/home/ann/my downloads/" + Release.SERVER;
  private static final String READY = "Restante is ready.";

  @TempDir Path directory;

  private DebianMachine machine;

  @BeforeEach
  void boot() throws Exception {
    machine = DebianMachine.boot(directory);
    machine.run("useradd --create-home ann");
  }

  @AfterEach
  void halt() throws Exception {
    machine.halt();
  }

  @Test
  void messageIsSentAndReceivedAndDataOutlastARestart() throws Exception {
    Page page = Page.read("try.md");
    long begun = System.nanoTime();
    unpackWithoutModes();
    Command server = asAnn(HOME, "exec " + page.script("Start"));
    server.awaitOutput(READY);
    String received = asAnn(HOME, page.script("Send and receive")).awaitExit(0);
    System.out.println("From the zip to a message: " + Duration.ofNanos(System.nanoTime() - begun));

    assertThat(received).contains("lamp");
    assertThat(server.output())
        .contains("http://localhost:8080/restante/operator/", token(), "restantectl receive hello");
    assertThat(machine.run("cat '" + HOME + "/.restante/wildfly/log/server.log'"))
        .doesNotContain(" WARN ", " ERROR ", token());
    assertThat(asAnn(HOME, "bin/restante dev").awaitExit(1))
        .startsWith("restante: Restante is already running on " + HOME + "/.restante")
        .hasLineCount(1);
    asAnn(HOME, "bin/restantectl create queue kept; bin/restantectl send kept '\"chair\"'")
        .awaitExit(0);
    assertThat(server.terminate()).endsWith("Stopped\n");
    assertThat(machine.servers()).isEmpty();
    assertThat(machine.file(HOME + "/.restante/run.json")).doesNotExist();

    // Now through links, from another directory, and with programs that the user cannot change.
    machine.run(
        "mv '%1$s/.restante' /home/ann/data; chown -R root: '%1$s'; ln -s '%1$s'/bin/* /usr/local/bin"
            .formatted(HOME));
    server = asAnn("/home/ann", "exec restante dev --port=8181 --data-dir data");
    server.awaitOutput(READY);
    assertThat(server.output()).contains("http://localhost:8181/restante/v1");
    assertThat(asAnn("/", "RESTANTE_DATA_DIR=/home/ann/data restantectl receive kept").awaitExit(0))
        .contains("chair");
    assertBadInputIsExplained();
  }

  private void assertBadInputIsExplained() throws Exception {
    assertThat(asAnn("/", "restante version").awaitExit(0))
        .isEqualTo("Restante " + Release.VERSION + "\n");
    assertThat(asAnn("/", "restante dev --help").awaitExit(0)).startsWith("Usage: restante dev");
    assertThat(asAnn("/", "restante dev --port 80a").awaitExit(2))
        .isEqualTo("restante: --port is '80a', but must be 1 to 65535\n");
    assertThat(asAnn("/", "restante dev").awaitExit(1))
        .startsWith("restante: The user ann may not use /.restante.");
    assertThat(asAnn("/tmp", "restante dev --port 8181").awaitExit(1))
        .contains("Port 8181 is in use");
    machine.run("rm /usr/bin/java");
    assertThat(asAnn("/", "restante dev").awaitExit(1))
        .startsWith("restante: Found no Java. Install Java 25 or newer");
  }

  private Command asAnn(String workingDirectory, String script) throws Exception {
    return machine.start(
        "cd '%s'; exec setpriv --reuid ann --regid ann --init-groups sh -ec '%s'"
            .formatted(workingDirectory, script.replace("'", "'\\''")));
  }

  private String token() throws Exception {
    return machine.run("cat '" + HOME + "/.restante/admin-token'");
  }

  /** Unpacks the zip as {@code jar xf} does. The machine has no tool for this. */
  private void unpackWithoutModes() throws Exception {
    Path target = machine.file(HOME).getParent();
    try (ZipFile zip = new ZipFile(Release.ZIP.toFile())) {
      for (ZipEntry entry : Collections.list(zip.entries())) {
        Path file = target.resolve(entry.getName());
        if (!entry.isDirectory()) {
          Files.createDirectories(file.getParent());
          try (InputStream content = zip.getInputStream(entry)) {
            Files.copy(content, file);
          }
        }
      }
    }
    machine.run("chown -R ann: /home/ann");
  }
}
