package io.restante.testkit;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toList;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.restante.testkit.MailboxUnderTest.Received;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * The order of envelopes. For each sender and mailbox, envelopes are drained in the order in which
 * their submits returned, and each is in exactly one drain. There is no guarantee across senders or
 * mailboxes.
 */
public abstract class MailboxOrderingContract {

  private static final int PRODUCERS = 16;
  private static final int LIMIT_MINUTES = 10;
  private static final int ALL = 100;

  /** Returns the implementation, which is the same for all tests of a class. */
  protected abstract MailboxUnderTest mailboxes();

  /** Returns how many envelopes each of the 16 concurrent senders submits to a mailbox. */
  protected int envelopesPerSender() {
    return 200;
  }

  @Test
  public void drainOfAnEmptyMailboxReturnsNothing() {
    assertEquals(List.of(), mailboxes().drain(mailboxes().newMailbox(), ALL));
  }

  @Test
  public void fiftyEnvelopesAreDrainedInTheOrderOfTheirSubmits() {
    String mailbox = mailboxes().newMailbox();
    submit(0, mailbox, 0, 50);

    List<Received> drained = mailboxes().drain(mailbox, ALL);

    assertStreams(drained, 1, 50);
    assertEquals(List.of(), mailboxes().drain(mailbox, ALL));
  }

  @Test
  public void severalDrainsWithSubmitsBetweenThemKeepTheOrder() {
    String mailbox = mailboxes().newMailbox();
    List<Received> drained = new ArrayList<>();
    for (int round = 0; round < 5; round++) {
      submit(0, mailbox, 10 * round, 10 * round + 10);
      drained.addAll(mailboxes().drain(mailbox, 7));
    }

    drained.addAll(drainAll(mailbox, 7));

    assertStreams(drained, 1, 50);
  }

  @Test
  public void envelopesOfInterleavedSendersKeepTheOrderOfEachSender() {
    String mailbox = mailboxes().newMailbox();
    for (int i = 0; i < 20; i++) {
      for (int sender = 0; sender < 3; sender++) {
        submit(sender, mailbox, i, i + 1);
      }
    }

    assertStreams(drainAll(mailbox, 7), 3, 20);
  }

  @Test
  public void envelopesOfOneSenderKeepTheirOrderInEachOfTwoMailboxes() {
    String first = mailboxes().newMailbox();
    String second = mailboxes().newMailbox();
    for (int i = 0; i < 20; i++) {
      submit(0, first, i, i + 1);
      submit(0, second, i, i + 1);
    }

    assertStreams(drainAll(first, 6), 1, 20);
    assertStreams(drainAll(second, 9), 1, 20);
  }

  @Test
  public void concurrentSubmitsAreAllStoredInTheOrderOfEachSender() throws Exception {
    String first = mailboxes().newMailbox();
    String second = mailboxes().newMailbox();
    together(
        IntStream.range(0, PRODUCERS)
            .<Callable<Integer>>mapToObj(
                sender ->
                    () -> {
                      for (int i = 0; i < envelopesPerSender(); i++) {
                        submit(sender, first, i, i + 1);
                        submit(sender, second, i, i + 1);
                      }
                      return sender;
                    })
            .toList());

    assertStreams(drainAll(first, ALL), PRODUCERS, envelopesPerSender());
    assertStreams(drainAll(second, ALL), PRODUCERS, envelopesPerSender());
  }

  @Test
  public void drainsDuringConcurrentSubmitsReturnEachEnvelopeOnceAndInOrder() throws Exception {
    String mailbox = mailboxes().newMailbox();
    AtomicInteger producing = new AtomicInteger(PRODUCERS);
    List<Callable<List<Received>>> works = new ArrayList<>();
    IntStream.range(0, PRODUCERS)
        .forEach(sender -> works.add(() -> produce(sender, mailbox, producing)));
    works.add(() -> drainWhile(mailbox, producing));

    List<Received> drained = together(works).get(PRODUCERS);

    assertStreams(drained, PRODUCERS, envelopesPerSender());
  }

  private static <T> List<T> together(List<Callable<T>> tasks) throws Exception {
    ExecutorService threads = Executors.newFixedThreadPool(tasks.size());
    try {
      List<T> results = new ArrayList<>();
      for (Future<T> task : threads.invokeAll(tasks, LIMIT_MINUTES, TimeUnit.MINUTES)) {
        results.add(task.get());
      }
      return results;
    } finally {
      threads.shutdownNow();
    }
  }

  private List<Received> produce(int sender, String mailbox, AtomicInteger producing) {
    try {
      submit(sender, mailbox, 0, envelopesPerSender());
      return List.of();
    } finally {
      producing.decrementAndGet();
    }
  }

  private List<Received> drainWhile(String mailbox, AtomicInteger producing) {
    List<Received> drained = new ArrayList<>();
    while (producing.get() > 0) {
      drained.addAll(mailboxes().drain(mailbox, 30));
    }
    drained.addAll(drainAll(mailbox, ALL));
    return drained;
  }

  private void submit(int sender, String mailbox, int from, int to) {
    for (String id : ids(sender, from, to)) {
      mailboxes().submit(mailboxes().sender(sender), mailbox, id, body(id));
    }
  }

  private List<Received> drainAll(String mailbox, int limit) {
    List<Received> all = new ArrayList<>();
    List<Received> some = mailboxes().drain(mailbox, limit);
    while (!some.isEmpty()) {
      assertTrue(some.size() <= limit, "A drain has returned more envelopes than its limit.");
      all.addAll(some);
      some = mailboxes().drain(mailbox, limit);
    }
    return all;
  }

  /** Fails unless the envelopes of each sender are complete, without duplicates and in order. */
  private void assertStreams(List<Received> drained, int senders, int each) {
    Map<String, List<String>> streams =
        drained.stream()
            .collect(groupingBy(Received::sender, mapping(Received::messageId, toList())));
    assertEquals(senders, streams.size(), "number of senders");
    for (int sender = 0; sender < senders; sender++) {
      assertEquals(ids(sender, 0, each), streams.get(mailboxes().sender(sender)));
    }
    drained.forEach(MailboxOrderingContract::hasItsOwnBody);
  }

  private static void hasItsOwnBody(Received envelope) {
    assertArrayEquals(body(envelope.messageId()), envelope.body());
  }

  private static List<String> ids(int sender, int from, int to) {
    return IntStream.range(from, to).mapToObj(i -> "s" + sender + "-" + i).toList();
  }

  private static byte[] body(String id) {
    return ("body of " + id).getBytes(StandardCharsets.UTF_8);
  }
}
