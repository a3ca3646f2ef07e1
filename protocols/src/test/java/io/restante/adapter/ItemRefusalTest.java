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

    assertThat(new ItemRefusal(new MailboxAddress("chat", "bob"), full).getMessage())
        .contains("domain chat", "It is full.")
        .doesNotContain("bob");
    assertThat(new ItemRefusal(new QueueAddress("shop", "orders"), full).getMessage())
        .contains("orders");
  }
}
