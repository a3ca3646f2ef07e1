package io.restante.engine.notification;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.Collections;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class NotificationPacerTest {
  private final AtomicInteger readers = new AtomicInteger();
  private final Queue<Runnable> steps = new ArrayDeque<>();
  private final NotificationPacer pacer = new NotificationPacer(readers::get, steps::add);

  @Test
  void tenThousandConsumersAreNotifiedAsFastAsTheyFinishTheirReads() {
    pacer.run(Collections.<Runnable>nCopies(10_000, readers::incrementAndGet));
    steps.remove().run();
    int notified = readers.getAndSet(0);
    assertThat(notified).isEqualTo(NotificationPacer.MAX_READERS + NotificationPacer.MIN_STEP);

    while (!steps.isEmpty()) {
      steps.remove().run();
      assertThat(readers).hasValueLessThanOrEqualTo(NotificationPacer.MAX_STEP);
      notified += readers.getAndSet(0);
    }

    assertThat(notified).isEqualTo(10_000);
  }

  @Test
  void singleConsumerDoesNotWaitBehindTheBacklog() {
    pacer.run(Collections.<Runnable>nCopies(10_000, readers::incrementAndGet));
    AtomicInteger notified = new AtomicInteger();

    pacer.run(List.of(notified::incrementAndGet));

    assertThat(notified).hasValue(1);
  }
}
