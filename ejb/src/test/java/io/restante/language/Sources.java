package io.restante.language;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The files of the project, without those that a build makes. */
final class Sources {
  static final Path ROOT = Path.of("..").toAbsolutePath().normalize();

  private static final Set<String> SKIPPED = Set.of("target", "node_modules");

  private Sources() {}

  /** Returns the files whose names match a regular expression. */
  static List<Path> matching(String name) throws IOException {
    return matching(ROOT, Pattern.compile(name));
  }

  private static List<Path> matching(Path directory, Pattern wanted) throws IOException {
    List<Path> files = new ArrayList<>();
    try (Stream<Path> children = Files.list(directory)) {
      for (Path child : children.toList()) {
        String name = child.getFileName().toString();
        if (Files.isDirectory(child)) {
          if (!SKIPPED.contains(name) && !name.startsWith(".")) {
            files.addAll(matching(child, wanted));
          }
        } else if (wanted.matcher(name).matches()) {
          files.add(child);
        }
      }
    }
    return files;
  }
}
