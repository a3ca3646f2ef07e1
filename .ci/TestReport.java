import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;

/**
 * Prints the slowest test classes and the skipped, repeated and failed tests of a run, from the
 * reports of Surefire and Failsafe. The arguments are the project's directory and the start of the
 * run. Older reports are ignored.
 */
class TestReport {
  private static final int SLOWEST = 20;

  /** A test prints a line with this beginning if it repeats a workload. */
  private static final String REPEATED = "[repeated] ";

  private record TestClass(String name, int tests, double seconds) {}

  public static void main(String[] arguments) throws Exception {
    List<TestClass> classes = new ArrayList<>();
    List<String> failed = new ArrayList<>();
    List<String> skipped = new ArrayList<>();
    List<String> repeated = new ArrayList<>();
    for (File report : reports(Path.of(arguments[0]), Instant.parse(arguments[1]))) {
      Element suite =
          DocumentBuilderFactory.newInstance()
              .newDocumentBuilder()
              .parse(report)
              .getDocumentElement();
      classes.add(
          new TestClass(
              suite.getAttribute("name"),
              Integer.parseInt(suite.getAttribute("tests")),
              // Surefire leaves the attribute out if it does not know the time.
              suite.hasAttribute("time") ? Double.parseDouble(suite.getAttribute("time")) : 0));
      NodeList tests = suite.getElementsByTagName("testcase");
      for (int i = 0; i < tests.getLength(); i++) {
        Element test = (Element) tests.item(i);
        String name = test.getAttribute("classname") + " " + test.getAttribute("name");
        if (has(test, "failure") || has(test, "error")) {
          failed.add(name);
        } else if (test.getElementsByTagName("skipped").item(0) instanceof Element reason) {
          String text = reason.getAttribute("message") + "\n" + reason.getTextContent();
          skipped.add(name + ": " + text.strip().lines().findFirst().orElse("no reason"));
        }
      }
      suite
          .getTextContent()
          .lines()
          .map(String::strip)
          .filter(line -> line.startsWith(REPEATED))
          .forEach(line -> repeated.add(line.substring(REPEATED.length())));
    }
    if (classes.isEmpty()) {
      return;
    }
    classes.sort(Comparator.comparingDouble(TestClass::seconds).reversed());
    List<TestClass> slowest = classes.subList(0, Math.min(SLOWEST, classes.size()));
    System.out.println("Slowest test classes:");
    System.out.println("seconds  tests  class");
    slowest.forEach(c -> System.out.println(line(c)));
    System.out.println(line(sum("sum of these " + slowest.size(), slowest)));
    System.out.println(line(sum("sum of all " + classes.size(), classes)));
    list("Skipped tests:", skipped);
    list("Repeated workloads:", repeated);
    list("Failed tests:", failed);
  }

  private static void list(String title, List<String> lines) {
    if (!lines.isEmpty()) {
      System.out.println(title);
      lines.stream().sorted().forEach(System.out::println);
    }
  }

  private static List<File> reports(Path project, Instant start) throws IOException {
    try (Stream<Path> poms =
        Files.find(project, 4, (file, attributes) -> file.endsWith("pom.xml"))) {
      return poms.map(pom -> pom.resolveSibling("target"))
          .flatMap(
              target ->
                  Stream.of(target.resolve("surefire-reports"), target.resolve("failsafe-reports")))
          .map(
              directory ->
                  directory.toFile().listFiles((ignored, name) -> name.matches("TEST-.*[.]xml")))
          // The list is null if the module has no such tests.
          .filter(files -> files != null)
          .flatMap(Stream::of)
          .filter(file -> file.lastModified() >= start.toEpochMilli())
          .toList();
    }
  }

  private static boolean has(Element test, String child) {
    return test.getElementsByTagName(child).getLength() > 0;
  }

  private static TestClass sum(String name, List<TestClass> classes) {
    return new TestClass(
        name,
        classes.stream().mapToInt(TestClass::tests).sum(),
        classes.stream().mapToDouble(TestClass::seconds).sum());
  }

  private static String line(TestClass c) {
    return String.format(Locale.ROOT, "%7.1f  %5d  %s", c.seconds(), c.tests(), c.name());
  }
}
