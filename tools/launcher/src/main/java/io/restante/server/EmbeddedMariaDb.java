package io.restante.server;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Collectors;

/**
 * A MariaDB server with the programs of a {@link MariaDbChoice} and its own data directory. It
 * reads no option file, and accepts connections on 127.0.0.1 only.
 *
 * <p>It has a database {@code restante} and a user with the same name. The user's password is
 * random, and is in a file that only its owner can read. Every commit is flushed to disk, so {@link
 * #kill()} loses no committed data. {@link #start()} {@linkplain RedoLogRepair repairs the redo
 * log}, recovers the data, and uses the same port again. Not thread-safe.
 */
public final class EmbeddedMariaDb implements AutoCloseable {

  /**
   * The size of the redo log for tests. If it differs from that of the last start, InnoDB resizes
   * the log.
   */
  static final String SMALL_REDO_LOG = "8M";

  private static final String NAME = "restante";
  private static final Duration START_LIMIT = Duration.ofMinutes(5);
  private static final Duration STOP_GRACE = Duration.ofMinutes(1);
  private static final Duration CLIENT_LIMIT = Duration.ofMinutes(10);

  private final Distribution distribution;
  private final MariaDbChoice choice;
  private final MariaDbPrograms programs;
  private final Path directory;
  private final Path data;
  private final String password;
  private final String bufferPool;
  private final String redoLog;
  private final List<String> options;
  private final List<String> statements;
  private final Map<String, String> environment;
  private final int port;
  private ServerProcess process;

  private EmbeddedMariaDb(Builder builder) {
    this.distribution = builder.distribution;
    this.choice = builder.choice;
    this.programs = choice.programs();
    this.directory = builder.directory;
    this.data = directory.resolve("data");
    OrphanProcesses.stop(dataArgument());
    if (builder.fresh) {
      Directories.delete(directory);
    }
    DataVersion.require(data, programs);
    this.password = SecretFile.readOrCreate(directory.resolve("password"), "");
    this.bufferPool = builder.bufferPool;
    this.redoLog = builder.redoLog;
    this.options = List.copyOf(builder.options);
    this.statements = List.copyOf(builder.statements);
    this.environment = builder.environment;
    this.port = builder.portFile == null ? Ports.free() : Ports.kept(builder.portFile);
  }

  /**
   * Returns a builder for a server that keeps data, log and password in the directory. The
   * directory is created if it is missing.
   */
  public static Builder in(Path directory) {
    return new Builder(directory);
  }

  /**
   * Starts the server, and waits until it accepts connections. The first start also creates the
   * system tables.
   */
  public EmbeddedMariaDb start() {
    if (isRunning()) {
      throw new IllegalStateException("MariaDB is already running, process id " + pid());
    }
    install();
    DataVersion.recordIfMissing(data, programs);
    repairRedoLog();
    Directories.createPrivate(temporary());
    SecretFile.write(initFile(), initStatements());
    process = launch("MariaDB", log(), serverCommand());
    awaitReady(START_LIMIT);
    return this;
  }

  /** Waits until the server accepts a connection of the user {@code restante}. */
  public void awaitReady(Duration limit) {
    boolean ready = Waiting.until(limit, () -> answers() || !isRunning());
    if (!ready || !isRunning()) {
      throw process.failure(
          ready ? "ended while it started" : "was not ready in " + limit.toSeconds() + " s");
    }
  }

  /** Stops the server cleanly. Does nothing if it is not running. */
  public void stop() {
    if (process != null) {
      process.stop(STOP_GRACE);
    }
  }

  /** Kills the process, as {@code kill -9} does. Does nothing if it was never started. */
  public void kill() {
    if (process != null) {
      process.kill();
    }
  }

  /** Kills the process if it is running, and deletes the directory with data and logs. */
  public void delete() {
    kill();
    Directories.delete(directory);
  }

  /** Stops the server cleanly if it is running, and starts it with the same data and port. */
  public EmbeddedMariaDb restart() {
    stop();
    return start();
  }

  @Override
  public void close() {
    stop();
  }

  /** Opens a connection of the user {@code restante}. The caller must close it. */
  public Connection connect() throws SQLException {
    Properties properties = new Properties();
    properties.setProperty("user", user());
    properties.setProperty("password", password);
    properties.setProperty("connectionTimeZone", "UTC");
    properties.setProperty("forceConnectionTimeZoneToSession", "true");
    // Otherwise the driver searches the class path for each connection.
    properties.setProperty("cacheCodecs", "true");
    return new org.mariadb.jdbc.Driver().connect(jdbcUrl(), properties);
  }

