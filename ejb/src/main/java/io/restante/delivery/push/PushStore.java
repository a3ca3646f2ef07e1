package io.restante.delivery.push;

import io.restante.delivery.push.outcome.CallFailureCause;
import io.restante.engine.resource.ResourceId;
import io.restante.engine.resource.ResourceKind;
import io.restante.identifier.Address;
import io.restante.platform.backoff.BackOff;
import io.restante.platform.backoff.SendReport;
import io.restante.platform.config.RateLimitedLog;
import io.restante.platform.database.ResultRow;
import io.restante.platform.database.SqlStatement;
import io.restante.platform.database.entity.EntityLookup;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.persistence.TypedQuery;
import java.time.Clock;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import org.jboss.logging.Logger;

/**
 * Stores push subscriptions and their back-off, in table {@code push}. A call locks the row alone,
 * in a short transaction. If a node dies during a probe of a failing endpoint, the next probe
 * begins after twice the time limit of a call.
 */
@Stateless
public class PushStore {
  private static final Logger LOG = Logger.getLogger("io.restante.push.PushStore");
  private static final RateLimitedLog CALL_LOG = new RateLimitedLog(LOG);
  private static final String WITH_SOURCE =
      """
      select new io.restante.delivery.push.StoredPush(
          p, d.name, q.name, t.name, g.name, coalesce(q.maxLeaseSeconds, g.maxLeaseSeconds))
        from Push p left join Queue q on q.id = p.queueId
          left join io.restante.topic.group.store.Group g on g.id = p.groupId left join Topic t on t.id = g.topicId
          left join Domain d on d.id = coalesce(q.domainId, t.domainId)
      """;
  private static final SqlStatement UNFINISHED =
      new SqlStatement(
          """
          SELECT COALESCE(c.stored_messages - c.dead_letter_messages, g.unfinished, 0)
            FROM push p LEFT JOIN queue_counter c ON c.queue_id = p.queue_id
              LEFT JOIN topic_progress g ON g.group_id = p.group_id
            WHERE p.id = ?""");

  private static final SqlStatement CALL_IDS =
      new SqlStatement("SELECT call_ids_since FROM installation WHERE call_ids_since IS NOT NULL");

  private static final SqlStatement BEGIN_CALL_IDS =
      new SqlStatement(
          "UPDATE installation SET call_ids_since = ? WHERE slot = 1 AND call_ids_since IS NULL");

  @PersistenceContext private EntityManager entities;
  @Inject private Clock clock;

  @TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
  public List<StoredPush> after(long id, int limit) {
    return part("", id, limit).getResultList();
  }

  @TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
  public List<StoredPush> in(String domain, long after, int limit) {
    return part(" and d.name = :domain", after, limit)
        .setParameter("domain", domain)
        .getResultList();
  }

  @TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
  public Optional<StoredPush> read(long id) {
    return where("p.id", id).stream().findFirst();
  }

  @TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
  public Optional<StoredPush> of(ResourceId source) {
    return where(field(source), source.id()).stream().findFirst();
  }

  /** Locks the push of a queue or group, which the caller has locked. */
  public Optional<Push> lockOf(ResourceId source) {
    return entities
        .createQuery("select p.id from Push p where " + field(source) + " = :id", Long.class)
        .setParameter("id", source.id())
        .getResultList()
        .stream()
        .findFirst()
        .flatMap(this::lock);
  }

  public Optional<Push> lock(long id) {
    return Optional.ofNullable(EntityLookup.lock(entities, Push.class, id));
  }

  public void add(Push push) {
    entities.persist(push);
  }

  public void delete(Push locked) {
    entities.remove(locked);
  }

  /** Returns true if the source has no message that is leased or waits for an attempt. */
  public boolean isDrained(StoredPush push) {
    return UNFINISHED.list(entities, ResultRow::number, push.row().id()).contains(0L);
  }

  /**
   * Returns the time of {@link WebhookIds}, and stores it if there is none. Locks only the row of
   * the installation.
   */
  public Optional<Instant> callIdsSince() {
    BEGIN_CALL_IDS.execute(entities, clock.instant().truncatedTo(ChronoUnit.MILLIS));
    return CALL_IDS.list(entities, ResultRow::instant).stream().findFirst();
  }

  /**
   * Begins a probe. Returns nothing if the push has changed since it was read: another node may
   * have been first.
   */
  public Optional<StoredPush> beginProbe(StoredPush read) {
    Optional<Push> unchanged =
        lockAgain(read).filter(push -> push.backOff().revision() == read.backOff().revision());
    unchanged.ifPresent(
        push ->
            push.changeBackOff(
                push.backOff().withProbeAt(clock.instant().plus(read.timeout().multipliedBy(2)))));
    return unchanged.map(read::with);
  }

  /** Stores the result of a call. Returns the push after that, or nothing if it was deleted. */
  public Optional<StoredPush> apply(StoredPush begun, SendReport report) {
    String subject = "The push of " + begun.source().domain() + "/" + begun.source().resource();
    Optional<Push> present = lockAgain(begun);
    present.ifPresent(
        push -> {
          BackOff before = push.backOff();
          if (report.accepted() && push.hasLastCallFailed() && !before.isFailing()) {
            CALL_LOG.warn(begun.source(), () -> subject + " has delivered a message again.");
          }
          // A message that passes ends the doubt, even if a round has ended during its call.
          BackOff judged =
              report.passed() && CallFailureCause.isDoubtful(before) ? before : begun.backOff();
          push.changeBackOff(before.after(report, judged.revision(), clock.instant()));
          push.backOff().logChange(before, LOG, subject);
        });
    return present.map(begun::with);
  }

  /** Stores a failed call. Returns the push after that, or nothing if it was deleted. */
  public Optional<StoredPush> noteFailure(StoredPush begun, String code) {
    Address source = begun.source();
    Optional<Push> present = lockAgain(begun);
    present.ifPresent(
        push -> {
          // A back-off has its own line.
          if (!push.hasLastCallFailed() && !push.backOff().isFailing()) {
            CALL_LOG.warn(
                source,
                () ->
                    "A call for the push of %s/%s has failed: %s."
                        .formatted(source.domain(), source.resource(), code));
          }
          push.noteFailure(code, clock.instant());
        });
    return present.map(begun::with);
  }

  /** Locks a push that was read before. Returns nothing if it does not exist any more. */
  private Optional<Push> lockAgain(StoredPush read) {
    return lock(read.row().id()).filter(read.row()::isSame);
  }

  private TypedQuery<StoredPush> part(String condition, long after, int limit) {
    return entities
        .createQuery(
            WITH_SOURCE + " where p.id > :after" + condition + " order by p.id", StoredPush.class)
        .setParameter("after", after)
        .setMaxResults(limit);
  }

  private List<StoredPush> where(String field, Object value) {
    return entities
        .createQuery(WITH_SOURCE + " where " + field + " = :value", StoredPush.class)
        .setParameter("value", value)
        .getResultList();
  }

  private static String field(ResourceId source) {
    return source.kind() == ResourceKind.QUEUE ? "p.queueId" : "p.groupId";
  }
}
