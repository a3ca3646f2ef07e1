package io.restante.release;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the restore and the change of a key from their pages, on a node from the zip. */
@Tag("system")
class RunbooksIT {

  /**
   * The machine has no systemd. This takes the user, the environment and the command of the unit.
   */
  private static final String SYSTEMCTL =
      "#!/bin/bash\n"
          + DebianMachine.UNIT
          + """
      if [[ $1 =~ stop|restart ]] && kill "$(cat /run/restante.pid)" 2> /dev/null; then
        tail --pid="$(cat /run/restante.pid)" -s 0.2 -f /dev/null
      fi
      if [[ $1 =~ start|enable ]]; then
        set -a; . "$(unit EnvironmentFile)"; cd /
        setpriv --reuid "$(unit User)" --regid "$(unit User)" --init-groups $(unit ExecStart) \\
          > /var/log/restante.log 2>&1 &
        echo $! > /run/restante.pid
      fi
      """;

  @TempDir Path directory;
  private DebianMachine machine;

  @Test
  void unitIsHardened() throws Exception {
    String unit =
        Release.PROJECT.resolve("release/src/main/zip/deploy/restante.service").toString();
    List<String> command =
        List.of("systemd-analyze", "security", "--offline=true", "--threshold=39", unit);

    assertThat(Command.start(command, directory).awaitExit(0)).contains("Overall exposure level");
  }

  @Test
  void backupIsRestoredAndAKeyIsChanged() throws Exception {
    machine = DebianMachine.boot(directory);
    try {
      install();
      restore();
      changeKey();
    } finally {
      machine.halt();
    }
  }

  private void install() throws Exception {
    Page page = Page.read("install.md");
    Files.writeString(machine.file("/usr/local/bin/systemctl"), SYSTEMCTL);
    machine.withoutOptimizingCompiler();
    for (String step :
        List.of(
            "Installation",
            "1. Create the database",
            "2. Unpack the zip and create the server's user",
            "3. Set the environment")) {
      machine.run(page.script(step));
    }
    machine.run("chmod +x /usr/local/bin/systemctl; " + page.commands("5. Start").get(0));
    machine.run(page.script("6. Check"));
    machine.run(page.script("7. Clean up"));
    assertThat(
            machine.file("/opt/restante-server-" + Release.VERSION + "/docs/operations/backup.md"))
        .exists();
  }

  private void restore() throws Exception {
    Page page = Page.read("backup.md");
    machine.run("restantectl create queue orders; restantectl send orders 1");
    machine.run(page.script("Back up"));
    machine.run("restantectl send orders 2");
    List<String> steps = page.commands("Restore");

    machine.run(String.join("\n", steps.subList(0, steps.size() - 1)));
    assertThat(machine.start("restantectl status --require-running").awaitExit(1))
        .contains("PAUSED");
    machine.run(steps.get(steps.size() - 1));

    assertThat(machine.run("restantectl receive orders --max 9 --no-ack")).isEqualTo("1\n");
  }

  private void changeKey() throws Exception {
    List<String> steps = Page.read("security.md").commands("Changing the keys");
    assertThat(steps).hasSize(5);

    String keys = machine.run(String.join("\n", steps.subList(0, 4)));

    assertThat(keys).containsPattern(machine.run("echo $NEW").strip() + " +PRIMARY");
    assertThat(machine.run("restantectl send orders 3; restantectl receive orders --max 9"))
        .endsWith("1\n3\n");

    // The old key may not be retired for ten minutes. So the last step must be refused, and undone.
    machine.run(steps.get(0) + "\n" + steps.get(4).replaceFirst("restart$", ""));
    String run =
        "setpriv --reuid restante --regid restante --init-groups"
            + " /opt/restante/bin/restante run --environment /etc/restante/environment";
    assertThat(machine.start("systemctl stop restante; " + run).awaitExit(2))
        .contains("without the encryption keys [" + machine.run("echo $OLD").strip());
    machine.run("cp -p /etc/restante/keys.json.with-encryption-$OLD /etc/restante/keys.json");
    Command node = machine.start("exec " + run + " -Drestante.start-restored=true");
    node.awaitOutput("WFLYSRV0025");
    assertThat(machine.start("restantectl status --require-running").awaitExit(1))
        .contains("RESTORED");
    node.terminate();
  }
}