  /** Writes a consistent dump of the database {@code restante} to a file. */
  public void dumpTo(Path file) {
    client("mariadb-dump", "--single-transaction", "--result-file=" + file, NAME);
  }

  /** Replaces the database {@code restante} by the content of a dump that {@link #dumpTo} wrote. */
  public void restoreFrom(Path file) {
    client(
        "mariadb",
        "--execute=DROP DATABASE IF EXISTS %1$s; CREATE DATABASE %1$s CHARACTER SET utf8mb4;"
                .formatted(NAME)
            + " USE %s; SOURCE %s;".formatted(NAME, file));
  }

  public boolean isRunning() {
    return process != null && process.isAlive();
  }

  /** Returns the URL of the database, without user and password. */
  public String jdbcUrl() {
    return "jdbc:mariadb://127.0.0.1:" + port + "/" + NAME;
  }

  public String user() {
    return NAME;
  }

  public String password() {
    return password;
  }

  public int port() {
    return port;
  }

  public long pid() {
    return process.pid();
  }

  /** Returns the log of the server since its last start. */
  public Path log() {
    return directory.resolve("mariadb.log");
  }

  /** Returns the environment variables with which {@code 20-datasource.cli} finds this database. */
  public Map<String, String> serverEnvironment() {
    return Map.of(
        "RESTANTE_DB_URL", jdbcUrl(), "RESTANTE_DB_USER", user(), "RESTANTE_DB_PASSWORD", password);
  }

  private boolean answers() {
    try (Connection connection = connect()) {
      return connection.isValid(1);
    } catch (SQLException e) {
      return false;
    }
  }

