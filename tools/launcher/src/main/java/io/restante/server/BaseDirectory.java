package io.restante.server;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Map;

/**
 * The directory in which a WildFly of the server zip keeps its configuration, data and logs. It
 * lies outside of the zip's directory, so it outlasts an upgrade.
 */
record BaseDirectory(WildFlyHome home, Path base) {

  private static final String EAR = "restante.ear";

  /** The EAR of the zip, below WildFly's home. */
  static final String PACKED_EAR = "standalone/deployments/" + EAR;

  private static final String CAUSE = "Caused by: ";

  /** Updates the configuration and the EAR. Other applications stay deployed. */
  void prepare(Map<String, String> variables) {
    try {
      Directories.createPrivate(base);
      Files.createDirectories(log().getParent());
      new KeptConfiguration(home, base).update(variables);
      Files.createDirectories(deployments());
      try (DirectoryStream<Path> markers = Files.newDirectoryStream(deployments(), EAR + ".*")) {
        markers.forEach(Directories::delete);
      }
      Files.copy(
          home.path().resolve(PACKED_EAR),
          deployments().resolve(EAR),
          StandardCopyOption.REPLACE_EXISTING);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  boolean isDeployed() {
    return Files.exists(marker("deployed"));
  }

  boolean hasFailed() {
    return Files.exists(marker("failed"));
  }

  /** Returns the error for a deployment that has failed, with the reason that WildFly recorded. */
  IllegalArgumentException deploymentFailure() {
    return new IllegalArgumentException(
        "The node does not start. " + reason() + "\nThe log is " + log());
  }

  Path log() {
    return base.resolve("log/server.log");
  }

  /** Returns the message of the last cause. The marker quotes it twice: a text within a text. */
  private String reason() {
    try {
      byte[] marker = Files.readAllBytes(marker("failed"));
      String text = unescaped(new String(marker, StandardCharsets.UTF_8));
      int cause = text.lastIndexOf(CAUSE);
      if (cause < 0) {
        return text.strip();
      }
      String rest = text.substring(cause + CAUSE.length()).replaceFirst("^[\\w.$]+: ", "");
      return unescaped(rest.replaceFirst("(?s)(?<!\\\\)\".*", ""));
    } catch (IOException e) {
      return "WildFly has not deployed the EAR.";
    }
  }

  private static String unescaped(String text) {
    return text.replaceAll("\\\\(.)", "$1");
  }

  private Path marker(String state) {
    return deployments().resolve(EAR + "." + state);
  }

  private Path deployments() {
    return base.resolve("deployments");
  }
}
