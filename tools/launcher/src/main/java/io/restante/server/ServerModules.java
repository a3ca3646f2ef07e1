package io.restante.server;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.JarURLConnection;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * The modules that the scripts 05 to 07 add to a WildFly: the JDBC drivers, Undertow and the
 * resource adapter. Their jars come from this JVM's class path and from the distribution.
 *
 * @param work the directory in which the CLI runs
 */
record ServerModules(Path home, Path work, Path undertow) {

  private static final String MARIADB = "mariadb-java-client.jar";
  private static final String DRIVER = "restante-driver.jar";
  private static final String UNDERTOW = "undertow-core.jar";
  private static final String ADAPTER = "restante-adapter.jar";
  private static final String QPID = "qpid-jms-client.jar";
  static final String ADAPTER_MODULE = "io/restante/jms";

  /** The jars of each module, by the module's directory. */
  private static final Map<String, List<String>> JARS =
      Map.of(
          "org/mariadb/jdbc",
          List.of(MARIADB),
          "io/restante/driver",
          List.of(DRIVER, MARIADB),
          "io/restante/sorter",
          List.of(DRIVER),
          "io/undertow/core",
          List.of(UNDERTOW),
          ADAPTER_MODULE,
          List.of(ADAPTER, QPID));

  /** Adds the modules, or replaces those of an earlier build. */
  void install(Consumer<String> cli) {
    try {
      Map<String, Path> sources =
          Map.of(
              MARIADB,
              jarOf("org.mariadb.jdbc.Driver"),
              DRIVER,
              jarOf("io.restante.driver.PrimaryDriver"),
              UNDERTOW,
              undertow,
              ADAPTER,
              jarOf("io.restante.jms.RestanteAdapter"),
              QPID,
              jarOf("org.apache.qpid.jms.JmsContext"));
      if (!areInstalled(sources)) {
        for (Map.Entry<String, Path> jar : sources.entrySet()) {
          Files.copy(
              jar.getValue(), work.resolve(jar.getKey()), StandardCopyOption.REPLACE_EXISTING);
        }
        CliScripts.copyModuleDescriptors(work);
        JARS.keySet().forEach(module -> Directories.delete(directory(module)));
        cli.accept(
            CliScripts.text(
                List.of(
                    CliScripts.DRIVER_MODULE,
                    CliScripts.UNDERTOW_MODULE,
                    CliScripts.ADAPTER_MODULE)));
      }
    } catch (IOException e) {
      throw new UncheckedIOException("Cannot add the modules to " + home, e);
    }
  }

  private boolean areInstalled(Map<String, Path> sources) throws IOException {
    for (Map.Entry<String, List<String>> module : JARS.entrySet()) {
      Path directory = directory(module.getKey());
      for (String jar : module.getValue()) {
        if (!Files.exists(directory.resolve("module.xml"))
            || !Files.exists(directory.resolve(jar))
            || Files.mismatch(sources.get(jar), directory.resolve(jar)) >= 0) {
          return false;
        }
      }
    }
    return isCurrent("module.xml", CliScripts.ADAPTER_DESCRIPTOR)
        && isCurrent(CliScripts.RA_XML, CliScripts.RA_XML);
  }

  private boolean isCurrent(String fileOfAdapter, String resource) throws IOException {
    Path file = directory(ADAPTER_MODULE).resolve(fileOfAdapter);
    return Files.exists(file)
        && Arrays.equals(Files.readAllBytes(file), CliScripts.resource(resource));
  }

  private Path directory(String module) {
    return home.resolve("modules").resolve(module).resolve("main");
  }

  /** Does not load the class, because only the server has its libraries. */
  private static Path jarOf(String type) throws IOException {
    URL file = ServerModules.class.getResource("/" + type.replace('.', '/') + ".class");
    try {
      if (file != null && file.openConnection() instanceof JarURLConnection jar) {
        return Path.of(jar.getJarFileURL().toURI());
      }
    } catch (URISyntaxException e) {
      throw new IOException("Cannot find the jar of " + type, e);
    }
    throw new IOException("No jar has " + type + ". Build the whole project");
  }
}
