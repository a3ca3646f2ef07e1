package io.restante.release;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * An empty Debian with a JRE, from the folder that {@code .ci/debian-root} makes. An overlay takes
 * its changes, or a copy if the file system allows no overlay. It has its own processes, and a
 * network with only the loopback interface. So the usual ports are free, and nothing outlasts the
 * test.
 */
final class DebianMachine {

  /** Defines a shell function that prints a setting of the installed systemd unit. */
  static final String UNIT =
      "unit() { sed -n \"s/^$1=//p\" /etc/systemd/system/restante.service; }\n";

  static final Path FOLDER = Release.PROJECT.resolve(".ci/target/debian");

  /** The first process. It collects orphans, and ends with its input, also if this JVM dies. */
  private static final String BOOT =
      """
      mkdir changes work root
      mount -t overlay overlay -o "lowerdir=$1,upperdir=$PWD/changes,workdir=$PWD/work" root ||
        { cp -a "$1/." root && mount --bind root root; }
      mount -t proc proc root/proc
      ip link set lo up
      echo debian > /proc/sys/kernel/hostname
      echo '127.0.0.1 localhost debian restante.example' > root/etc/hosts
      cp "$2" root/root/
      exec chroot root bash -c 'echo booted; cat; exit'
      """;

  /** Lets all scripts share their variables, as the commands in one terminal do. */
  private static final String SESSION =
      """
      [ ! -f /root/.session ] || . /root/.session
      cd /root
      set -ae
      %s
      export -p > /root/.session
      """;

  private final Path directory;
  private final Command init;

  private DebianMachine(Path directory, Command init) {
    this.directory = directory;
    this.init = init;
  }

  /** Starts a machine that has the server zip in {@code /root}. */
  static DebianMachine boot(Path directory) throws IOException {
    assertThat(FOLDER.resolve(".packages")).as("Run .ci/debian-root first").exists();
    List<String> command =
        List.of(
            "unshare",
            "--mount",
            "--net",
            "--uts",
            "--pid",
            "--kill-child",
            "sh",
            "-ec",
            BOOT,
            "boot",
            FOLDER.toString(),
            Release.ZIP.toString());
    Command init = Command.start(command, directory);
    init.awaitOutput("booted");
    return new DebianMachine(directory, init);
  }

  /** Lets later JVMs start faster. The tests are too short for the optimizing compiler. */
  void withoutOptimizingCompiler() throws IOException, InterruptedException {
    run("JAVA_OPTS=-XX:TieredStopAtLevel=1");
    run("RESTANTE_JAVA_OPTS='-XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=240m'");
  }

  /** Runs a script as root, which must succeed. Returns its output. */
  String run(String script) throws IOException, InterruptedException {
    return start(script).awaitExit(0);
  }

  /** Starts a script as root, with none of the variables of this JVM. */
  Command start(String script) throws IOException {

    return Command.start(
        List.of(
            "nsenter",
            "--target=" + firstProcess(),
            "--mount",
            "--net",
            "--uts",
            "--pid",
            "--root",
            "--wd",
            "env",
            "-i",
            "PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin",
            "HOME=/root",
            "DEBIAN_FRONTEND=noninteractive",
            "VERSION=" + Release.VERSION,
            "bash",
            "-c",
            SESSION.formatted(script)),
        directory);
  }

  /**
   * Starts a script that has the network and the processes of the machine, but this JVM's files.
   */
  Command startBeside(String script) throws IOException {

    return Command.start(
        List.of(
            "nsenter",
            "--target=" + firstProcess(),
            "--net",
            "--uts",
            "--pid",
            "unshare",
            "--mount-proc",
            "bash",
            "-ec",
            "cd \"$0\"; " + script,
            directory.toString()),
        directory);
  }

  /** Returns the path with which this JVM reaches a file of the machine. */
  Path file(String path) {

    return Path.of("/proc/" + firstProcess() + "/root" + path);
  }

  private long firstProcess() {
    return init.process().children().findFirst().orElseThrow().pid();
  }

  /** Returns the names of the servers that are running. */
  List<String> servers() throws IOException, InterruptedException {
    String names = run("cat /proc/[0-9]*/comm 2> /dev/null || true");
    return names.lines().filter(List.of("java", "mariadbd")::contains).toList();
  }

  /** Ends all processes of the machine. */
  void halt() throws IOException, InterruptedException {
    init.process().getOutputStream().close();
    assertThat(init.process().waitFor(1, TimeUnit.MINUTES)).as("halted").isTrue();
    Files.delete(init.log());
  }
}
