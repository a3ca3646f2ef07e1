package io.restante.release;

import io.restante.server.Directories;
import io.restante.server.Distribution;
import io.restante.server.PackedFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Writes the generated files of the server zip to {@code target/generated}. */
public final class ZipContents {

  private ZipContents() {}

  /** Takes the project's directory, and the versions of WildFly and MariaDB. */
  public static void main(String... arguments) throws IOException {
    Path project = Path.of(arguments[0]);
    Path target = project.resolve("release/target");
    Path generated = target.resolve("generated");
    Directories.delete(generated);
    PackedFiles.write(new Distribution(project.resolve("tools/launcher/target/server")), generated);

    Sbom sbom = Sbom.read(target.resolve("bom.json"));
    sbom.add(Component.wildFly(arguments[1]));
    sbom.add(Component.mariaDb(arguments[2]));
    String table = LicenseTable.of(sbom.components());
    WildFlyLibraries.read(target.resolve("wildfly-licenses/licenses.xml")).forEach(sbom::add);
    sbom.write(generated.resolve("sbom.cdx.json"));
    Files.createDirectories(generated.resolve("licenses"));
    Files.writeString(generated.resolve("licenses/libraries.md"), table);
  }
}
