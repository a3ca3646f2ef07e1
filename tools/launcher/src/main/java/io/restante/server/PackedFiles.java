package io.restante.server;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The files of the server zip that only a run of WildFly or MariaDB can make. */
public final class PackedFiles {

  private PackedFiles() {}

  /**
   * Writes WildFly's configuration and MariaDB's system tables, with the paths that they have in
   * the zip. Also adds the modules to the WildFly of the distribution.
   */
  public static void write(Distribution distribution, Path target) throws IOException {
    Path configured = WildFlyHome.of(distribution).configuration(CliScripts.PACKED);
    Path configuration = target.resolve("wildfly/standalone/configuration");
    Files.createDirectories(configuration);
    Files.copy(configured.resolve(WildFlyHome.CONFIG), configuration.resolve(WildFlyHome.CONFIG));
    Path tables = target.resolve("mariadb").resolve(SystemTables.PACKED);
    MariaDbChoice.embeddedIn(distribution)
        .ifPresentOrElse(
            programs -> Directories.copy(SystemTables.of(distribution, programs), tables),
            () -> Output.say("Warning: 'restante dev' of this zip needs an installed MariaDB"));
  }
}
