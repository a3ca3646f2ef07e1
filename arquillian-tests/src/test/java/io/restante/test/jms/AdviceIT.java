package io.restante.test.jms;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.restante.ctl.Restantectl;
import io.restante.ctl.terminal.Terminal;
import io.restante.test.harness.JmsServer;
import io.restante.test.harness.Management;
import io.restante.test.harness.OnJmsServer;
import io.restante.test.harness.OwnServer;
import io.restante.test.harness.RestClient;
import io.restante.test.queue.RestQueue;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.apache.camel.component.jms.JmsComponent;
import org.apache.qpid.jms.JmsConnectionFactory;
import org.jboss.dmr.ModelNode;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.asset.EmptyAsset;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.exporter.ZipExporter;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.jms.core.JmsTemplate;

/**
 * Follows each advice of {@code from-artemis} that changes an archive, and runs the result.
 *
 * <p>The application is in the resources {@code advice}. There, {@code [[words|before|after]]} is
 * the change that the finding with these words asks for. {@code @Property(name=value)} is short for
 * an activation property.
 */
@OnJmsServer
class AdviceIT {
  private static final Pattern CHANGE = Pattern.compile("(?s)\\[\\[(.*?)[|](.*?)[|](.*?)]]");
  private static final String BEFORE = "$2";
  private static final String AFTER = "$3";
  private static final List<String> WORDS =
      List.of(
          "xa",
          "annotated",
          "described",
          "far",
          "local",
          "browsed",
          "bytes",
          "selected",
          "prefixed",
          "news");

  private final OwnServer own = JmsServer.running();
  private final Set<String> findings = new LinkedHashSet<>();
  @TempDir Path directory;

  @Test
  void applicationThatFollowsEachAdviceHasNoProblemAndWorks() throws IOException {
    WebArchive before = shop(BEFORE);
    WebArchive after = shop(AFTER);

    assertThat(check(before, 1)).contains(findings).doesNotContain("secret");
    assertThat(check(after, 0)).doesNotContain(findings);
    try (Management management = own.management(0)) {
      management.deploy(after);
      try {
        assertEachWordArrives();
      } finally {
        management.remove(after.getName());
      }
    }
  }

  @Test
  void commonLibrariesAreOnlyANote() throws URISyntaxException {
    WebArchive archive = ShrinkWrap.create(WebArchive.class, "libraries.war");
    for (Class<?> type :
        List.of(JmsTemplate.class, JmsComponent.class, JmsConnectionFactory.class)) {
      archive.addAsLibrary(
          new File(type.getProtectionDomain().getCodeSource().getLocation().toURI()));
    }

    assertThat(check(archive, 0)).contains("NOTE a library", "spring-jms", "camel-jms", "qpid-jms");
  }

  private void assertEachWordArrives() {
    Application.patiently()
        .untilAsserted(
            () ->
                assertThat(own.admin(0).get("/admin/beans").json().path("beans"))
                    .filteredOn(bean -> bean.path("application").asText().equals("advice"))
                    .hasSize(4)
                    .allMatch(bean -> bean.hasNonNull("source")));
    RestClient.at(own.rootUri(0).resolve("/advice")).get("/").expect(200);
    List<String> arrived = new ArrayList<>();
    Application.patiently()
        .untilAsserted(
            () -> {
              arrived.addAll(
                  Application.takeTexts(RestQueue.named(own.admin(0), "main", "advice.done")));
              assertThat(arrived).containsExactlyInAnyOrderElementsOf(WORDS);
            });
  }

  private WebArchive shop(String version) throws IOException {
    Path classes = compile(text("Shop.java", version));
    WebArchive archive =
        ShrinkWrap.create(WebArchive.class, "advice.war")
            .setManifest(new StringAsset(text("MANIFEST.MF", version)))
            .setWebXML(new StringAsset(text("web.xml", version)))
            .addAsWebInfResource(new StringAsset(text("jboss-ejb3.xml", version)), "jboss-ejb3.xml")
            .addAsWebInfResource(EmptyAsset.INSTANCE, "beans.xml");
    try (Stream<Path> files = Files.list(classes)) {
      files.forEach(file -> archive.addAsResource(file.toFile()));
    }
    return archive;
  }

  /** Gives each class a file with the common imports, because an MDB must be a top-level class. */
  private Path compile(String source) throws IOException {
    Path classes = Files.createTempDirectory(directory, "classes");
    List<String> arguments =
        new ArrayList<>(List.of("-proc:none", "--release=25", "-d", classes.toString()));
    String[] importsAndTypes = source.split("\n\n", 2);
    for (String type : importsAndTypes[1].split("(?<=\n})\n\n", -1)) {
      Path file = directory.resolve(type.replaceFirst("(?s).*public class (\\w+).*", "$1.java"));
      arguments.add(Files.writeString(file, importsAndTypes[0] + type).toString());
    }
    ByteArrayOutputStream errors = new ByteArrayOutputStream();
    int result =
        ToolProvider.getSystemJavaCompiler()
            .run(null, errors, errors, arguments.toArray(String[]::new));
    assertThat(result).as(errors.toString(UTF_8)).isZero();
    return classes;
  }

  /** Returns a file of the application, and collects the findings that it expects. */
  private String text(String file, String version) throws IOException {
    String text =
        Files.readString(Path.of("src/test/resources/advice", file + ".txt")).replace("\r", "");
    CHANGE.matcher(text).results().forEach(change -> findings.add(change.group(1)));
    return CHANGE
        .matcher(text)
        .replaceAll(version)
        .replaceAll(
            "@Property[(](\\w+)=(.*?)[)]",
            "@ActivationConfigProperty(propertyName = \"$1\", propertyValue = \"$2\")");
  }

  private String check(WebArchive archive, int exitCode) {
    archive.as(ZipExporter.class).exportTo(directory.resolve(archive.getName()).toFile(), true);
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    Terminal terminal = new Terminal(InputStream.nullInputStream(), out, out, Map.of(), directory);
    int result = Restantectl.run(terminal, "from-artemis", stockConfiguration(), archive.getName());
    assertThat(result).as(out.toString(UTF_8)).isEqualTo(exitCode);
    return out.toString(UTF_8);
  }

  private String stockConfiguration() {
    ModelNode read = Management.operation("read-attribute", "core-service", "server-environment");
    read.get("name").set("home-dir");
    try (Management management = own.management(0)) {
      return management.execute(read).asString() + "/standalone/configuration/standalone-full.xml";
    }
  }
}
