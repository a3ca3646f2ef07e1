package io.restante.test.ctl;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.compatibility.Baseline;
import io.restante.test.compatibility.ReleasedBuild;
import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The restantectl of the last release works with this server. */
@Tag("slow")
class ReleasedCtlIT {
  private static final String DEFINITIONS =
      """
      domains:
        %s:
          queues:
            orders: {maxAttempts: 3}
            tills: {forward: {queue: orders}}
          mailboxes: {bob: }
          topics: {prices: {groups: {billing: }}}
          collections: {stock: }
          schedules: {nightly: {cron: 30 2 1 1 *, send: {queue: tills, payload: 1}}}
      """;

  private final TestDomain domain = TestDomain.newDomain();
  @TempDir Path directory;
  private Ctl ctl;

  @BeforeEach
  void applyDefinitions() throws IOException {
    ctl = Ctl.of(domain, directory);
    Files.writeString(directory.resolve("shop.yaml"), DEFINITIONS.formatted(domain.domain()));
    released("apply shop.yaml");
  }

  @Test
  void sendsShowsReceivesAndDeletes() {
    released("send orders 17");
    released("send topics/prices 18 --type price");
    released("send mailboxes/bob hello");

    assertThat(released("status")).contains(domain.domain());
    assertThat(released("list queues")).contains("orders", "tills");
    assertThat(released("show mailbox bob")).contains("pendingCount");
    assertThat(released("receive orders")).contains("17");
    assertThat(released("receive prices/billing")).contains("18");
    assertThat(released("receive mailboxes/bob")).contains("hello");

    released("delete mailbox bob --yes");
    assertThat(ctl.json("list mailboxes").path("mailboxes")).isEmpty();
  }

  @Test
  void eachRestantectlFindsNoDifferenceToItsExport() throws IOException {
    String exported = released("export --domain " + domain.domain());
    Files.writeString(directory.resolve("export.yaml"), exported);

    assertThat(exported).contains("maxAttempts: 3", "billing", "stock", "nightly");
    assertThat(released("diff export.yaml --prune")).isEqualTo("No differences.\n");
    assertThat(ctl.reading(exported).ok("diff - --prune")).isEqualTo("No differences.\n");
  }

  private String released(String command) {
    Path jar = ReleasedBuild.file(Baseline.PREVIOUS, "restantectl.jar");
    return Program.java("-jar", jar.toString())
        .arguments(command.split(" ", -1))
        .variables(ctl.environment())
        .in(directory)
        .errorsApart()
        .run();
  }
}
