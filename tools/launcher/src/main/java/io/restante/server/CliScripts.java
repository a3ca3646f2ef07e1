package io.restante.server;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The scripts of {@code src/main/cli}, in the order in which they are applied. Administrators run
 * the same files by hand: see the README of this module.
 */
final class CliScripts {

  /**
   * The script that adds the modules of the drivers to the distribution. It runs once for each
   * distribution, and needs no running server.
   */
  static final String DRIVER_MODULE = "05-driver-module";

  /** The script that replaces the module of Undertow in the distribution. */
  static final String UNDERTOW_MODULE = "06-undertow-module";

  /** The script that adds the module of the resource adapter to the distribution. */
  static final String ADAPTER_MODULE = "07-adapter-module";

  /** The optional script that makes Restante the default for Jakarta Messaging. */
  static final String DEFAULT_JMS = "93-default-jms";

  /** The optional script that gives {@code java:/ConnectionFactory} to Restante. */
  static final String LOCAL_JMS = "94-local-jms";

  /** The optional scripts whose variable is true or false. */
  static final List<String> OF_JMS = List.of(DEFAULT_JMS, LOCAL_JMS);

  /** The scripts that change the configuration of a server. */
  static final List<String> CONFIGURATION =
      List.of(
          "10-driver",
          "20-datasource",
          "30-config-source",
          "35-threads",
          "40-http",
          "50-transactions",
          "60-observability",
          "70-messaging",
          "72-adapter",
          "80-logging");

  /** The variable that switches on each optional script, as in {@code configure.sh}. */
  static final Map<String, String> SWITCHES =
      Map.of(
          "90-tls",
          "RESTANTE_TLS_KEYSTORE",
          "91-traces",
          "RESTANTE_OTLP_ENDPOINT",
          DEFAULT_JMS,
          "RESTANTE_DEFAULT_JMS",
          LOCAL_JMS,
          "RESTANTE_LOCAL_JMS");

  /** The scripts that administrators apply only if they want to. */
  static final List<String> OPTIONAL = SWITCHES.keySet().stream().sorted().toList();

  /** The scripts that have been applied to the WildFly of the server zip. */
  static final List<String> PACKED =
      Stream.concat(CONFIGURATION.stream(), Stream.of("server-zip")).toList();

  static final String ADAPTER_DESCRIPTOR = "adapter-module.xml";
  static final String RA_XML = "adapter/META-INF/ra.xml";

  /** The response while Restante is not deployed. The script {@code 40-http} refers to it. */
  private static final String PROBLEM = "restante-unavailable.problem";

  private CliScripts() {}

  /**
   * Returns true if the variables switch an optional script on. Without its own variable, {@link
   * #LOCAL_JMS} is a part of a new switch to Restante, as in {@code configure.sh}.
   *
   * @param applied the scripts that the configuration already has
   */
  static boolean isOn(String script, Map<String, String> variables, List<String> applied) {
    String variable = SWITCHES.get(script);
    if (script.equals(LOCAL_JMS) && variables.getOrDefault(variable, "").isBlank()) {
      return isOn(DEFAULT_JMS, variables, applied)
          && (applied.contains(LOCAL_JMS) || !applied.contains(DEFAULT_JMS));
    }
    return OF_JMS.contains(script)
        ? NodeVariables.isOn(variables, variable)
        : !variables.getOrDefault(variable, "").isBlank();
  }

  /** Returns the commands of the scripts, one after the other. */
  static String text(List<String> names) {
    return names.stream().map(CliScripts::text).collect(Collectors.joining());
  }

  static String text(String name) {
    return new String(resource(name + ".cli"), StandardCharsets.UTF_8);
  }

  static byte[] resource(String name) {
    try (InputStream resource = CliScripts.class.getResourceAsStream("/cli/" + name)) {
      if (resource == null) {
        throw new IllegalStateException("No resource /cli/" + name);
      }
      return resource.readAllBytes();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns the scripts that undo {@link #CONFIGURATION}, the last one first. */
  static List<String> undo() {
    List<String> names =
        new ArrayList<>(CONFIGURATION.stream().map(name -> name + "-undo").toList());
    Collections.reverse(names);
    return names;
  }

  /** Writes the problem document to the directory, unless it is there already. */
  static void copyProblem(Path directory) {
    copy(PROBLEM, directory);
  }

  /** Writes the descriptors that the scripts of the modules expect in their directory. */
  static void copyModuleDescriptors(Path directory) {
    Stream.of("undertow-module.xml", ADAPTER_DESCRIPTOR, RA_XML)
        .forEach(name -> copy(name, directory));
  }

  private static void copy(String name, Path directory) {
    Path file = directory.resolve(name);
    byte[] document = resource(name);
    try {
      if (!Files.exists(file) || !Arrays.equals(Files.readAllBytes(file), document)) {
        Files.createDirectories(file.getParent());
        Files.write(file, document);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
