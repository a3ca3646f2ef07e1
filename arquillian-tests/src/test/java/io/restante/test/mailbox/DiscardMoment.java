package io.restante.test.mailbox;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.durability.StoredMailbox;
import io.restante.test.fixture.TestDomain;
import io.restante.test.fixture.TestPrincipal;
import io.restante.test.harness.FaultServer;
import io.restante.test.harness.HeldMoment;
import io.restante.test.harness.Hold;
import io.restante.test.harness.OwnServer;
import io.restante.test.retention.Changes;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** The discard of a sender whose second batch has written its rows, and has not committed. */
public final class DiscardMoment implements HeldMoment {
  private static final int ENVELOPES = 900;
  private static final String RULE =
      """
      RULE hold a discard before its commit
      CLASS io.restante.mailbox.administration.SenderDiscard
      METHOD discard
      AT EXIT
      IF TRUE
      DO %s
      ENDRULE
      """;

  private final OwnServer own;
  private final Hold hold;
  private final RestMailbox mailbox;
  private final TestPrincipal sender;

  public DiscardMoment(OwnServer own, Path directory) {
    TestDomain domain = TestDomain.newDomain(own.admin(0));
    this.own = own;
    hold = new Hold(directory);
    mailbox = domain.mailbox(Map.of("maxPendingCountPerSender", ENVELOPES));
    sender = domain.sender();
  }

  @Override
  public void reach() {
    Changes.submit(mailbox.as(sender), "news", ENVELOPES, Map.of());
    mailbox.discardOf(sender.id(), 0, ENVELOPES).expect(200);
    FaultServer.rules().add(RULE.formatted(hold.action()));
    var unused = CompletableFuture.runAsync(() -> mailbox.discardOf(sender.id(), 500, ENVELOPES));
    hold.awaitThreads(1);
  }

  @Override
  public void verify() throws SQLException {
    assertThat(mailbox.acknowledge(sender.id(), "news-499", "news-500"))
        .containsExactly("ALREADY_DISCARDED", "COMMITTED");
    mailbox.as(sender).submit("later").expect(201);

    assertThat(mailbox.discardOf(sender.id(), 0, ENVELOPES).expect(200).text("discarded"))
        .isEqualTo("399");

    assertThat(mailbox.acknowledge(sender.id(), "news-500", "news-501"))
        .containsExactly("ALREADY_COMMITTED", "ALREADY_DISCARDED");
    assertThat(mailbox.pendingIds()).containsExactly("later");
    mailbox.requireConsistent();
    try (Connection database = own.openDatabase()) {
      assertThat(
              StoredMailbox.read(database, mailbox.domain(), mailbox.name()).assertSound().states())
          .hasSize(ENVELOPES + 1);
    }
  }
}
