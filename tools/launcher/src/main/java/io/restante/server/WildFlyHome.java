package io.restante.server;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.wildfly.core.launcher.CliCommandBuilder;

/**
 * An unpacked WildFly, which any number of {@link WildFlyServer}s share. The {@link ServerModules}
 * and the problem document are added to it once. The CLI scripts are also applied once, and each
 * server gets a copy of the resulting configuration.
 */
public final class WildFlyHome {

  static final String CONFIG = "standalone-full.xml";

  /**
   * JVM options for a process that ends soon. They leave out the optimizing compiler, which would
   * take half of the processor time of a start. They also leave out a concurrent collector, which
   * runs whenever more classes are loaded and would take a twentieth. Without the optimizing
   * compiler, the JVM would have only 48 MB for compiled code, which is too little for WildFly.
   */
  static final List<String> SHORT_LIVED =
      List.of(
          "-XX:TieredStopAtLevel=1",
          "-XX:ReservedCodeCacheSize=240m",
          "-XX:+UseSerialGC",
          "-XX:MetaspaceSize=256m");

  /**
   * JVM options that save a fifth of the start (ADR 47). The JVM does not verify bytecode, which is
   * acceptable only for development and tests. A JVM without these options ignores them.
   */
  static final List<String> QUICK_START =
      List.of(
          "-XX:+IgnoreUnrecognizedVMOptions",
          "-XX:+UnlockDiagnosticVMOptions",
          "-XX:-BytecodeVerificationRemote",
          "-XX:+UseTransparentHugePages");

  /**
   * JVM options that allow what WildFly and our libraries do. Without them, the JVM prints warnings
   * on which an operator cannot act, and which are no JSON in a log that must be.
   */
  static final List<String> LIBRARY_ACCESS =
      List.of("--enable-native-access=ALL-UNNAMED", "--sun-misc-unsafe-memory-access=allow");

  private static final Duration CLI_LIMIT = Duration.ofMinutes(6);

  private final Path home;
  private final Path work;
  private final boolean packed;

  private WildFlyHome(Distribution distribution) {
    this.home = distribution.wildFly();
    this.work = distribution.directory().resolve("configured");
    this.packed = distribution.isPacked();
  }

  /** Returns the WildFly of the distribution, with its {@link ServerModules}. */
  public static WildFlyHome of(Distribution distribution) {
    WildFlyHome wildFly = new WildFlyHome(distribution);
    if (wildFly.packed) {
      return wildFly;
    }
    DirectoryMutex.in(
        wildFly.work,
        () -> {
          new ServerModules(wildFly.home, wildFly.work, distribution.undertow())
              .install(commands -> wildFly.runCli(wildFly.work, List.of(commands)));
          CliScripts.copyProblem(wildFly.home.resolve("welcome-content"));
        });
    return wildFly;
  }

  Path path() {
    return home;
  }

  boolean isPacked() {
    return packed;
  }

  /** Returns a hash that changes when the scripts or WildFly's own configuration change. */
  String stamp(List<String> scripts) {
    try {
      MessageDigest digest = MessageDigest.getInstance("SHA-256");
      digest.update(Files.readAllBytes(home.resolve("standalone/configuration").resolve(CONFIG)));
      for (String script : scripts) {
        digest.update(CliScripts.text(script).getBytes(StandardCharsets.UTF_8));
      }
      return HexFormat.of().formatHex(digest.digest(), 0, 8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Returns a {@code configuration} directory to which all required scripts have been applied. */
  Path configuration() {
    return configuration(CliScripts.CONFIGURATION);
  }

  /**
   * Returns a {@code configuration} directory to which the scripts have been applied. Servers share
   * it, so copy it before you change it.
   */
  Path configuration(List<String> scripts) {
    Path configuration = work.resolve("configuration-" + stamp(scripts));
    DirectoryMutex.in(work, () -> configure(configuration, scripts));
    return configuration;
  }

  private void configure(Path configuration, List<String> scripts) {
    if (Files.isDirectory(configuration)) {
      return;
    }
    Path draft = work.resolve("draft");
    Directories.delete(draft);
    Directories.copy(home.resolve("standalone"), draft);
    runCli(
        draft,
        List.of(
            "embed-server --server-config=" + CONFIG,
            CliScripts.text(scripts),
            "stop-embedded-server"));
    Directories.delete(draft.resolve("configuration/standalone_xml_history"));
    try {
      Files.move(draft.resolve("configuration"), configuration);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    Directories.delete(draft);
  }

  /**
   * Runs commands in WildFly's CLI, whose embedded server uses the base directory. Each call has
   * its own script file, because other processes may run commands at the same time.
   */
  void runCli(Path base, List<String> commands) {
    runCli(base, commands, work, Map.of());
  }

  /** Runs commands with more variables. The directory gets the script file and {@code cli.log}. */
  void runCli(Path base, List<String> commands, Path directory, Map<String, String> variables) {
    Path script;
    try {
      script = Files.createTempFile(directory, "run", ".cli");
      Files.writeString(script, String.join("\n", commands) + "\n");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    List<String> command =
        CliCommandBuilder.of(home)
            .addJavaOptions(SHORT_LIVED)
            .addJavaOptions(LIBRARY_ACCESS)
            .addJavaOption("-Djboss.server.base.dir=" + base)
            .setScriptFile(script)
            .build();
    Map<String, String> environment = new HashMap<>(variables);
    environment.put("JBOSS_HOME", home.toString());
    try {
      ServerProcess.start(
              "WildFly's CLI", directory.resolve("cli.log"), command, directory, environment)
          .awaitSuccess(CLI_LIMIT);
    } finally {
      Directories.delete(script);
    }
  }
}
