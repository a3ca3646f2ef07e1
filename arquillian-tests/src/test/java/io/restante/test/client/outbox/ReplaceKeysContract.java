package io.restante.test.client.outbox;

import static io.restante.client.outbox.OutboxState.REJECTED;
import static io.restante.test.client.outbox.Outboxes.awaitCount;
import static io.restante.test.client.outbox.Outboxes.awaitTransfers;
import static org.assertj.core.api.Assertions.assertThat;

import io.restante.client.outbox.Outbox;
import io.restante.test.mailbox.RestMailbox;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** An outbox never lets an old version replace a later one. */
abstract class ReplaceKeysContract extends OutboxContract {
  @Test
  void retryOfARejectedItemNeverReplacesALaterOne() throws SQLException {
    RestMailbox mailbox = domain.mailbox();
    Outbox outbox = outbox().start();
    outbox.send(envelope(mailbox, "job-v1").replacing("job_\"1"));
    outbox.send(envelope(mailbox, "other").replacing("job-\"1"));
    awaitCount(outbox, REJECTED, 2);
    mailbox.put(Map.of("acknowledgements", "OUTCOME")).expect(200);
    outbox.send(envelope(mailbox, "job-v2").replacing("job_\"1"));
    awaitTransfers(outbox);

    List<Boolean> retried =
        outbox.list(REJECTED, 0, 100).stream().map(item -> outbox.retry(item.id())).toList();
    awaitTransfers(outbox);

    assertThat(mailbox.pendingIds()).containsExactly("job-v2", "other");
    assertThat(retried).containsExactly(false, true);
    assertThat(outbox.delete(awaitFailure(outbox, REJECTED, "REPLACED").id())).isTrue();
  }
}
