package io.restante.server;

import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;

/**
 * The main class of {@code bin/restante} in the server zip.
 *
 * <p>An {@link IllegalArgumentException} ends it with code 2: only a change of the options or the
 * environment helps, so systemd does not start it again. A redo log in doubt ends it with code 3,
 * and other failures with code 1.
 */
public final class Launcher {

  static final String DATA_DIRECTORY = "RESTANTE_DATA_DIR";

  private static final String HELP =
      """
      Usage: restante dev [--port PORT | --port-offset N] [--data-dir DIRECTORY] [--demo] [-DNAME=VALUE]...
             restante run [--environment FILE] [-DNAME=VALUE]...
             restante keys FILE create|list|add|primary|remove
             restante repair-redo-log DATA_DIRECTORY [LOG_DIRECTORY]
             restante version

      dev  Starts Restante with an embedded MariaDB, for development. Ctrl-C stops both.
        --port PORT           the HTTP port. Default: 8080, or a free port if 8080 is in use
        --port-offset N       moves all ports of WildFly by N: HTTP 8080, HTTPS 8443 and management 9990
        --data-dir DIRECTORY  keeps data, logs and run.json. Default: RESTANTE_DATA_DIR, or ./.restante
        --demo                lets a small shop send messages, which the console shows
        Except on Linux x86-64, it needs an installed MariaDB. RESTANTE_MARIADB chooses one on any
        platform: "system" for the mariadbd on PATH, or the path of a mariadbd.

      run  Runs a node on your MariaDB, in the foreground.
        --environment FILE    reads variables from the file. They take precedence over the environment
        Required: RESTANTE_DB_URL, RESTANTE_DB_PASSWORD, RESTANTE_NODE, RESTANTE_KEYS_FILE and
        RESTANTE_DATA_DIR. The file deploy/environment.example explains these and other variables.

      -DNAME=VALUE sets a setting for this start, such as -Drestante.start-restored=true.

      keys  Creates, shows or changes a key file. It needs no database, and prints no key.
        restante keys /etc/restante/keys.json create
        restante keys /etc/restante/keys.json add encryption

      repair-redo-log  Keeps MariaDB's crash recovery from applying old records again. Run it before each
        start of your MariaDB, as its user. The directories are its datadir and, if it is set,
        innodb_log_group_home_dir. See docs/operations/crash-recovery.md.

      Exit codes: 1 after a failure, 2 if an option or a variable must be corrected, 3 if a redo log is in doubt.""";

  private Launcher() {}

  /** Runs a command. The system property {@value Distribution#PROPERTY} names the unpacked zip. */
  public static void main(String... arguments) {
    try {
      execute(List.of(arguments));
    } catch (IllegalArgumentException e) {
      fail(Output.reason(e), 2);
    } catch (RedoLogRepair.InDoubtException e) {
      fail(Output.reason(e), 3);
    } catch (IllegalStateException e) {
      fail(Output.reason(e), 1);
    } catch (UncheckedIOException e) {
      fail(describe(e), 1);
    }
  }

  private static void execute(List<String> arguments) {
    if (arguments.isEmpty()) {
      throw new IllegalArgumentException("A command is missing.\n\n" + HELP);
    }
    List<String> rest = arguments.subList(1, arguments.size());
    List<String> properties = rest.stream().filter(each -> each.matches("(?s)-D[^=].*")).toList();
    List<String> options = rest.stream().filter(each -> !properties.contains(each)).toList();
    boolean help = options.contains("--help") || options.contains("-h");
    switch (help ? "help" : arguments.get(0)) {
      case "dev" ->
          dev(
              Options.parse(
                  options, Set.of("--port", "--port-offset", "--data-dir"), Set.of("--demo")),
              properties);
      case "run" -> run(Options.parse(options, Set.of("--environment"), Set.of()), properties);
      case "keys" -> System.exit(KeysCommand.run(ear(Distribution.current()), rest));
      case "repair-redo-log" -> repairRedoLog(rest);
      case "version", "--version", "-V" ->
          System.out.println("Restante " + Launcher.class.getPackage().getImplementationVersion());
      case "help", "--help", "-h" -> System.out.println(HELP);
      default ->
          throw new IllegalArgumentException(
              "There is no command '" + arguments.get(0) + "'. See: restante --help");
    }
  }

  private static void dev(Map<String, String> options, List<String> properties) {
    String port = options.get("--port");
    int httpPort = port == null ? 0 : ServerPorts.parse("--port", port);
    String offset = options.get("--port-offset");
    String named = options.getOrDefault("--data-dir", System.getenv(DATA_DIRECTORY));
    Path data = Path.of(named == null || named.isBlank() ? ".restante" : named);
    Distribution distribution = Distribution.current();
    RunRestante.run(
        new RunOptions(
            distribution,
            ear(distribution),
            data.toAbsolutePath().normalize(),
            httpPort,
            offset == null
                ? OptionalInt.empty()
                : OptionalInt.of(ServerPorts.parseOffset("--port-offset", offset)),
            options.containsKey("--demo"),
            properties));
  }

  private static void run(Map<String, String> options, List<String> properties) {
    NodeSettings settings = settings(options, properties);
    RunNode.run(Distribution.current(), settings);
  }

  private static void repairRedoLog(List<String> directories) {
    if (directories.isEmpty()
        || directories.size() > 2
        || directories.stream().anyMatch(name -> name.isBlank() || name.startsWith("-"))) {
      throw new IllegalArgumentException(
          "Name MariaDB's datadir, as in: restante repair-redo-log /var/lib/mysql");
    }
    Path data = Path.of(directories.getFirst()).toAbsolutePath();
    Path logs = Path.of(directories.getLast()).toAbsolutePath();
    Output.say(new RedoLogRepair(data, logs).run().message());
  }

  private static NodeSettings settings(Map<String, String> options, List<String> properties) {
    Map<String, String> variables = new HashMap<>(System.getenv());
    List<String> warnings = new ArrayList<>();
    if (options.containsKey("--environment")) {
      variables.putAll(EnvironmentFile.read(Path.of(options.get("--environment")), warnings::add));
    }
    if (NodeVariables.logsJson(variables)) {
      Output.useJson();
    }
    warnings.forEach(warning -> Output.say("Warning: " + warning));
    return new NodeSettings(variables, properties);
  }

  private static Path ear(Distribution distribution) {
    return distribution.wildFly().resolve(BaseDirectory.PACKED_EAR);
  }

  private static String describe(UncheckedIOException e) {
    if (e.getCause() instanceof AccessDeniedException denied) {
      return "The user %s may not use %s. Correct its owner, or choose another data directory"
          .formatted(System.getProperty("user.name"), denied.getFile());
    }
    if (e.getCause() instanceof FileAlreadyExistsException exists) {
      return exists.getFile() + " is not a directory. Choose another data directory";
    }
    return "Cannot use a file: " + Output.reason(e.getCause());
  }

  private static void fail(String message, int code) {
    Output.error(message);
    System.exit(code);
  }
}
