import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

/**
 * Prints the security advisories of OSV.dev for the libraries in the EAR, for the JDBC driver and
 * for the server's modules. Run it in the project's directory after a build: {@code java
 * .ci/Advisories.java}. It succeeds even if there are advisories or OSV.dev cannot be reached. The
 * argument is the address of a mirror, and is optional.
 */
class Advisories {
  private static final String SOURCE = "https://api.osv.dev";

  /** The greatest number of libraries that OSV.dev accepts in one request. */
  private static final int MOST = 1_000;

  private static final Duration LIMIT = Duration.ofSeconds(30);
  private static final Path BOM = Path.of("ear/target/bom.json");
  private static final List<Path> JARS =
      List.of(
          Path.of("jms-config/target/cli"), Path.of("tools/launcher/target/server/wildfly/modules"));
  private static final Pattern LIBRARY = Pattern.compile("\"(pkg:maven/[^?\"]+)");
  private static final Pattern ID = Pattern.compile("\"id\"\\s*:\\s*\"([^\"]+)\"");

  public static void main(String[] arguments) throws Exception {
    TreeSet<String> found = new TreeSet<>();
    if (Files.exists(BOM)) {
      found.addAll(matches(LIBRARY, Files.readString(BOM)));
    }
    for (Path directory : JARS) {
      addJars(directory, found);
    }
    found.removeIf(library -> library.contains("/io.restante/"));
    if (found.isEmpty()) {
      System.out.println("Found no libraries. Build them first: ./mvnw -Pchecks package -DskipTests");
      return;
    }
    List<String> libraries = List.copyOf(found);
    String source = arguments.length == 0 ? SOURCE : arguments[0];
    int concerned = 0;
    try {
      for (int from = 0; from < libraries.size(); from += MOST) {
        concerned +=
            report(source, libraries.subList(from, Math.min(libraries.size(), from + MOST)));
      }
      System.out.printf("%d of %d libraries have advisories.%n", concerned, libraries.size());
    } catch (IOException e) {
      System.out.printf("There is no information about advisories: %s failed (%s).%n", source, e);
    }
  }

  /** Adds the Maven coordinates in the jars of a directory. */
  private static void addJars(Path directory, TreeSet<String> found) throws IOException {
    if (!Files.exists(directory)) {
      return;
    }
    List<Path> jars;
    try (Stream<Path> files = Files.walk(directory)) {
      jars = files.filter(file -> file.toString().endsWith(".jar")).toList();
    }
    for (Path jar : jars) {
      try (ZipInputStream zip = new ZipInputStream(Files.newInputStream(jar))) {
        for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
          if (entry.getName().matches("META-INF/maven/.*/pom[.]properties")) {
            found.add(library(zip));
          }
        }
      }
    }
  }

  private static String library(InputStream pom) throws IOException {
    Properties coordinates = new Properties();
    coordinates.load(pom);
    return "pkg:maven/%s/%s@%s"
        .formatted(
            coordinates.getProperty("groupId"),
            coordinates.getProperty("artifactId"),
            coordinates.getProperty("version"));
  }

  /** Prints the libraries that have advisories. Returns their number. */
  private static int report(String source, List<String> libraries)
      throws IOException, InterruptedException {
    String queries =
        libraries.stream()
            .map(library -> "{\"package\":{\"purl\":\"" + library + "\"}}")
            .collect(Collectors.joining(","));
    HttpResponse<String> response =
        HttpClient.newBuilder()
            .connectTimeout(LIMIT)
            .build()
            .send(
                HttpRequest.newBuilder(URI.create(source + "/v1/querybatch"))
                    .timeout(LIMIT)
                    .POST(HttpRequest.BodyPublishers.ofString("{\"queries\":[" + queries + "]}"))
                    .build(),
                HttpResponse.BodyHandlers.ofString());
    List<String> results = results(response.body());
    if (response.statusCode() != 200 || results.size() != libraries.size()) {
      throw new IOException("status " + response.statusCode() + ", " + results.size() + " results");
    }
    int concerned = 0;
    for (int i = 0; i < results.size(); i++) {
      List<String> advisories = matches(ID, results.get(i));
      if (!advisories.isEmpty()) {
        concerned++;
        System.out.println(libraries.get(i) + "  " + String.join(" ", advisories));
      }
    }
    return concerned;
  }

  /** Returns the objects of the list {@code results}, one for each query, in the same order. */
  private static List<String> results(String answer) {
    List<String> results = new ArrayList<>();
    int depth = 0;
    int start = 0;
    for (int i = 0; i < answer.length(); i++) {
      if (answer.charAt(i) == '{' && ++depth == 2) {
        start = i;
      } else if (answer.charAt(i) == '}' && --depth == 1) {
        results.add(answer.substring(start, i + 1));
      }
    }
    return results;
  }

  private static List<String> matches(Pattern pattern, String text) {
    return pattern.matcher(text).results().map((MatchResult match) -> match.group(1)).toList();
  }
}
