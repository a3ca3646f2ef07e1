package io.restante.web.request;

import io.restante.access.Caller;
import io.restante.access.Capability;
import io.restante.access.service.AccessControl;
import io.restante.engine.body.ByteSemaphore;
import io.restante.engine.body.LargeMessageMemory;
import io.restante.error.NotFoundException;
import io.restante.error.ValidationFailedException;
import io.restante.platform.database.TransactionRetry;
import io.restante.queue.QueueAddress;
import io.restante.queue.QueuePolicy;
import io.restante.queue.service.QueueService;
import io.restante.topic.TopicAddress;
import io.restante.topic.service.TopicReader;
import io.restante.web.connection.SlowClients;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Map;
import java.util.concurrent.Semaphore;

/**
 * The limit and the memory of request bodies that may have a message above 1 MiB, or many smaller
 * ones.
 */
@ApplicationScoped
class LargeBodies {
  /** Enough for base64, and for a text in which many characters are escaped. */
  private static final int GROWTH = 2;

  /** Limits the requests that wait for memory, because each of them holds a request thread. */
  private final Semaphore waiting = new Semaphore(4);

  @Inject private AccessControl access;
  @Inject private QueueService queues;
  @Inject private TopicReader reader;
  @Inject private TransactionRetry retry;
  @Inject private LargeMessageMemory memory;

  /** Returns the limit that the target of a path allows, or 0 if the caller may not send to it. */
  long limitOfTarget(RequestFacts facts) {
    try {
      return GROWTH * (long) retry.call(() -> payloadLimit(facts.caller(), facts.parameters()));
    } catch (NotFoundException | ValidationFailedException noTarget) {
      return 0;
    }
  }

  /**
   * Waits for the memory to convert a body, and holds it until the request is answered.
   *
   * @throws RestanteException OVERLOADED if too many requests wait, or if it takes too long
   */
  ByteSemaphore.Share reserve(long bodyBytes) {
    if (!waiting.tryAcquire()) {
      throw ByteSemaphore.overloaded();
    }
    try {
      ByteSemaphore.Share share =
          memory.incoming().await(Math.min(bodyBytes, QueuePolicy.LARGEST_PAYLOAD_LIMIT));
      var unused = SlowClients.whenAnswered().thenRun(share::release);
      return share;
    } finally {
      waiting.release();
    }
  }

  private int payloadLimit(Caller caller, Map<String, String> path) {
    if (path.containsKey("queue")) {
      QueueAddress queue = new QueueAddress(path.get("domain"), path.get("queue"));
      return access.allows(caller, Capability.QUEUE_ENQUEUE, queue)
          ? queues.policy(queue).payloadLimitBytes()
          : 0;
    }
    TopicAddress topic = new TopicAddress(path.get("domain"), path.get("topic"));
    return access.allows(caller, Capability.TOPIC_PUBLISH, topic)
        ? reader.settings(topic).payloadLimitBytes()
        : 0;
  }
}
