package io.restante.test.client.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.client.session.SecureMessageClient;
import io.restante.client.session.SendLocks;
import io.restante.test.proxy.Fault;
import io.restante.test.proxy.ProxiedRequest;
import io.restante.testkit.ModelProtocol;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Two initiations cross. A proxy holds the losing one, while its sender changes to the winning
 * session.
 */
class SendLockIT {
  @AutoClose private final Devices devices = new Devices();
  private final CountDownLatch held = new CountDownLatch(1);
  private final CountDownLatch released = new CountDownLatch(1);
  @TempDir static Path directory;
  private Device winner;
  private Device loser;

  @Test
  void replyWaitsForTheSlowLosingInitiation() throws Exception {
    cross(builder -> {});
    FutureTask<Integer> reply = new FutureTask<>(() -> loser.chat.retry(winner.id()));
    Thread replying = new Thread(reply);
    replying.start();
    Device.await().until(() -> reply.isDone() || waitsForSendLock(replying));

    released.countDown();

    assertThat(reply.get(2, TimeUnit.MINUTES)).isOne();
    assertOneSession();
    assertThat(winner.events).contains("collided").doesNotContain("rejected");
  }

  @Test
  void loserSendsItsPendingMessagesAgainAtOnce() throws Exception {
    cross(builder -> {});

    released.countDown();

    winner.awaitPending("l1");
    assertOneSession();
  }

  @Test
  void newMessageOfTheLoserDoesNotOvertakeItsFirst() throws Exception {
    cross(builder -> {});
    loser.send(winner, "l2");

    released.countDown();

    Device.await().until(() -> winner.pending().contains("l2"));
    assertThat(winner.pending()).containsExactly("l1", "l2");
  }

  @Test
  void withoutTheSendLockSessionsSplitUntilTheyAreReset() throws Exception {
    cross(builder -> SendLocks.replace(builder, new Semaphore(2)));
    loser.chat.retry(winner.id());
    released.countDown();

    loser.send(winner, "l2");
    winner.awaitEvents("rejected", 1);
    winner.send(loser, "w2");
    // The late initiation has replaced the winner's session, so it has also sent w1 again.
    loser.awaitEvents("rejected", 2);
    assertThat(winner.pending()).containsExactly("l1");
    assertThat(loser.pending()).containsExactly("w1");

    winner.chat.reset(loser.id());
    loser.chat.reset(winner.id());
    winner.chat.retry(loser.id());
    loser.awaitPending("w1", "w2");
    loser.chat.retry(winner.id());
    winner.awaitPending("l1", "l2");
  }

  @Test
  void restartsDuringTheSwitchEndOnOneSession() throws Exception {
    cross(builder -> {});
    winner.restart();
    released.countDown();
    winner.awaitEvents("collided", 1);

    winner.restart();
    loser.restart();

    assertOneSession();
  }

  private void cross(Consumer<SecureMessageClient.Builder> settingsOfLoser) throws IOException {
    winner = devices.create().storedIn(directory);
    loser = devices.withFault("/envelopes", Devices.inTurn(this::hold)).storedIn(directory);
    winner.builder.protocol(numberedFrom(1));
    settingsOfLoser.accept(loser.builder.protocol(numberedFrom(100)));
    loser.start().send(winner, "l1");
    Device.await().until(() -> held.getCount() == 0);
    winner.start().send(loser, "w1");
    loser.awaitPending("w1");
  }

  private void hold(ProxiedRequest request) throws IOException, InterruptedException {
    held.countDown();
    released.await();
    Fault.NONE.apply(request);
  }

  private void assertOneSession() {
    loser.send(winner, "l2");
    winner.awaitPending("l1", "l2");
    winner.send(loser, "w2");
    loser.awaitPending("w1", "w2");
  }

  private static ModelProtocol numberedFrom(int first) {
    return new ModelProtocol(new AtomicInteger(first)::getAndIncrement);
  }

  private static boolean waitsForSendLock(Thread thread) {
    return thread.getState() == Thread.State.WAITING
        && Stream.of(thread.getStackTrace())
            .anyMatch(frame -> frame.getClassName().equals(Semaphore.class.getName()));
  }
}
