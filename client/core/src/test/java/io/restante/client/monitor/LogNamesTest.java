package io.restante.client.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class LogNamesTest {
  @Test
  void onlyTheNameOfAMailboxIsHidden() {
    assertThat(LogNames.of("main/mailboxes/bob")).isEqualTo("main/mailboxes/*");
    assertThat(LogNames.of("main/topics/mailboxes/groups/a"))
        .isEqualTo("main/topics/mailboxes/groups/a");
  }
}
