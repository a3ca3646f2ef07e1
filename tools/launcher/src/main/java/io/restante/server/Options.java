package io.restante.server;

import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The options of a command of {@link Launcher}: {@code --name value} or {@code --name=value}. */
final class Options {

  private Options() {}

  /** Returns the value of each option that is given. A flag has the empty value. */
  static Map<String, String> parse(List<String> arguments, Set<String> valued, Set<String> flags) {
    Map<String, String> options = new HashMap<>();
    for (Iterator<String> rest = arguments.iterator(); rest.hasNext(); ) {
      String argument = rest.next();
      String[] parts = argument.split("=", 2);
      if (flags.contains(argument)) {
        options.put(argument, "");
      } else if (valued.contains(parts[0])) {
        String value = parts.length == 2 ? parts[1] : rest.hasNext() ? rest.next() : "";
        if (value.isBlank() || value.startsWith("--")) {
          throw new IllegalArgumentException(parts[0] + " needs a value. See: restante --help");
        }
        options.put(parts[0], value);
      } else {
        throw new IllegalArgumentException(
            "This command has no option '" + argument + "'. See: restante --help");
      }
    }
    return options;
  }
}
