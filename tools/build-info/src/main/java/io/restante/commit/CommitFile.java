package io.restante.commit;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Writes the resource with the commit of the build. It is empty if the commit is unknown. */
public final class CommitFile {
  private CommitFile() {}

  /** Takes the project's directory and the file to write. */
  public static void main(String... arguments) throws IOException {
    String commit = new Sources(Path.of(arguments[0])).commit().orElse("");
    Path file = Path.of(arguments[1]);
    // A newer file would make Maven pack the jar again.
    if (!Files.exists(file) || !Files.readString(file).equals(commit)) {
      Files.createDirectories(file.getParent());
      Files.writeString(file, commit);
    }
  }
}
