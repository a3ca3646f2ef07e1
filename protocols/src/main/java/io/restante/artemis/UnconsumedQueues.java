package io.restante.artemis;

import io.restante.identifier.UnicodeText;
import io.restante.monitoring.overview.OverviewFinding;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Makes findings and warnings of the Artemis queues that have messages and no consumer. The fullest
 * queues get a finding each, and all others share one.
 */
final class UnconsumedQueues {

  private static final String REASON = "WAITING_IN_ARTEMIS";

  /** Leaves room for other reasons among the 100 findings of an overview. */
  private static final int MAX_NAMED = 20;

  private static final int MAX_WARNED = 1_000;
  private static final int MAX_NAME_LENGTH = 300;

  private static final Comparator<BrokerQueue> FULLEST_FIRST =
      Comparator.comparingLong(BrokerQueue::messages)
          .reversed()
          .thenComparing(UnconsumedQueues::keyOf);

  private final Consumer<String> log;

  /** A queue stays here until it is empty, so a consumer that polls repeats no warning. */
  private final Set<String> warned = new HashSet<>();

  private boolean hadOthers;

  UnconsumedQueues(Consumer<String> log) {
    this.log = log;
  }

  /** Returns the findings about these queues, and logs the new ones. */
  List<OverviewFinding> update(String resource, Stream<BrokerQueue> queues) {
    List<BrokerQueue> filled = queues.filter(queue -> queue.messages() > 0).toList();
    warned.retainAll(filled.stream().map(UnconsumedQueues::keyOf).collect(Collectors.toSet()));
    List<BrokerQueue> unconsumed =
        filled.stream().filter(queue -> queue.consumers() == 0).sorted(FULLEST_FIRST).toList();
    int named = Math.min(MAX_NAMED, unconsumed.size());
    List<OverviewFinding> findings = new ArrayList<>();
    for (BrokerQueue queue : unconsumed.subList(0, named)) {
      String detail = detailOf(queue);
      findings.add(
          new OverviewFinding(
              REASON, resource, queue.messages(), null, printable(queue.name()), detail));
      if (warned.size() < MAX_WARNED && warned.add(keyOf(queue))) {
        log.accept(detail);
      }
    }
    List<BrokerQueue> others = unconsumed.subList(named, unconsumed.size());
    if (!others.isEmpty()) {
      String detail =
          "In all, %d queues and subscriptions of Artemis have messages and no consumer. List them with \"restantectl artemis list\" on this node."
              .formatted(unconsumed.size());
      long messages = others.stream().mapToLong(BrokerQueue::messages).sum();
      findings.add(new OverviewFinding(REASON, resource, messages, null, null, detail));
      if (!hadOthers) {
        log.accept(detail);
      }
    }
    hadOthers = !others.isEmpty();
    return findings;
  }

  private static String keyOf(BrokerQueue queue) {
    return queue.broker() + "/" + queue.name();
  }

  private static String detailOf(BrokerQueue queue) {
    if (queue.peerBrokerId() != null) {
      return "Messages wait in Artemis for another node of its cluster (messages: %d, broker: %s, brokerId of that node: %s). Start that node. Then run \"restantectl artemis move --all\" there."
          .formatted(queue.messages(), queue.broker(), printable(queue.peerBrokerId()));
    }
    return "The %s \"%s\" of Artemis has messages and no consumer (messages: %d, broker: %s). Let all senders use Restante. Then run \"restantectl artemis move NAME\" with this name, on this node. See the guide \"Move from Artemis\"."
        .formatted(
            queue.isSubscription() ? "subscription" : "queue",
            printable(queue.name()),
            queue.messages(),
            queue.broker());
  }

  /** Keeps the backslashes of a subscription's name, so that an operator can copy it. */
  private static String printable(String name) {
    return UnicodeText.cut(name, MAX_NAME_LENGTH).replaceAll("\\p{Cc}", "?");
  }
}
