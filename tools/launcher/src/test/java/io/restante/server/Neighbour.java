package io.restante.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import javax.tools.ToolProvider;

/** The application of {@code src/test/resources/neighbour} on a stock server, and its clients. */
final class Neighbour {

  private static final String SOURCES = "src/test/resources/neighbour/";

  private static final String CLIENT = "jboss-client.jar";
  private static final String MICROMETER = "micrometer-(core|commons)-.*jar";

  private final StockServer server;
  private final Path archive;
  private final Path classes;
  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  /** Compiles the application for the next start of the server, and adds its user. */
  Neighbour(StockServer server) throws IOException {
    this.server = server;
    archive = server.home.resolve("standalone/deployments/neighbour.war");
    classes = Files.createDirectories(archive.resolve("WEB-INF/classes"));
    // The build does not unpack the library for remote clients.
    try (ZipFile zip = new ZipFile(System.getProperty("restante.wildfly.zip"))) {
      ZipEntry client =
          zip.stream()
              .filter(entry -> entry.getName().endsWith("/" + CLIENT))
              .findAny()
              .orElseThrow();
      Files.copy(zip.getInputStream(client), server.home.resolve(CLIENT));
    }
    compile("Pages.java", "Greeting.java", "RemoteClient.java");
    Files.createFile(Path.of(archive + ".dodeploy"));
    server.run(
        "sh",
        server.home + "/bin/add-user.sh",
        "-a",
        "-u",
        "ann",
        "-p",
        "Secret-17",
        "-g",
        "guest");
  }

  /** Gives the application its own copy of Micrometer, and its own registry. */
  void addMicrometer() throws IOException {
    Path libraries = Files.createDirectories(archive.resolve("WEB-INF/lib"));
    for (Path jar : jars(MICROMETER)) {
      Files.copy(jar, libraries.resolve(jar.getFileName()));
    }
    compile("Visits.java");
  }

  private void compile(String... sources) throws IOException {
    String path =
        jars("jakarta.*-api-.*jar|" + MICROMETER).stream()
            .map(Path::toString)
            .collect(Collectors.joining(File.pathSeparator));
    String[] arguments =
        Stream.concat(
                Stream.of("-cp", path, "-d", classes.toString()),
                Stream.of(sources).map(SOURCES::concat))
            .toArray(String[]::new);
    assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments)).isZero();
  }

  private List<Path> jars(String pattern) throws IOException {
    try (Stream<Path> files = Files.walk(server.home.resolve("modules"))) {
      return files.filter(file -> file.getFileName().toString().matches(pattern)).toList();
    }
  }

  void undeploy() throws IOException {
    Files.delete(Path.of(archive + ".deployed"));
    assertThat(
            Waiting.until(StockServer.LIMIT, () -> Files.exists(Path.of(archive + ".undeployed"))))
        .isTrue();
  }

  /** Returns the results of the remote client. */
  List<String> callRemotely() {
    String path = classes + File.pathSeparator + server.home.resolve(CLIENT);
    return server
        .run(
            System.getProperty("java.home") + "/bin/java",
            "-cp",
            path,
            "RemoteClient",
            Integer.toString(server.ports.http()))
        .lines()
        .filter(line -> line.startsWith("> "))
        .map(line -> line.substring(2))
        .toList();
  }

  String get(String page) {
    return begin(page).join();
  }

  CompletableFuture<String> begin(String page) {
    return send(request("/neighbour/" + page)).thenApply(HttpResponse::body);
  }

  /** Returns false if the server refuses the upload, by a status or by closing the connection. */
  boolean takes(int bytes) {
    return send(request("/neighbour/upload")
            .POST(HttpRequest.BodyPublishers.ofByteArray(new byte[bytes])))
        .handle((response, closed) -> closed == null && response.statusCode() == 200)
        .join();
  }

  HttpRequest.Builder request(String path) {
    return HttpRequest.newBuilder(URI.create("http://localhost:" + server.ports.http() + path))
        .timeout(StockServer.LIMIT);
  }

  CompletableFuture<HttpResponse<String>> send(HttpRequest.Builder request) {
    return http.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString());
  }
}
