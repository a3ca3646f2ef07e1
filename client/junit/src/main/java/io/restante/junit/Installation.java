package io.restante.junit;

import io.restante.client.RestanteClient;
import io.restante.client.json.JsonObject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;

/**
 * A Restante for tests: the one that the tests of this JVM share, or that of one test.
 *
 * @param server null if the installation was running before
 * @param isOfOneTest true if the server ends with its test
 */
record Installation(
    String endpoint, String token, RestanteClient client, DevServer server, boolean isOfOneTest) {
  private static final System.Logger LOG = System.getLogger(RestanteExtension.class.getName());

  private static Installation shared;
  private static String failure;

  /** Starts it at the first call. A failed start fails all later tests at once. */
  static synchronized Installation shared() {
    if (shared == null && failure == null) {
      try {
        shared =
            Options.get("endpoint")
                .map(Installation::running)
                .orElseGet(() -> start(Map.of(), false));
      } catch (RuntimeException e) {
        failure = e.toString();
        throw e;
      }
    }
    if (failure != null) {
      throw new IllegalStateException("Restante has not started for an earlier test: " + failure);
    }
    return shared;
  }

  /** Starts a server with further environment variables. {@link #endTest} stops it. */
  static Installation forOneTest(Map<String, String> variables) {
    if (Options.get("endpoint").isPresent()) {
      throw new IllegalStateException(
          "@RestanteArchiveTest starts a server for each test. Remove RESTANTE_TEST_ENDPOINT. On Windows, run the tests in WSL 2.");
    }
    return start(variables, true);
  }

  /** Returns the CLI, unless its changes would reach other tests. */
  WildFlyCli cli() {
    if (!isOfOneTest) {
      throw new IllegalStateException(
          "This test shares its server with others. To deploy or to run CLI commands, annotate its class with @RestanteArchiveTest.");
    }
    return new WildFlyCli(server);
  }

  /** Stops the server of one test. The failure of the test gets the end of the server's log. */
  void endTest(Optional<Throwable> testFailure) {
    if (isOfOneTest) {
      testFailure.ifPresent(thrown -> thrown.addSuppressed(new ServerLog(server.log())));
      client.close();
      server.stop();
    }
  }

  /** Creates a domain, and returns its name. */
  String newDomain() {
    String name = "test-" + UUID.randomUUID().toString().replace("-", "").substring(0, 16);
    client.admin().putDomain(name);
    return name;
  }

  /** Returns the facts of {@code run.json}, which has the address and the login of MariaDB. */
  JsonObject databaseFacts() {
    if (server == null) {
      throw new IllegalStateException(
          "database = true needs the embedded server. With RESTANTE_TEST_ENDPOINT, set spring.datasource.url.");
    }
    return server.facts();
  }

  /** Leaves out the token. */
  @Override
  public String toString() {
    return endpoint;
  }

  private static Installation running(String endpoint) {
    String token =
        Options.get("token")
            .orElseThrow(
                () ->
                    new IllegalStateException(
                        "Set RESTANTE_TEST_TOKEN to the token of an administrator."));
    return of(endpoint, token, null, false);
  }

  private static Installation start(Map<String, String> variables, boolean isOfOneTest) {
    if (System.getProperty("os.name").startsWith("Windows")) {
      throw new IllegalStateException(
          "On Windows, run the tests in WSL 2. Or start Restante elsewhere, and set RESTANTE_TEST_ENDPOINT and RESTANTE_TEST_TOKEN.");
    }
    long begun = System.nanoTime();
    try {
      DevServer server = new DevServer(ServerZip.program(), variables);
      JsonObject facts = server.awaitReady();
      LOG.log(
          System.Logger.Level.INFO,
          "Restante is ready at %s after %d ms."
              .formatted(
                  facts.text("baseUrl"), TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - begun)));
      return of(facts.text("baseUrl"), facts.text("adminToken"), server, isOfOneTest);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("The start of Restante was interrupted.", e);
    }
  }

  private static Installation of(
      String endpoint, String token, DevServer server, boolean isOfOneTest) {
    return new Installation(
        endpoint,
        token,
        RestanteClient.builder().endpoint(endpoint).token(() -> token).build(),
        server,
        isOfOneTest);
  }
}
