package io.restante.delivery.transfer;

import io.restante.access.Protection;
import io.restante.platform.backoff.BackOff;
import io.restante.platform.backoff.SendReport;
import io.restante.platform.database.entity.EntityLookup;
import io.restante.queue.store.QueueEntry;
import io.restante.queue.store.QueueStore;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jboss.logging.Logger;

/**
 * Stores each {@link Forward} and its back-off in table {@code queue_forward}, by the id of the
 * queue. A batch locks the row alone, in a short transaction. If a node dies during a probe of a
 * failing target, the next probe begins after 60 seconds.
 */
@Stateless
public class ForwardStore {
  private static final Logger LOG = Logger.getLogger("io.restante.transfer.ForwardStore");
  private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(60);
  private static final String SOURCE =
      """
      select new io.restante.delivery.transfer.SourceQueue(
          new io.restante.queue.store.QueueEntry(
            q.id, new io.restante.queue.QueueAddress(d.name, q.name), q.incarnation, q.protection),
          q.createdAt, q.maxLeaseSeconds, f)
        from Forward f join Queue q on q.id = f.queueId join Domain d on d.id = q.domainId
        where f.queueId = :id
      """;

  @PersistenceContext private EntityManager entities;
  @Inject private QueueStore queues;
  @Inject private Clock clock;

  @TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
  public List<Forward> after(long queueId, int limit) {
    return entities
        .createQuery(
            "select f from Forward f where f.queueId > :after order by f.queueId", Forward.class)
        .setParameter("after", queueId)
        .setMaxResults(limit)
        .getResultList();
  }

  @TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
  public Optional<SourceQueue> read(long queueId) {
    return entities
        .createQuery(SOURCE, SourceQueue.class)
        .setParameter("id", queueId)
        .getResultList()
        .stream()
        .findFirst();
  }

  /**
   * Returns true if the target is in this installation, and lacks a protected part of the source.
   * Reads without a lock, and only if the source has such parts.
   */
  @TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
  public boolean uncoversParts(SourceQueue source) {
    Protection parts = source.entry().protection();
    ForwardTarget target = source.forward().target();
    return !parts.isEmpty()
        && target.peer() == null
        && queues
            .find(target.address())
            .filter(found -> !found.protection().includes(parts))
            .isPresent();
  }

  /** Returns true if a message of the queue is leased. Takes no lock. */
  public boolean hasLeases(QueueEntry source) {
    return queues.read(source).filter(queue -> queue.counters().inFlightMessages() > 0).isPresent();
  }

  public Optional<Forward> lock(long queueId) {
    return Optional.ofNullable(EntityLookup.lock(entities, Forward.class, queueId));
  }

  public void add(Forward forward) {
    entities.persist(forward);
  }

  /** Writes the changed forwards, so that SQL in the same transaction reads them. */
  public void flush() {
    entities.flush();
  }

  public void delete(Forward locked) {
    entities.remove(locked);
  }

  /**
   * Begins a probe. Returns nothing if the forward has changed since it was read: another node may
   * have been first.
   */
  public Optional<Forward> beginProbe(Forward read) {
    Optional<Forward> unchanged =
        lockAgain(read)
            .filter(forward -> forward.backOff().revision() == read.backOff().revision());
    unchanged.ifPresent(
        forward ->
            forward.changeBackOff(
                forward.backOff().withProbeAt(clock.instant().plus(PROBE_TIMEOUT))));
    return unchanged;
  }

  public void retry(long queueId) {
    lock(queueId)
        .ifPresent(
            forward -> forward.changeBackOff(forward.backOff().withProbeAt(clock.instant())));
  }

  /** Stores the result of a batch. Logs the begin and the end of a back-off. */
  public void apply(QueueEntry source, Forward begun, SendReport result) {
    String subject =
        "The forward of the queue " + source.address().domain() + "/" + source.address().queue();
    lockAgain(begun)
        .ifPresent(
            forward -> {
              BackOff before = forward.backOff();
              forward.changeBackOff(
                  before.after(result, begun.backOff().revision(), clock.instant()));
              forward.backOff().logChange(before, LOG, subject);
            });
  }

  /** Locks a forward that was read before. Returns nothing if it does not exist any more. */
  private Optional<Forward> lockAgain(Forward read) {
    return lock(read.queueId()).filter(read::isSame);
  }
}
