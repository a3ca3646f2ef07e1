package io.restante.messaging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.restante.client.concurrent.Deadline;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class OutgoingChannelTest {
  private final CountDownLatch sending = new CountDownLatch(1);
  private final CountDownLatch stored = new CountDownLatch(1);
  private final CompletableFuture<String> outcome = new CompletableFuture<>();
  private final OutgoingChannel channel =
      new OutgoingChannel(
          settings(Map.of("channel-name", "invoices", "queue", "invoices")),
          new ItemSender(message -> store(), event -> store(), envelope -> store()),
          new Payloads());

  @Test
  void closeLetsARunningSendFinish() throws Exception {
    channel.send(message());
    sending.await();
    Thread closing = new Thread(() -> channel.close(Deadline.in(Duration.ofMinutes(2))));
    closing.start();
    await()
        .forever()
        .until(() -> closing.getState() == Thread.State.TIMED_WAITING || outcome.isDone());

    stored.countDown();

    assertThat(outcome.get()).isEqualTo("ack");
    closing.join();
  }

  @Test
  void sendThatOutlastsTheDeadlineIsNacked() throws Exception {
    channel.send(message());
    sending.await();

    channel.close(Deadline.in(Duration.ZERO));

    assertThat(outcome.get()).isEqualTo("nack");
  }

  @Test
  void messageAfterTheCloseIsNacked() {
    channel.close(Deadline.in(Duration.ZERO));

    assertThat(channel.send(message())).isCompleted();

    assertThat(outcome).isCompletedWithValue("nack");
  }

  private void store() {
    sending.countDown();
    try {
      stored.await();
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  private Message<String> message() {
    return Message.of("1", () -> settle("ack"), reason -> settle("nack"));
  }

  private CompletableFuture<Void> settle(String how) {
    outcome.complete(how);
    return CompletableFuture.completedFuture(null);
  }

  private static ChannelSettings settings(Map<String, String> attributes) {
    return new ChannelSettings(
        (Config)
            Proxy.newProxyInstance(
                Config.class.getClassLoader(),
                new Class<?>[] {Config.class},
                (config, method, arguments) -> {
                  String value = attributes.get((String) arguments[0]);
                  return method.getName().equals("getValue") ? value : Optional.ofNullable(value);
                }));
  }
}
