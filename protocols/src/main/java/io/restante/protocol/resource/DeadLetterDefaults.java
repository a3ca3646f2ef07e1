package io.restante.protocol.resource;

import io.restante.access.Caller;
import io.restante.access.Capability;
import io.restante.access.service.AccessControl;
import io.restante.defaults.JmsPolicies;
import io.restante.engine.deadletter.DeadLetterRoute;
import io.restante.engine.pipeline.RequestDecision;
import io.restante.identifier.Address;
import io.restante.platform.config.LiveConfig;
import io.restante.platform.config.SettingsReader;
import io.restante.platform.config.WarningOnce;
import io.restante.platform.database.TransactionRetry;
import io.restante.platform.time.Ticker;
import io.restante.queue.QueueAddress;
import io.restante.queue.QueuePolicy;
import io.restante.queue.administration.QueueAdministration;
import io.restante.queue.service.QueueReader;
import io.restante.topic.GroupAddress;
import io.restante.topic.store.TopicDirectory;
import jakarta.annotation.PostConstruct;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;

/**
 * The settings of the queues and groups that JMS creates. With {@code
 * restante.jms.dead-letter-queues}, they name {@code DLQ} and {@code ExpiryQueue}, as in Artemis.
 */
@ApplicationScoped
public class DeadLetterDefaults {
  private static final String DEAD_LETTERS = "DLQ";
  private static final String EXPIRED = "ExpiryQueue";

  @Inject private SettingsReader settings;
  @Inject private Ticker ticker;
  @Inject private AccessControl access;
  @Inject private QueueAdministration queues;
  @Inject private TopicDirectory topics;
  @Inject private QueueReader reader;
  @Inject private TransactionRetry retry;

  private LiveConfig<Config> config;

  private record Config(boolean movesDeadLetters) {}

  @PostConstruct
  void start() {
    config =
        new LiveConfig<>(
            () -> new Config(settings.flag("restante.jms.dead-letter-queues", false)),
            ticker::nanos);
  }

  /** Creates this bean, so that a wrong setting fails the start. */
  public void prepare() {}

  /** Returns the policy of a new queue, and creates the queues that it names. */
  QueuePolicy ofQueue(Caller caller, QueueAddress queue) {
    return List.of(DEAD_LETTERS, EXPIRED).contains(queue.queue())
        ? JmsPolicies.QUEUE
        : JmsPolicies.QUEUE.toBuilder()
            .deadLetterQueue(target(caller, Capability.QUEUE_CONSUME, queue, DEAD_LETTERS))
            .expiryQueue(target(caller, Capability.QUEUE_CONSUME, queue, EXPIRED))
            .build();
  }

  /** Returns the {@code deadLetterQueue} of a new group, or null. Creates this queue. */
  String ofGroup(Caller caller, GroupAddress group) {
    // Only an administrator can protect the same parts in the target.
    if (config.get().movesDeadLetters() && !topics.require(group.topic()).protection().isEmpty()) {
      warn(group.topic(), DEAD_LETTERS, "it has protected parts");
      return null;
    }
    return target(caller, Capability.GROUP_CONSUME, group, DEAD_LETTERS);
  }

  /**
   * Returns a sentence if a source is {@code DLQ} or {@code ExpiryQueue}, and gets nothing. Returns
   * nothing while the database fails.
   */
  public Optional<String> whyUnfed(Address source) {
    if (!(source instanceof QueueAddress queue)
        || !List.of(DEAD_LETTERS, EXPIRED).contains(queue.queue())) {
      return Optional.empty();
    }
    RequestDecision<Boolean> isFed =
        RequestDecision.from(() -> retry.call(() -> reader.getsDeadLetters(queue)));
    return isFed.refusal() != null || isFed.result()
        ? Optional.empty()
        : Optional.of(
            "No queue or group moves messages to %s. Name it in their %s. For new ones, set restante.jms.dead-letter-queues."
                .formatted(queue.queue(), DeadLetterRoute.setting(queue.queue().equals(EXPIRED))));
  }

  private String target(Caller caller, Capability consumer, Address source, String name) {
    if (!config.get().movesDeadLetters()) {
      return null;
    }
    QueueAddress target = new QueueAddress(source.domain(), name);
    if (!access.allows(caller, consumer, source)
        || !access.allows(caller, Capability.QUEUE_ENQUEUE, target)) {
      warn(
          source instanceof GroupAddress group ? group.topic() : source,
          name,
          "its creator lacks " + consumer.text() + " on it, or queue:enqueue on the target");
      return null;
    }
    if (access.allows(caller, Capability.QUEUE_MANAGE, target)) {
      retry.run(() -> queues.ensure(caller, target, JmsPolicies.QUEUE));
    }
    return name;
  }

  private static void warn(Address source, String target, String why) {
    WarningOnce.log(
        "%s in the domain %s moves nothing to %s, because %s."
            .formatted(source.resource(), source.domain(), target, why));
  }
}
