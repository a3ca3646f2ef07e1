package io.restante.commit;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The tests write the files of git themselves, because the build does not need git. */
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
    write("archive/commit/archived-commit.txt", SECOND);

    assertThat(commitOf("archive")).isEqualTo(SECOND);
  }

  @Test
  void copiedSourcesAndBrokenRepositoriesHaveNoCommit() throws IOException {
    write("copy/commit/archived-commit.txt", "$Format:%H$");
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
