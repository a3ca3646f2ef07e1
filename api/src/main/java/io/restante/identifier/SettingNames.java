package io.restante.identifier;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the names that look like settings of Restante, but that no program reads. This class is
 * internal: a node and {@code restantectl preflight} share it.
 *
 * <p>{@code setting-names.txt} has the names that the server, its scripts and the libraries of
 * applications read. A name in lower case is a setting, which also has a variable. A name in upper
 * case is only a variable.
 */
public final class SettingNames {

  /** The settings of peers, and those of tests. */
  private static final Pattern OPEN_SETTINGS =
      Pattern.compile("restante\\.(peer\\..+\\.(url|token|trust|keystore(-password)?)|test\\..+)");

  /** The same as variables, and the variables that Kubernetes sets for a Service. */
  private static final Pattern OPEN_VARIABLES =
      Pattern.compile(
          "RESTANTE_(PEER_.+_(URL|TOKEN|TRUST|KEYSTORE(_PASSWORD)?)|TEST_.+"
              + "|(.+_)?(SERVICE_(HOST|PORT.*)|PORT_\\d+_TCP.*))");

  private static final List<String> KNOWN = read();
  private static final List<String> VARIABLES = KNOWN.stream().map(SettingNames::variable).toList();

  private SettingNames() {}

  /**
   * Returns a warning with the nearest name for each unknown name. No warning has a value.
   *
   * @param settings the names of system properties and of other config sources
   * @param environment the variables with their values
   */
  public static List<String> warnings(Stream<String> settings, Map<String, String> environment) {
    // MicroProfile Config also lists each variable as a setting, with a dot for each underscore.
    Set<String> ofEnvironment =
        environment.keySet().stream().map(SettingNames::variable).collect(Collectors.toSet());
    return Stream.concat(
            settings
                .filter(name -> isUnknownSetting(name) && !ofEnvironment.contains(variable(name)))
                .map(name -> warning("setting", name, KNOWN)),
            environment.entrySet().stream()
                .filter(entry -> isUnknownVariable(entry.getKey(), entry.getValue()))
                .map(entry -> warning("variable", entry.getKey(), VARIABLES)))
        .distinct()
        .sorted()
        .toList();
  }

  private static boolean isUnknownSetting(String name) {
    return name.startsWith("restante.")
        && !KNOWN.contains(name)
        && !OPEN_SETTINGS.matcher(name).matches();
  }

  private static boolean isUnknownVariable(String name, String value) {
    String plain = name.replaceFirst("(?<=_PASSWORD|_TOKEN|_SECRET)_FILE$", "");
    // MicroProfile Config also reads a variable that has the exact name of a setting.
    return variable(name).startsWith("RESTANTE_")
        && !VARIABLES.contains(plain)
        && !KNOWN.contains(name)
        && !OPEN_VARIABLES.matcher(plain).matches()
        && !OPEN_SETTINGS.matcher(name).matches()
        && !value.startsWith("tcp://");
  }

  private static String warning(String kind, String name, List<String> candidates) {
    String wanted = variable(name);
    String nearest =
        Collections.min(
            candidates,
            Comparator.comparingInt(other -> Spelling.distance(wanted, variable(other))));
    return "Restante has no %s %s. The nearest one is %s.".formatted(kind, name, nearest);
  }

  private static String variable(String name) {
    return name.replaceAll("\\W", "_").toUpperCase(Locale.ROOT);
  }

  private static List<String> read() {
    try (InputStream names = SettingNames.class.getResourceAsStream("setting-names.txt")) {
      return new String(names.readAllBytes(), UTF_8).lines().toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
