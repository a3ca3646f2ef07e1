package io.restante.adapter;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.mailbox.MailboxAddress;
import io.restante.queue.QueueAddress;
import org.junit.jupiter.api.Test;

class ItemRefusalTest {
  @Test
  void textNamesAQueueButOnlyTheDomainOfAMailbox() {
    RestanteException full = new RestanteException(ErrorCode.RESOURCE_EXHAUSTED, "It is full.");

    assertThat(
            new ItemRefusal(new MailboxAddress("chat", "bob"), new SendLabel(17, "ID:1"), full)
                .getMessage())
        .contains("domain chat", "send 17 of the transaction (JMSMessageID ID:1)", "It is full.")
        .doesNotContain("bob");
    assertThat(
            new ItemRefusal(new QueueAddress("shop", "orders"), SendLabel.NONE, full).getMessage())
        .contains("orders");
  }
}
