package io.restante.commit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Most tests write the files of git themselves, because the build does not need git. */
class CommitFileTest {
  private static final String FIRST = "1a".repeat(20);
  private static final String SECOND = "2b".repeat(20);

  @TempDir Path directory;

  @Test
  void aBranchHasItsOwnFileOrALineInThePackedReferences() throws IOException {
    write("clone/.git/HEAD", "ref: refs/heads/main");
    write("clone/.git/packed-refs", "# pack-refs with: peeled\n" + FIRST + " refs/heads/main");
    assertThat(commitOf("clone")).isEqualTo(FIRST);

    write("clone/.git/refs/heads/main", SECOND);
    assertThat(commitOf("clone")).isEqualTo(SECOND);
  }

  @Test
  void aDetachedHeadIsTheCommit() throws IOException {
    write("clone/.git/HEAD", FIRST);

    assertThat(commitOf("clone")).isEqualTo(FIRST);
  }

  @Test
  void aWorktreeHasItsOwnHeadAndSharesTheBranches() throws IOException {
    write("clone/.git/HEAD", FIRST);
    write("clone/.git/refs/heads/fix", SECOND);
    write("clone/.git/worktrees/tree/HEAD", "ref: refs/heads/fix");
    write("clone/.git/worktrees/tree/commondir", "../..");
    write("tree/.git", "gitdir: " + directory.resolve("clone/.git/worktrees/tree"));

    assertThat(commitOf("tree")).isEqualTo(SECOND);
  }

  @Test
  void anArchiveHasItsCommitAlsoInsideAnotherRepository() throws IOException {
    write(".git/HEAD", FIRST);
    write("archive/tools/build-info/archived-commit.txt", SECOND);

    assertThat(commitOf("archive")).isEqualTo(SECOND);
  }

  @Test
  void anArchiveThatGitMakesOfThisProjectHasItsCommit() throws IOException, InterruptedException {
    Path project = Path.of("../..");
    Optional<String> commit = new Sources(project).commit();
    Path zip = directory.resolve("sources.zip");
    Process git =
        new ProcessBuilder(
                "env", "git", "--git-dir=.git", "archive", "-o", zip.toString(), "HEAD", "tools")
            .directory(project.toFile())
            .start();
    assertThat(git.waitFor(1, TimeUnit.MINUTES)).isTrue();
    assumeTrue(git.exitValue() == 0, "This test needs git, and a clone of the project.");

    try (FileSystem archive = FileSystems.newFileSystem(zip)) {
      assertThat(new Sources(archive.getPath("/")).commit()).isPresent().isEqualTo(commit);
    }
  }

  @Test
  void copiedSourcesAndBrokenRepositoriesHaveNoCommit() throws IOException {
    write("copy/tools/build-info/archived-commit.txt", "$Format:%H$");
    write("unborn/.git/HEAD", "ref: refs/heads/main");
    write("moved/.git", "gitdir: ../gone");

    assertThat(commitOf("copy")).isEmpty();
    assertThat(commitOf("unborn")).isEmpty();
    assertThat(commitOf("moved")).isEmpty();
  }

  @Test
  void theFileIsNotWrittenAgainForTheSameCommit() throws IOException {
    write("clone/.git/HEAD", FIRST);
    commitOf("clone");
    FileTime longAgo = FileTime.fromMillis(0);
    Files.setLastModifiedTime(result(), longAgo);

    assertThat(commitOf("clone")).isEqualTo(FIRST);
    assertThat(Files.getLastModifiedTime(result())).isEqualTo(longAgo);
  }

  private String commitOf(String project) throws IOException {
    CommitFile.main(directory.resolve(project).toString(), result().toString());
    return Files.readString(result());
  }

  private Path result() {
    return directory.resolve("target/commit");
  }

  private void write(String name, String line) throws IOException {
    Path file = directory.resolve(name);
    Files.createDirectories(file.getParent());
    Files.writeString(file, line + "\n");
  }
}
