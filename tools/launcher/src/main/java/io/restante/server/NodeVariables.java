package io.restante.server;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The variables of a node as containers give them. {@code restantectl preflight} has this class
 * too, so it checks the values that a node gets.
 */
public final class NodeVariables {
  /** The length of the column for the name of a node. */
  public static final int LONGEST_NODE = 128;

  private static final Pattern FILE_OF_A_SECRET =
      Pattern.compile("(RESTANTE_\\w+_(?:PASSWORD|TOKEN|SECRET))_FILE");
  private static final int LARGEST_SECRET = 64 << 10;

  private NodeVariables() {}

  /**
   * Returns the variables with the secrets that files have. Leaves out the addresses that
   * Kubernetes sets for each Service, such as {@code RESTANTE_AMQP_PORT=tcp://10.0.0.7:5672}.
   *
   * @param directory relative paths begin here
   * @throws IllegalArgumentException if a file cannot be read, or if a secret is set in both ways
   */
  public static Map<String, String> resolve(Map<String, String> given, Path directory) {
    Map<String, String> variables = new HashMap<>(given);
    given.forEach(
        (name, value) -> {
          Matcher file = FILE_OF_A_SECRET.matcher(name);
          if (name.matches("RESTANTE_\\w+_PORT") && value.startsWith("tcp://")) {
            variables.remove(name);
          } else if (file.matches() && !value.isBlank()) {
            String secret = file.group(1);
            if (!given.getOrDefault(secret, "").isBlank()) {
              throw new IllegalArgumentException("Set only one of " + secret + " and " + name);
            }
            variables.put(secret, read(name, directory.resolve(value.strip())));
          }
        });
    return variables;
  }

  /** Editors and {@code echo} end a file with a line break, which is no part of the secret. */
  private static String read(String variable, Path file) {
    String subject = variable + " is " + file + ", but ";
    byte[] bytes;
    try (InputStream content = Files.newInputStream(file)) {
      bytes = content.readNBytes(LARGEST_SECRET + 1);
    } catch (IOException e) {
      throw new IllegalArgumentException(
          subject + "the user " + System.getProperty("user.name") + " cannot read such a file", e);
    }
    List<String> lines =
        new String(bytes, UTF_8)
            .replaceFirst("^\\uFEFF", "")
            .lines()
            .filter(line -> !line.isEmpty())
            .toList();
    if (bytes.length > LARGEST_SECRET || lines.size() != 1 || lines.get(0).indexOf(0) >= 0) {
      throw new IllegalArgumentException(subject + "this file must have one line of UTF-8");
    }
    return lines.get(0);
  }

  static boolean logsJson(Map<String, String> variables) {
    return choice(variables, "RESTANTE_LOG_FORMAT", "text", "json").equals("json");
  }

  static String logLevel(Map<String, String> variables) {
    return choice(variables, "RESTANTE_WILDFLY_LOG_LEVEL", "INFO", "WARN", "ERROR");
  }

  static boolean isOn(Map<String, String> variables, String name) {
    String value = variables.getOrDefault(name, "").strip();
    return switch (value) {
      case "true", "on" -> true;
      case "false", "off", "" -> false;
      default ->
          throw new IllegalArgumentException(
              name + " is '" + value + "', but must be true or false");
    };
  }

  /** Refuses a word that the start of a node would refuse. */
  public static void requireKnownWords(Map<String, String> variables) {
    logsJson(variables);
    logLevel(variables);
    isOn(variables, "RESTANTE_DEFAULT_JMS");
    isOn(variables, "RESTANTE_LOCAL_JMS");
  }

  /** Returns the word that a variable has, in any case. The first word is the default. */
  private static String choice(Map<String, String> variables, String name, String... words) {
    String value = variables.getOrDefault(name, "").strip();
    return Stream.of(words)
        .filter(word -> value.isEmpty() || word.equalsIgnoreCase(value))
        .findFirst()
        .orElseThrow(
            () ->
                new IllegalArgumentException(
                    "%s is '%s', but must be one of: %s"
                        .formatted(name, value, String.join(", ", words))));
  }
}
