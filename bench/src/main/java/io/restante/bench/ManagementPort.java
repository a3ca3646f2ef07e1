package io.restante.bench;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.restante.server.WildFlyServer;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.Authenticator;
import java.net.HttpURLConnection;
import java.net.PasswordAuthentication;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The management port of a node: its metrics, and the timers of its tasks. */
record ManagementPort(WildFlyServer server) {
  private static final int LIMIT_MILLIS = 60_000;

  private static final String TIMER =
      """
      "address": [{"deployment": "restante.ear"}, {"subdeployment": "restante-ejb.jar"},
        {"subsystem": "ejb3"}, {"singleton-bean": "MaintenanceTimers"},
        {"service": "timer-service"}, {"timer": "%s"}]""";

  private static final Pattern TIMER_ID = Pattern.compile("\"timer\" ?: ?\"([\\w-]+)\"");

  String scrape() {
    return send("/prometheus", null);
  }

  static {
    // WildFly's digest authentication has MD5, which the JDK refuses by default.
    System.setProperty("http.auth.digest.reEnabledAlgorithms", "MD5");
  }

  /**
   * Returns a way to control the timer of a task. It takes {@code suspend}, {@code activate} or
   * {@code trigger}.
   */
  Consumer<String> timer(String task) {
    String query =
        "{\"operation\": \"query\", \"where\": {\"info\": \"%s\"}, %s}"
            .formatted(task, TIMER.formatted("*"));
    Matcher found = TIMER_ID.matcher(send("/management", query));
    if (!found.find()) {
      throw new IllegalStateException("The server has no task \"" + task + "\".");
    }
    String timer = TIMER.formatted(found.group(1));
    return operation ->
        send("/management", "{\"operation\": \"%s\", %s}".formatted(operation, timer));
  }

  /** Lets the server read the users and roles of its applications again. */
  void loadApplicationUsers() {
    send(
        "/management",
        """
        {"operation": "load", "address": [{"subsystem": "elytron"}, {"properties-realm": "ApplicationRealm"}]}\
        """);
  }

  /** Uses the older client of the JDK, because the newer one has no digest authentication. */
  private String send(String path, String body) {
    try {
      HttpURLConnection http =
          (HttpURLConnection) server.consoleUri().resolve(path).toURL().openConnection();
      http.setConnectTimeout(LIMIT_MILLIS);
      http.setReadTimeout(LIMIT_MILLIS);
      http.setAuthenticator(
          new Authenticator() {
            @Override
            protected PasswordAuthentication getPasswordAuthentication() {
              return new PasswordAuthentication(
                  server.consoleUser(), server.consolePassword().toCharArray());
            }
          });
      if (body != null) {
        http.setRequestProperty("Content-Type", "application/json");
        http.setDoOutput(true);
        http.getOutputStream().write(body.getBytes(UTF_8));
      }
      try (InputStream answer = http.getInputStream()) {
        return new String(answer.readAllBytes(), UTF_8);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
