package io.restante.client.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.mailbox.EnvelopeKind;
import io.restante.mailbox.PendingEnvelope;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/**
 * Reads the envelopes that the clients of releases 2 to 6 have encrypted. These clients recorded no
 * outcomes. Each line of {@code envelopes.txt} has the id and the body of an envelope:
 *
 * <ol>
 *   <li>the message "decided"
 *   <li>the message "undecided ü"
 *   <li>a copy of the second message
 *   <li>a body that no client can read
 *   <li>another copy of the second message
 *   <li>the message "unread"
 * </ol>
 *
 * <p>The store beside this file is that of the receiver, which had the same release. It has read
 * the first four envelopes, and has committed the first message.
 */
class ReleasedEnvelopesTest extends OfflineCase {
  static final List<String> RELEASES =
      List.of("4842a87", "448516b9", "915ec8f3", "bc8a6412", "e6e9647f");

  @ParameterizedTest
  @FieldSource("RELEASES")
  void newClientReadsTheEnvelopesOfAReleasedSender(String release) throws IOException {
    envelopesOf(release).forEach(this::arrive);

    assertThat(pending()).containsExactly("decided", "undecided ü", "unread");
    assertThat(events).containsExactly("rejected");
  }

  @ParameterizedTest
  @FieldSource("RELEASES")
  void upgradedClientDecryptsNothingTwiceAndLeavesTheRejectedEnvelope(String release)
      throws IOException {
    List<PendingEnvelope> envelopes = envelopesOf(release);
    openCopy(conversationOf(release));

    envelopes.forEach(this::arrive);

    assertThat(pending()).containsExactly("undecided ü", "unread");
    assertThat(events).isEmpty();
    assertThat(store.sessions().of(ALICE).bytes()[0]).as("decryptions").isEqualTo((byte) 5);
    assertThat(store.envelopes().due(10)).containsExactly(envelopes.get(0).identity());
    assertThat(store.outcomes().due(10))
        .containsExactlyInAnyOrder(envelopes.get(1).identity(), envelopes.get(2).identity());
  }

  private static Path conversationOf(String release) {
    return StoreFixture.folderOf(release).resolve("conversation");
  }

  private static List<PendingEnvelope> envelopesOf(String release) throws IOException {
    List<PendingEnvelope> envelopes = new ArrayList<>();
    for (String line : Files.readAllLines(conversationOf(release).resolve("envelopes.txt"))) {
      String[] idAndBody = line.split(" ", -1);
      envelopes.add(
          new PendingEnvelope(
              ALICE,
              idAndBody[0],
              envelopes.size() + 1,
              EnvelopeKind.MESSAGE,
              StoreFixture.WRITTEN,
              null,
              1,
              null,
              HexFormat.of().parseHex(idAndBody[1]),
              false));
    }
    return envelopes;
  }
}
