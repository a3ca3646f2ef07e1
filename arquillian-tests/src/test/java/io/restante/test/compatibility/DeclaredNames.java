package io.restante.test.compatibility;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The logger categories, tasks, beans and main class of a Java file.
 *
 * @param code the text of the file without comments
 */
record DeclaredNames(Path file, String code) {
  private static final Pattern PACKAGE = Pattern.compile("package ([\\w.]+);");
  private static final Pattern IMPORT = Pattern.compile("import ([\\w.]+);");
  private static final Pattern LITERAL_LOGGER = Pattern.compile("getLogger\\(\\s*\"([^\"]+)\"\\)");
  private static final Pattern CLASS_LOGGER =
      Pattern.compile("getLogger\\(\\s*(\\w+)\\.class(?:\\.getName\\(\\))?\\)");

  /** The name is the first argument after those of the schedule, which have no letters. */
  private static final Pattern TASK =
      Pattern.compile("(?:MaintenanceTask\\.\\w+|\\.task)\\([^a-z]*\"([a-z][^\"]*)\",");

  /** Without the element {@code name}, a bean has the name of its class. */
  private static final Pattern BEAN =
      Pattern.compile("\n@(Stateless|Singleton|MessageDriven)\\b(?!\\(\\s*name\\b)");

  private static final Pattern VIEW =
      Pattern.compile("\npublic class \\w+\\s+implements (\\w+) \\{");

  /** Returns the names as lines of {@code names.txt}. */
  List<String> lines() {
    String type = file.getFileName().toString().replace(".java", "");
    List<String> lines = new ArrayList<>();
    Stream.concat(find(LITERAL_LOGGER), find(CLASS_LOGGER).map(this::qualified))
        .forEach(category -> lines.add("logger " + category));
    if (code.contains("MaintenanceTask")) {
      find(TASK).forEach(task -> lines.add("task " + task));
    }
    if (file.startsWith("../ejb") && BEAN.matcher(code).find()) {
      lines.add("bean " + type);
      String prefix = "jndi java:global/restante/restante-ejb/" + type + "!";
      find(VIEW).forEach(view -> lines.add(prefix + qualified(view)));
    }
    if (code.contains("public static void main(")) {
      lines.add("main-class " + qualified(type));
    }
    return lines;
  }

  private String qualified(String type) {
    return find(IMPORT)
        .filter(name -> name.endsWith("." + type))
        .findFirst()
        .orElseGet(() -> find(PACKAGE).map(name -> name + ".").findFirst().orElse("") + type);
  }

  private Stream<String> find(Pattern pattern) {
    return pattern.matcher(code).results().map(found -> found.group(1));
  }
}
