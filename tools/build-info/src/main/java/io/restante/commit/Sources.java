package io.restante.commit;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A clone, a worktree or an unpacked archive of the project. This class reads the files of git
 * itself, because the build needs only a JDK. A repository above the directory is of another
 * project, and does not count.
 */
record Sources(Path directory) {

  /** Returns the commit that is checked out or archived. Uncommitted changes have no effect. */
  Optional<String> commit() {
    Path dotGit = directory.resolve(".git");
    if (!Files.exists(dotGit)) {
      return firstLine(directory.resolve("tools/build-info/archived-commit.txt"))
          .filter(Sources::isCommit);
    }
    // In a worktree or a submodule, .git is a file that names the directory.
    Path git = after("gitdir: ", firstLine(dotGit)).map(directory::resolve).orElse(dotGit);
    Optional<String> head = firstLine(git.resolve("HEAD"));
    return after("ref: ", head)
        .flatMap(branch -> tipOf(branch, git))
        .or(() -> head)
        .filter(Sources::isCommit)
        .or(() -> askGit(git));
  }

  private static Optional<String> tipOf(String branch, Path git) {
    Path shared = firstLine(git.resolve("commondir")).map(git::resolve).orElse(git);
    return firstLine(shared.resolve(branch))
        .or(
            () ->
                lines(shared.resolve("packed-refs"))
                    .filter(line -> line.endsWith(" " + branch))
                    .map(line -> line.substring(0, line.indexOf(' ')))
                    .findFirst());
  }

  /** Serves repositories whose references are no text files, as with the format reftable. */
  private static Optional<String> askGit(Path git) {
    ProcessBuilder command =
        new ProcessBuilder("git", "--git-dir=" + git, "rev-parse", "--verify", "HEAD")
            .redirectError(ProcessBuilder.Redirect.DISCARD);
    try (InputStream output = command.start().getInputStream()) {
      return Optional.of(new String(output.readAllBytes(), UTF_8).strip())
          .filter(Sources::isCommit);
    } catch (IOException notInstalled) {
      return Optional.empty();
    }
  }

  private static boolean isCommit(String text) {
    return text.matches("[0-9a-f]{40}|[0-9a-f]{64}");
  }

  private static Optional<String> after(String prefix, Optional<String> line) {
    return line.filter(text -> text.startsWith(prefix))
        .map(text -> text.substring(prefix.length()));
  }

  private static Optional<String> firstLine(Path file) {
    return lines(file).findFirst();
  }

  /** Returns no lines for a directory, and for a file that is missing or cannot be read. */
  private static Stream<String> lines(Path file) {
    try {
      return new String(Files.readAllBytes(file), UTF_8).lines();
    } catch (IOException unreadable) {
      return Stream.empty();
    }
  }
}
