package io.restante.server;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The configuration in a {@link BaseDirectory}. It begins as a copy of the zip's, and is never
 * replaced, because it has the changes that operators made in the console.
 *
 * <p>The file {@code restante.stamp} has the hash of the zip's scripts, and then the optional
 * scripts that are applied, one on each line. Scripts run on a copy of the configuration, and can
 * be repeated. So after a failure or a kill, the next start does the same work again.
 */
record KeptConfiguration(WildFlyHome home, Path base) {

  private static final String LOGGING = "logging.properties";

  /** Applies the scripts of another zip, and the optional scripts whose variables have changed. */
  void update(Map<String, String> variables) throws IOException {
    String hash =
        home.stamp(
            Stream.concat(CliScripts.PACKED.stream(), CliScripts.OPTIONAL.stream()).toList());
    if (!Files.isDirectory(configuration())) {
      Path copy = draftOf(packed());
      writeStamp(List.of(hash));
      Files.move(copy, configuration());
    }
    // WildFly writes the absolute path of its log into this file, but the directory may have moved.
    Files.write(configuration().resolve(LOGGING), Files.readAllBytes(packed().resolve(LOGGING)));
    List<String> applied = Files.exists(stamp()) ? Files.readAllLines(stamp()) : List.of();
    List<String> wanted = new ArrayList<>(List.of(hash));
    List<String> scripts = new ArrayList<>();
    boolean upgrade = !applied.contains(hash);
    if (upgrade) {
      scripts.addAll(CliScripts.PACKED);
    }
    for (String script : CliScripts.OPTIONAL) {
      if (CliScripts.isOn(script, variables, applied)) {
        wanted.add(script);
        if (upgrade || !applied.contains(script)) {
          scripts.add(script);
        }
      } else if (applied.contains(script)) {
        // An undo script comes first, because the others would load what it removes.
        scripts.add(0, script + "-undo");
      }
    }
    if (!scripts.isEmpty()) {
      apply(scripts, variables);
      writeStamp(wanted);
    }
    Directories.delete(draft());
  }

  private void apply(List<String> scripts, Map<String, String> variables) throws IOException {
    Output.say("Updating the configuration of WildFly: " + String.join(", ", scripts));
    Path copy = draftOf(configuration());
    List<String> commands =
        List.of(
            "embed-server --server-config=" + WildFlyHome.CONFIG,
            CliScripts.text(scripts),
            "stop-embedded-server");
    home.runCli(draft(), commands, base.resolve("log"), variables);
    Files.move(
        copy.resolve(WildFlyHome.CONFIG),
        configuration().resolve(WildFlyHome.CONFIG),
        StandardCopyOption.ATOMIC_MOVE);
  }

  private Path draftOf(Path source) {
    Path copy = draft().resolve("configuration");
    Directories.delete(draft());
    Directories.copy(source, copy);
    return copy;
  }

  private void writeStamp(List<String> lines) {
    SecretFile.write(stamp(), String.join("\n", lines) + "\n");
  }

  private Path packed() {
    return home.path().resolve("standalone/configuration");
  }

  private Path configuration() {
    return base.resolve("configuration");
  }

  private Path draft() {
    return base.resolve("draft");
  }

  private Path stamp() {
    return base.resolve("restante.stamp");
  }
}
