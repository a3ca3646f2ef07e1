package io.restante.release;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Installs the zip of the last release, upgrades it and goes back, with the commands of
 * docs/operations/install.md. An MDB stays deployed all the time.
 */
@Tag("system")
class WayBackIT {
  @TempDir Path directory;
  private DebianMachine machine;
  private Page page;

  @Test
  void messagesAndApplicationOutlastAnUpgradeAndTheWayBack() throws Exception {
    String commit = "ce44af13";
    Path zip = Release.PROJECT.resolve(".ci/target/released/" + commit + ".zip");
    assumeTrue(Files.exists(zip), "Run .ci/released-zip " + commit + " first.");
    String earlier = "0.8.0";
    page = Page.read("install.md");
    machine = DebianMachine.boot(directory);
    try {
      install(zip, earlier, Release.PROJECT.resolve("compatibility/interfaces/application.war"));
      serve(earlier, "restantectl create queue orders; restantectl send orders '\"lamp\"'");

      machine.run("VERSION=" + Release.VERSION + "\n" + page.script("Upgrade"));
      machine.run("RESTANTE_LOCAL_JMS=true");
      serve(Release.VERSION, "restantectl send orders '\"desk\"'");

      machine.run("VERSION=" + earlier + "\n" + page.script("Go back"));
      assertThat(serve(earlier, "restantectl receive orders; restantectl receive orders"))
          .contains("lamp", "desk");
    } finally {
      machine.halt();
    }
  }

  private void install(Path zip, String version, Path application) throws Exception {
    Files.copy(zip, machine.file("/root/restante-server-" + version + ".zip"));
    machine.withoutOptimizingCompiler();
    machine.run("VERSION=" + version);
    machine.run(page.script("Installation"));
    machine.run(page.script("1. Create the database"));
    machine.run(page.script("2. Unpack the zip and create the server's user"));
    machine.run(page.commands("3. Set the environment").get(0));
    String deployments = "/var/lib/restante/wildfly/deployments";
    machine.run("runuser -u restante -- mkdir -p " + deployments);
    Files.copy(application, machine.file(deployments + "/application.war"));
  }

  /** Starts the node, checks it and its application, runs a script, and stops the node. */
  private String serve(String version, String script) throws Exception {
    Command node = machine.start("exec " + page.commands("5. Start").get(1));
    node.awaitOutput("WFLYSRV0051");
    assertThat(machine.run(page.script("6. Check"))).contains(version);
    assertThat(machine.run("curl -sS http://localhost:8080/application/beanReplies"))
        .isEqualTo("[reply to delivery 1]");
    String output = machine.run(script);
    assertThat(node.output()).doesNotContain(" ERROR ");
    node.terminate();
    return output;
  }
}
