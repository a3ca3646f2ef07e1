package io.restante.test.monitoring;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import io.restante.server.Ports;
import io.restante.test.harness.Program;
import io.restante.test.harness.RestClient;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Debian's Prometheus, with the scrape configuration of the manual and the alert rules. Its alerts
 * fire without the time of their {@code for}.
 */
final class Prometheus implements AutoCloseable {
  static final Path RULES = Path.of("../docs/monitoring/alerts.yml");
  static final Path VERSION_3 = Path.of("../.ci/target/prometheus-3/usr/bin/prometheus");

  private final Program process;
  private final RestClient api;

  /**
   * Starts the installed program, which has the version 2 in Debian 12 and 13. WildFly needs more
   * than a second for a scrape while other servers start on the same cores.
   */
  Prometheus(Path directory, int managementPort) throws IOException {
    this("prometheus", 1, "3s", directory, managementPort);
  }

  /**
   * @param blocks the number of blocks of the manual that the configuration consists of
   * @param interval of the scrapes. It is also their time limit
   */
  Prometheus(String program, int blocks, String interval, Path directory, int managementPort)
      throws IOException {
    this(
        program,
        String.join("", examples().subList(0, blocks)),
        interval,
        directory,
        managementPort);
  }

  /** Starts a program with the job of the manual for the metrics from the EAR. */
  static Prometheus ofEar(String program, Path directory, int httpPort, String token)
      throws IOException {
    Files.writeString(directory.resolve("prometheus.token"), token + "\n");
    String example =
        examples().get(0).replaceFirst("(?s)scrape_configs:.*", "") + examples().get(2);
    return new Prometheus(program, example, "3s", directory, httpPort);
  }

  private static List<String> examples() throws IOException {
    return Pattern.compile("(?s)```yaml\n(.*?)```")
        .matcher(Files.readString(Path.of("../docs/operations/monitoring.md")))
        .results()
        .map(block -> block.group(1))
        .toList();
  }

  private Prometheus(String program, String example, String interval, Path directory, int target)
      throws IOException {
    Path configuration = directory.resolve("prometheus.yml");
    Files.writeString(
        configuration,
        example
            .replace("15s", interval)
            .replaceFirst("targets: .*", "targets: ['127.0.0.1:" + target + "']"));
    Files.writeString(
        directory.resolve("alerts.yml"),
        Files.readString(RULES).replaceAll("for: \\d+[mh]", "for: 0s"));
    int port = Ports.free();
    process =
        Program.of(
                program,
                "--config.file=" + configuration,
                "--storage.tsdb.path=" + directory.resolve("data"),
                "--web.listen-address=127.0.0.1:" + port)
            .output(directory.resolve("prometheus.log"))
            .start();
    api = RestClient.at(URI.create("http://127.0.0.1:" + port + "/api/v1"));
  }

  /** Returns the series of a query. Fails if Prometheus refuses it. */
  JsonNode query(String expression) {
    return data("/query?query=" + URLEncoder.encode(expression, UTF_8)).path("result");
  }

  /** Returns the names of the alerts that fire for a resource. */
  List<String> firing(String domain, String name) {
    return query("ALERTS{alertstate='firing', domain='%s', name='%s'}".formatted(domain, name))
        .findValuesAsText("alertname");
  }

  JsonNode data(String path) {
    return api.get(path).expect(200).json().path("data");
  }

  @Override
  public void close() {
    process.close();
  }
}
