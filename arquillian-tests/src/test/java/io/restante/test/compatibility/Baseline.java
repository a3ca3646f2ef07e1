package io.restante.test.compatibility;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** The stored data of a release, in the directory of {@code compatibility/} with its commit. */
public record Baseline(String commit) {
  public static final Path ROOT = Path.of("..", "compatibility");

  /** The interfaces of the last release. */
  public static final Path INTERFACES = ROOT.resolve("interfaces");

  public static final Baseline FORMAT_1 = new Baseline("453e5d3");

  /** The first release with the current format of the database. */
  public static final Baseline FORMAT_2 = new Baseline("4842a87");

  /** The latest release. */
  public static final Baseline PREVIOUS = new Baseline("ce44af13");

  /** Returns the baseline that the command line names for a recording. */
  public static Baseline toRecord() {
    return new Baseline(
        Objects.requireNonNull(System.getProperty("restante.baseline"), "Set restante.baseline"));
  }

  public static List<Baseline> all() throws IOException {
    try (Stream<Path> entries = Files.list(ROOT)) {
      return entries
          .filter(entry -> Files.isDirectory(entry) && !entry.equals(INTERFACES))
          .map(directory -> directory.getFileName().toString())
          .sorted()
          .map(Baseline::new)
          .toList();
    }
  }

  public Path directory() {
    return ROOT.resolve(commit);
  }

  public Path file(String name) {
    return directory().resolve(name);
  }

  /** Returns the accepted differences of a kind from this release. */
  public List<String> exceptions(String kind) throws IOException {
    String prefix = commit + " " + kind + " ";
    return Files.readAllLines(ROOT.resolve("exceptions.txt")).stream()
        .filter(line -> line.startsWith(prefix))
        .map(line -> line.substring(prefix.length()))
        .toList();
  }

  @Override
  public String toString() {
    return commit;
  }
}
