package io.restante.test.start;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.TestServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Reads a thread dump of the shared server, on which other tests have started more pools. */
@Tag("slow")
class ThreadNamesIT {
  private static final String OF_LIBRARIES = "restante-(watchdog|amqp (Accept|I/O-\\d+))";

  @Test
  void eachThreadOfRestanteHasANameFromTheTable() throws IOException {
    TestDomain domain = TestDomain.newDomain();
    String envelopes = domain.mailbox().path() + "/envelopes";
    domain.admin().post(envelopes, Map.of("messageId", "1", "body", "aGk=")).expect(201);
    domain.admin().get(envelopes).expect(200);

    List<String> names = TestServer.management().threadNames();

    String listed = namesOfTheTable();
    assertThat(names).noneMatch(name -> name.startsWith("EE-ManagedThreadFactory"));
    assertThat(names)
        .filteredOn(name -> name.startsWith("restante-") && !name.matches(OF_LIBRARIES))
        .doesNotHaveDuplicates()
        .anyMatch(name -> name.startsWith("restante-pipeline-"))
        .anyMatch(name -> name.startsWith("restante-answers-"))
        .allSatisfy(name -> assertThat(name).matches(listed));
  }

  private static String namesOfTheTable() throws IOException {
    String page = Files.readString(Path.of("../docs/internals/mechanisms.md"));
    Pattern job = Pattern.compile("`([a-z*-]+)`");
    return page.substring(page.indexOf("| job |"))
        .lines()
        .takeWhile(row -> !row.isEmpty())
        .flatMap(row -> job.matcher(row.split("\\|", 3)[1]).results())
        .map(name -> name.group(1).replace("*", ".+"))
        .collect(Collectors.joining("|", "restante-(", ")-\\d+"));
  }
}
