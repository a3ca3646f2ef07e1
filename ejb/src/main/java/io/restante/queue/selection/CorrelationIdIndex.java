package io.restante.queue.selection;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.restante.access.Protection;
import io.restante.engine.selector.MessageFields;
import io.restante.platform.database.TransactionRetry;
import io.restante.platform.job.RunBudget;
import io.restante.platform.keys.KeyRing;
import io.restante.queue.message.MessageKey;
import io.restante.queue.store.MessageListStore;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Finds messages by their correlation id, with an index that is built on demand. A receive that
 * selects a correlation id extends the index, for all consumers of the queue. So sends and
 * acknowledgements do nothing for it (ADR 57).
 */
@ApplicationScoped
class CorrelationIdIndex {
  /** With up to this many new messages, a receive decrypts them, which is cheaper than a commit. */
  private static final int MAX_UNINDEXED = 16;

  private static final int HASH_BYTES = 16;
  private static final String FINGERPRINTED_TEXT = "correlation probe";
  private static final String UNREADABLE = "unreadable correlation ";
  private static final int PRUNE_BATCH_SIZE = 1_000;
  private static final int USUAL_PRUNE_BATCHES = 50;
  private static final MessageKey FIRST = new MessageKey(0, 0);

  @Inject private CorrelationStore store;
  @Inject private MessageListStore lists;
  @Inject private MessageHeadReader heads;
  @Inject private TransactionRetry retry;
  @Inject private KeyRing keys;

  /** Where the next run of the timer continues. */
  private volatile MessageKey pruned = FIRST;

  /**
   * The index of a queue as this node can use it.
   *
   * @param stored null if the queue has no index
   * @param key the number of the hashing key among those of this node
   * @param end 0 if the queue has no index, or this node lacks its key
   */
  private record IndexState(long queueId, CorrelationStore.IndexEnd stored, int key, long end) {}

  /**
   * Returns the next messages that may have an id. If the index lacks too many messages, it extends
   * the index by one step instead, and returns nothing.
   */
  Optional<MessageListStore.SearchResult> next(MessageKey after, long last, String id, int limit) {
    IndexState index = index(after.queueId());
    if (after.sequence() < index.end()) {
      return Optional.of(
          store.find(
              after,
              Math.min(last, index.end()),
              List.of(hash(index, id), hash(index, null)),
              limit));
    }
    MessageListStore.SearchResult few =
        lists.unfinishedUpTo(after.queueId(), after.sequence(), last, MAX_UNINDEXED + 1);
    if (few.complete()) {
      return Optional.of(few);
    }
    extend(index, last);
    return Optional.empty();
  }

  /**
   * Deletes rows of finished messages. A run looks at a limited number of rows, and goes on beyond
   * it only while it finds such rows.
   */
  void prune(RunBudget budget) {
    int steps = 0;
    CorrelationStore.PruneStep step;
    do {
      step = store.prune(pruned, PRUNE_BATCH_SIZE);
      pruned = step.last().orElse(FIRST);
    } while (step.last().isPresent()
        && (++steps < USUAL_PRUNE_BATCHES || step.deleted() > 0)
        && budget.allowsMore());
  }

  private IndexState index(long queueId) {
    CorrelationStore.IndexEnd stored = store.end(queueId).orElse(null);
    List<byte[]> fingerprints = hashes(FINGERPRINTED_TEXT);
    for (int key = 0; stored != null && key < fingerprints.size(); key++) {
      if (Arrays.equals(fingerprints.get(key), stored.keyFingerprint())) {
        return new IndexState(queueId, stored, key, stored.sequence());
      }
    }
    return new IndexState(queueId, stored, 0, 0);
  }

  private void extend(IndexState index, long last) {
    MessageHeadReader.Step step =
        heads.next(
            new MessageKey(index.queueId(), index.end()), last, MessageHeadReader.STEP_LIMIT);
    Map<MessageKey, byte[]> hashes = new LinkedHashMap<>();
    for (MessageHeadReader.MessageWithHead read : step.read()) {
      if (read.head() == null) {
        hashes.put(read.message().key(), hash(index, null));
      } else if (QueueSelector.fields(read.message(), read.head(), Protection.NONE)
              .apply(MessageFields.CORRELATION_ID)
          instanceof String id) {
        hashes.put(read.message().key(), hash(index, id));
      }
    }
    CorrelationStore.IndexEnd end =
        new CorrelationStore.IndexEnd(step.last(), hashes(FINGERPRINTED_TEXT).get(index.key()));
    retry.run(() -> store.extend(index.queueId(), index.stored(), end, hashes));
  }

  /**
   * Returns the hash of a row.
   *
   * @param id null for a message that cannot be decrypted. Each receive finds such a message
   */
  private byte[] hash(IndexState index, String id) {
    String text =
        id == null
            ? UNREADABLE + index.queueId()
            : KeyRing.purpose("correlation " + index.queueId() + ' ', id);
    return hashes(text).get(index.key());
  }

  private List<byte[]> hashes(String text) {
    return keys.hashes(text.getBytes(UTF_8)).stream()
        .map(hash -> Arrays.copyOf(hash, HASH_BYTES))
        .toList();
  }
}
