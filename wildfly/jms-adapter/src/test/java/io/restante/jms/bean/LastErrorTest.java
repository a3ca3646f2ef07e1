package io.restante.jms.bean;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Logger;
import org.junit.jupiter.api.Test;

class LastErrorTest {
  @Test
  void onlyTheLogHidesTheNamesOfMailboxes() {
    String text = "chat/mailboxes/bob and mailboxes/eve.1 refuse, but not queues/orders";
    LastError error = new LastError("Mailer");
    List<String> lines = new CopyOnWriteArrayList<>();
    Logger log = Logger.getLogger(LastError.class.getName());
    log.setFilter(line -> !lines.add(line.getMessage()));
    try {
      error.set(text);
    } finally {
      log.setFilter(null);
    }

    assertThat(lines)
        .contains(
            "The message-driven bean Mailer has an error. chat/mailboxes/* and mailboxes/* refuse, but not queues/orders");
    assertThat(error.get().text()).isEqualTo(text);
  }
}