  /**
   * Creates the data directory under another name first, and renames it at the end. So an
   * interrupted installation is repeated.
   */
  private void install() {
    if (Files.isDirectory(data)) {
      return;
    }
    Path draft = directory.resolve("data.new");
    Directories.delete(draft);
    if (choice.embedded()) {
      Directories.copy(SystemTables.of(distribution, programs), draft);
    } else {
      SystemTables.create(programs, draft);
    }
    try {
      Files.move(draft, data, StandardCopyOption.ATOMIC_MOVE);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void repairRedoLog() {
    RedoLogRepair.Result result = new RedoLogRepair(data, data).run();
    if (result.repaired()) {
      Output.say(result.message());
    }
  }

  /** Runs one of MariaDB's client programs as the user {@code restante}. */
  private void client(String program, String... arguments) {
    Path options = directory.resolve("client.cnf");
    SecretFile.write(
        options,
        "[client]\nhost=127.0.0.1\nport=%d\nskip-ssl\nuser=%s\npassword=%s\n"
            .formatted(port, NAME, password));
    List<String> command = new ArrayList<>();
    command.add(programs.program(program).toString());
    command.add("--defaults-file=" + options);
    command.addAll(List.of(arguments));
    launch(program, directory.resolve(program + ".log"), command).awaitSuccess(CLIENT_LIMIT);
  }

  private List<String> serverCommand() {
    List<String> command = new ArrayList<>();
    command.add(programs.server().toString());
    command.add("--no-defaults");
    command.add(dataArgument());
    command.add("--basedir=" + programs.home());
    command.add("--lc-messages-dir=" + programs.messages());
    command.add("--init-file=" + initFile());
    // At its start, MariaDB deletes all temporary tables in this directory, also those of others.
    command.add("--tmpdir=" + temporary());
    command.add("--port=" + port);
    command.add("--bind-address=127.0.0.1");
    // No socket file: it is not needed, and its path must not exceed 107 characters.
    command.add("--socket=");
    command.add("--skip-name-resolve");
    // With TLS, each start would take up to ten seconds for a new RSA key. The loopback interface
    // needs no TLS.
    command.add("--skip-ssl");
    command.add("--character-set-server=utf8mb4");
    command.add("--default-time-zone=+00:00");
    command.add("--max-connections=300");
    command.add("--max-allowed-packet=64M");
    command.add("--innodb-flush-log-at-trx-commit=1");
    // Has an effect only if an option switches the binary log on.
    command.add("--sync-binlog=1");
    // With direct writes, the redo log needs its repair far more often.
    // MariaDB for macOS lacks the option.
    command.add("--loose-innodb-log-file-buffering=ON");
    command.add("--innodb-buffer-pool-size=" + bufferPool);
    command.add(redoLogArgument(redoLog));
    command.addAll(options);
    if (System.getProperty("user.name").equals("root")) {
      // Without this option, MariaDB refuses to run as root.
      command.add("--user=root");
    }
    return command;
  }

  static String redoLogArgument(String size) {
    return "--innodb-log-file-size=" + size;
  }

  private String dataArgument() {
    return "--datadir=" + data;
  }

  private Path temporary() {
    return directory.resolve("tmp");
  }

  private Path initFile() {
    return directory.resolve("init.sql");
  }

  /**
   * Returns the statements that run at each start before the first connection, one on each line.
   */
  private String initStatements() {
    String account = "'" + NAME + "'@'127.0.0.1'";
    return """
        CREATE DATABASE IF NOT EXISTS %1$s CHARACTER SET utf8mb4;
        CREATE USER IF NOT EXISTS %2$s IDENTIFIED BY '%3$s';
        GRANT ALL ON %1$s.* TO %2$s;
        """
            .formatted(NAME, account, password)
        + statements.stream().map(statement -> statement + ";\n").collect(Collectors.joining());
  }

  private ServerProcess launch(String name, Path output, List<String> command) {
    return ServerProcess.start(name, output, command, directory, environment);
  }

  /** A builder for servers. */
  public static final class Builder {

    private Path portFile;
    private final Path directory;
    private final List<String> options = new ArrayList<>();
    private final List<String> statements = new ArrayList<>();
    private Map<String, String> environment = Map.of();
    private Distribution distribution;
    private MariaDbChoice choice;
    private String bufferPool = "512M";
    private String redoLog = SMALL_REDO_LOG;
    private boolean fresh;

    private Builder(Path directory) {
      this.directory = directory.toAbsolutePath().normalize();
    }

    /** Sets the distribution, {@link Distribution#current()} by default. */
    public Builder distribution(Distribution distribution) {
      this.distribution = distribution;
      return this;
    }

    /** Sets the size of InnoDB's buffer pool, {@code 512M} by default. */
    public Builder bufferPool(String size) {
      this.bufferPool = size;
      return this;
    }

    /**
     * Sets the size of InnoDB's redo log, {@value #SMALL_REDO_LOG} by default. MariaDB's own
     * default is {@code 96M}. With a small log, InnoDB must write changed pages earlier, which
     * costs throughput.
     */
    public Builder redoLog(String size) {
      this.redoLog = size;
      return this;
    }

    /** Adds an option of {@code mariadbd}, such as {@code --innodb-snapshot-isolation=ON}. */
    public Builder option(String option) {
      options.add(option);
      return this;
    }

    /** Sets the environment variables that the server has beside those of this process. */
    public Builder environment(Map<String, String> variables) {
      this.environment = Map.copyOf(variables);
      return this;
    }

    /** Adds a statement that runs at each start with all privileges. It must be on one line. */
    public Builder statement(String sql) {
      statements.add(sql);
      return this;
    }

    /** Deletes everything that earlier runs left in the directory. */
    public Builder fresh() {
      this.fresh = true;
      return this;
    }

    /**
     * Creates the server without starting it. If a server of an earlier run still uses the
     * directory, it is stopped.
     */
    public EmbeddedMariaDb build() {
      if (distribution == null) {
        distribution = Distribution.current();
      }
      if (choice == null) {
        choice = MariaDbChoice.of(distribution, MariaDbPrograms.setting());
      }
      return new EmbeddedMariaDb(this);
    }

    /** Creates the server and starts it. */
    public EmbeddedMariaDb start() {
      return build().start();
    }

    /** Runs the first suitable MariaDB on PATH, and not that of the distribution. */
    public Builder installed() {
      return choice(MariaDbChoice.of(Distribution.current(), "system"));
    }

    /** Sets the programs. By default, {@value MariaDbPrograms#VARIABLE} chooses them. */
    Builder choice(MariaDbChoice choice) {
      this.choice = choice;
      return this;
    }

    /** Keeps the port in a file, for the next run. */
    Builder portIn(Path file) {
      portFile = file;
      return this;
    }
  }
}
