package io.restante.release;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Compares the checksums, the SBOM and the licences of a release with the files that it has. */
@Tag("system")
class ReleaseFolderIT {

  private FileSystem zip;
  private Path server;
  private List<Component> sbom;

  @BeforeEach
  void open() throws IOException {
    zip = FileSystems.newFileSystem(Release.ZIP);
    server = zip.getPath(Release.SERVER);
    sbom = Sbom.read(Release.FOLDER.resolve("sbom.cdx.json")).components();
  }

  @AfterEach
  void close() throws IOException {
    zip.close();
  }

  @Test
  void checksumsOfAllFilesAreRight() throws Exception {
    String check = "cd \"$0\" && sha256sum --check --strict SHA256SUMS";
    String verified =
        Command.start(
                List.of("sh", "-c", check, Release.FOLDER.toString()), Release.FOLDER.getParent())
            .awaitExit(0);

    assertThat(verified).hasLineCount(files(Release.FOLDER, "").size() - 1);
    assertThat(verified)
        .contains("restante.ear: OK", "restante-client-" + Release.VERSION + ".pom");
  }

  @Test
  void eachFileOfTheRepositoryHasTheChecksumThatMavenReads() throws Exception {
    String check =
        "find \"$0\" -type f ! -name '*.sha1' | while read -r f; do echo \"$(cat \"$f.sha1\")  $f\"; done | sha1sum --check --strict";

    assertThat(
            Command.start(
                    List.of("sh", "-c", check, Release.FOLDER + "/maven"),
                    Release.FOLDER.getParent())
                .awaitExit(0))
        .contains(".pom: OK", ".jar: OK");
  }

  @Test
  void sbomHasEachJarOfWildFlyWithALicence() throws IOException {
    List<Path> jars = files(server.resolve("wildfly/modules/system"), ".jar");

    assertThat(jars).hasSizeGreaterThan(500);
    assertThat(jars).filteredOn(jar -> !isListed(jar.getFileName().toString())).isEmpty();
    assertThat(sbom).filteredOn(component -> component.licenses().isEmpty()).isEmpty();
  }

  @Test
  void zipAndSbomHaveOnlyTheNewerUndertow() throws IOException {
    assertThat(files(server.resolve("wildfly/modules"), ".jar"))
        .map(jar -> jar.getFileName().toString())
        .filteredOn(jar -> jar.startsWith("undertow-core"))
        .containsExactly("undertow-core.jar");
    assertThat(sbom).filteredOn(library -> library.name().equals("undertow-core")).hasSize(1);
  }

  @Test
  void sbomAndLicencesHaveEachLibraryOfRestanteAlsoInShadedJars() throws IOException {
    List<String> libraries = new ArrayList<>();
    files(server.resolve("lib/launcher"), ".jar")
        .forEach(jar -> libraries.add(jar.getFileName().toString()));
    try (FileSystem ear = FileSystems.newFileSystem(Release.FOLDER.resolve("restante.ear"))) {
      files(ear.getPath("/"), ".jar").forEach(jar -> libraries.add(jar.getFileName().toString()));
    }
    List<Path> others = new ArrayList<>(files(Release.FOLDER, ".jar"));
    others.addAll(files(server.resolve("wildfly/modules/io"), ".jar"));
    for (Path jar : others) {
      libraries.addAll(mavenArtifactsIn(jar));
    }
    libraries.removeIf(name -> name.contains("restante-"));
    String table = Files.readString(server.resolve("licenses/libraries.md"));

    assertThat(libraries).anyMatch(name -> name.startsWith("jackson-core-"));
    assertThat(libraries)
        .allSatisfy(
            name ->
                assertThat(sbom)
                    .as(name)
                    .anyMatch(
                        listed ->
                            name.contains(listed.name() + "-" + listed.version())
                                && table.contains(listed.name() + " | " + listed.version())));
    assertThat(table).contains("info.picocli:picocli").containsPattern("mariadb-server .* GPL-2.0");
    assertThat(server.resolve("licenses/README.md")).content().doesNotContain("${");
    assertThat(server.resolve("licenses/wildfly/licenses.html")).exists();
  }

  @Test
  void zipHasNeitherPathsOfTheBuildNorStateOfAServer() throws IOException {
    List<Path> files = files(server, "");

    assertThat(files)
        .map(file -> server.relativize(file).toString())
        .contains("Containerfile", "compose.yaml", "LICENSE", "deploy/environment.example")
        .noneMatch(name -> name.matches(".*(\\.log|\\.keystore|password|keys\\.json|token)"));
    assertThat(files(server.resolve("docs/monitoring"), "")).isNotEmpty();
    for (Path file : files) {
      if (!file.toString().matches(".*(\\.jar|\\.ear|/mariadb/bin/.*)")) {
        String content = new String(Files.readAllBytes(file), StandardCharsets.ISO_8859_1);
        assertThat(content.contains(Release.PROJECT + "/")).as("path in " + file).isFalse();
      }
    }
    assertThat(server.resolve("wildfly/standalone/configuration/mgmt-users.properties"))
        .content()
        .doesNotContainPattern("(?m)^\\w+=");
  }

  private boolean isListed(String jar) {
    return sbom.stream().anyMatch(listed -> jar.startsWith(listed.name() + "-" + listed.version()));
  }

  /** Returns name and version of each artifact whose classes the jar has. */
  private static List<String> mavenArtifactsIn(Path jar) throws IOException {
    List<String> artifacts = new ArrayList<>();
    try (FileSystem content = FileSystems.newFileSystem(jar)) {
      for (Path file : files(content.getPath("/"), "/pom.properties")) {
        try (InputStream text = Files.newInputStream(file)) {
          Properties pom = new Properties();
          pom.load(text);
          artifacts.add(pom.getProperty("artifactId") + "-" + pom.getProperty("version"));
        }
      }
    }
    return artifacts;
  }

  private static List<Path> files(Path directory, String ending) throws IOException {
    try (Stream<Path> paths = Files.walk(directory)) {
      return paths.filter(Files::isRegularFile).filter(p -> p.toString().endsWith(ending)).toList();
    }
  }
}
