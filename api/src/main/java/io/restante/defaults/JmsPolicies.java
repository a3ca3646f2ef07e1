package io.restante.defaults;

import io.restante.queue.QueueOrdering;
import io.restante.queue.QueuePolicy;
import io.restante.queue.RetryJitter;
import io.restante.queue.RetryPolicy;
import io.restante.topic.GroupSettings;
import io.restante.topic.TopicSettings;
import io.restante.topic.WhenFull;

/**
 * The settings of resources that JMS creates. As in Artemis, a message has ten attempts without a
 * delay, each {@code JMSXGroupID} keeps its order, and a topic keeps what its subscriptions have
 * not finished. The definitions of {@code restantectl from-artemis} begin with the same settings.
 */
public final class JmsPolicies {

  /** The attempts of a message or an event. */
  public static final int MAX_ATTEMPTS = 10;

  /** Subscribers without a group, and readers over REST, have this time for a finished event. */
  private static final int RETAIN_SECONDS = 600;

  /** Two transactions can each receive as many messages as AMQP allows. */
  private static final int MAX_IN_FLIGHT = 20_000;

  private static final RetryPolicy IMMEDIATE_RETRY =
      new RetryPolicy(
          0, RetryPolicy.DEFAULT.maxMillis(), RetryPolicy.DEFAULT.factor(), RetryJitter.NONE);

  /** The policy of a queue. */
  public static final QueuePolicy QUEUE =
      QueuePolicy.builder()
          .maxAttempts(MAX_ATTEMPTS)
          .maxInFlightMessages(MAX_IN_FLIGHT)
          .retry(IMMEDIATE_RETRY)
          .ordering(QueueOrdering.STRICT_PER_KEY)
          .messageGroups(true)
          .payloadLimitBytes(QueuePolicy.LARGEST_PAYLOAD)
          .build();

  /** The settings of a topic. */
  public static final TopicSettings TOPIC = topic(TopicSettings.DEFAULT);

  /** The settings of the group of a subscription. */
  public static final GroupSettings GROUP = group(MAX_IN_FLIGHT, MAX_ATTEMPTS, IMMEDIATE_RETRY);

  /** The group of a subscription over AMQP, if its topic lacks the settings for JMS. */
  public static final GroupSettings GROUP_OF_OTHER_TOPIC =
      group(
          GroupSettings.DEFAULT.maxWindow(),
          GroupSettings.DEFAULT.maxAttempts(),
          GroupSettings.DEFAULT.retry());

  private JmsPolicies() {}

  private static TopicSettings topic(TopicSettings usual) {
    return new TopicSettings(
        usual.maxEvents(),
        usual.maxBytes(),
        QueuePolicy.LARGEST_PAYLOAD,
        WhenFull.DROP_FINISHED,
        RETAIN_SECONDS,
        usual.pinSeconds(),
        usual.maxGroups(),
        usual.latestPerKey(),
        usual.filterHeaders());
  }

  private static GroupSettings group(int maxWindow, int maxAttempts, RetryPolicy retry) {
    GroupSettings usual = GroupSettings.DEFAULT;
    return new GroupSettings(
        usual.filter(),
        QueueOrdering.STRICT_PER_KEY,
        usual.parkedHead(),
        maxWindow,
        usual.maxDeadLetters(),
        maxAttempts,
        usual.maxLeaseSeconds(),
        retry,
        null);
  }
}
