package io.restante.protocol.resource;

import io.restante.engine.body.LargeMessageMemory;
import io.restante.queue.QueuePolicy;
import io.restante.queue.RetryJitter;
import io.restante.queue.RetryPolicy;
import io.restante.topic.GroupSettings;
import io.restante.topic.TopicSettings;
import io.restante.topic.WhenFull;

/**
 * The settings of resources that JMS creates. As in Artemis, a message has ten attempts without a
 * delay, and a topic keeps what its subscriptions have not finished.
 */
public final class JmsPolicies {

  static final int MAX_ATTEMPTS = 10;

  /** Subscribers without a group, and readers over REST, have this time for a finished event. */
  private static final int RETAIN_SECONDS = 600;

  /** Two transactions can each receive as many messages as AMQP allows. */
  private static final int MAX_IN_FLIGHT = 20_000;

  private static final RetryPolicy IMMEDIATE_RETRY =
      new RetryPolicy(
          0, RetryPolicy.DEFAULT.maxMillis(), RetryPolicy.DEFAULT.factor(), RetryJitter.NONE);

  public static final QueuePolicy QUEUE =
      QueuePolicy.builder()
          .maxAttempts(MAX_ATTEMPTS)
          .maxInFlightMessages(MAX_IN_FLIGHT)
          .retry(IMMEDIATE_RETRY)
          .payloadLimitBytes(LargeMessageMemory.THRESHOLD_BYTES)
          .build();
  public static final TopicSettings TOPIC = topic(TopicSettings.DEFAULT);
  public static final GroupSettings GROUP = group(GroupSettings.DEFAULT);

  private JmsPolicies() {}

  private static TopicSettings topic(TopicSettings usual) {
    return new TopicSettings(
        usual.maxEvents(),
        usual.maxBytes(),
        LargeMessageMemory.THRESHOLD_BYTES,
        WhenFull.DROP_FINISHED,
        RETAIN_SECONDS,
        usual.pinSeconds(),
        usual.maxGroups(),
        usual.latestPerKey(),
        usual.filterHeaders());
  }

  private static GroupSettings group(GroupSettings usual) {
    return new GroupSettings(
        usual.filter(),
        usual.ordering(),
        usual.parkedHead(),
        MAX_IN_FLIGHT,
        usual.maxDeadLetters(),
        MAX_ATTEMPTS,
        usual.maxLeaseSeconds(),
        IMMEDIATE_RETRY);
  }
}
