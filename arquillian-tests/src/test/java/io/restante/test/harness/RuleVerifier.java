package io.restante.test.harness;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.restante.server.Distribution;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jboss.byteman.check.RuleCheck;

/**
 * Refuses Byteman rules that can never fire. The agent accepts a rule with a stale name, because
 * the class may be loaded later. So a test would pass without its fault.
 *
 * <p>Byteman's offline check injects each rule into a copy of its class, and checks the types of
 * its condition and action. For this, the clause {@code CLASS} needs a qualified name.
 */
final class RuleVerifier {
  private static final Pattern RULE = Pattern.compile("(?m)^\\s*RULE\\s+(.*\\S)");
  private static final Pattern CHECKED = Pattern.compile("(?m)^Type checked .*?rule \"(.*)\"");

  /** Has the JDK and Byteman without its check. The agent must be in the system class loader. */
  private static final ClassLoader AGENT =
      new ClassLoader(ClassLoader.getPlatformClassLoader()) {
        @Override
        protected Class<?> findClass(String type) throws ClassNotFoundException {
          return type.startsWith("org.jboss.byteman.")
                  && !type.startsWith(RuleCheck.class.getName())
              ? RuleCheck.class.getClassLoader().loadClass(type)
              : super.findClass(type);
        }
      };

  private final ClassLoader classes;

  /** Looks for classes in the directories and their jars, and then in the class path. */
  RuleVerifier(Path... directories) {
    List<URL> urls = new ArrayList<>();
    try {
      for (Path directory : directories) {
        urls.add(directory.toUri().toURL());
        try (Stream<Path> files = Files.walk(directory)) {
          for (Path jar :
              files.filter(file -> file.toString().endsWith(".jar")).sorted().toList()) {
            urls.add(jar.toUri().toURL());
          }
        }
      }
      for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
        urls.add(Path.of(entry).toUri().toURL());
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    classes = new URLClassLoader(urls.toArray(URL[]::new), AGENT);
  }

  /** Returns a verifier for the classes of this build, WildFly and the test deployments. */
  static RuleVerifier ofServer() {
    return new RuleVerifier(
        Path.of("../ear/target/restante"),
        Path.of("../protocols/target/classes"),
        Path.of("../web/target/classes"),
        Distribution.current().directory().resolve("wildfly/modules"));
  }

  /** Fails unless each rule finds its class, method and location, and has correct types. */
  void verify(String rules) {
    String report = check(rules);
    List<String> checked = CHECKED.matcher(report).results().map(rule -> rule.group(1)).toList();
    // Warnings cannot decide: an overload without the location has one, and the missing method of
    // an interface has none.
    List<String> stale =
        RULE.matcher(rules)
            .results()
            .map(rule -> rule.group(1))
            .filter(name -> !checked.contains(name))
            .toList();
    if (!stale.isEmpty() || report.contains("ERROR :")) {
      throw new AssertionError("Byteman cannot apply the rules " + stale + ":\n" + report + rules);
    }
  }

  private String check(String rules) {
    ByteArrayOutputStream report = new ByteArrayOutputStream();
    try {
      // RuleCheck sees only the classes of its own loader.
      Class<?> type = classes.loadClass(RuleCheck.class.getName());
      Object check = type.getConstructor().newInstance();
      type.getMethod("setPrintStream", PrintStream.class)
          .invoke(check, new PrintStream(report, true, UTF_8));
      type.getMethod("addRule", String.class, String.class).invoke(check, "the test", rules);
      type.getMethod("checkRules").invoke(check);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(e);
    }
    return report.toString(UTF_8);
  }
}
