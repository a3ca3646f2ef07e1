package io.restante.mailbox.store;

import io.restante.engine.resource.RetiredSequenceStore;
import io.restante.error.NotFoundException;
import io.restante.mailbox.MailboxAddress;
import io.restante.platform.database.BulkInsert;
import io.restante.platform.database.BulkUpdate;
import io.restante.platform.database.JsonList;
import io.restante.platform.database.OwnedRows;
import io.restante.platform.database.RowLock;
import io.restante.platform.database.SqlStatement;
import io.restante.platform.database.entity.EntityLookup;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Table {@code mailbox}. {@link EnvelopeStore} has the envelopes.
 *
 * <p>Each change of a mailbox or its envelopes locks the row of the mailbox first. Several
 * mailboxes are locked by ascending id. So the rows that a transaction reads afterwards do not
 * change until it ends.
 *
 * <p>A statement for many keys gets them as one JSON parameter (ADR 22).
 */
@ApplicationScoped
public class MailboxStore {
  private static final RowLock<Mailbox> LOCK =
      new RowLock<>(Mailbox.COLUMNS, "mailbox m", "m.id", "", Mailbox::read);

  /** Locks the rows in the order of the list. */
  private static final String LOCK_ENTITIES =
      """
      SELECT m.* FROM JSON_TABLE(:ids, '$[*]' COLUMNS (id BIGINT PATH '$')) k
        STRAIGHT_JOIN mailbox m FORCE INDEX (PRIMARY) ON m.id = k.id FOR UPDATE
      """;

  private static final BulkUpdate SAVE_COUNTERS =
      new BulkUpdate(
          "mailbox m",
          """
          id BIGINT
          next_sequence BIGINT
          pending_count BIGINT
          pending_bytes BIGINT
          last_accepted_at DATETIME(3)
          first_sequence BIGINT
          expired_count BIGINT
          """);

  private static final SqlStatement ENTRIES =
      new SqlStatement(
          """
          SELECT d.name, m.name, m.id, m.encrypted, m.released_count
          FROM JSON_TABLE(?, '$[*]' COLUMNS (id BIGINT PATH '$')) k
          STRAIGHT_JOIN mailbox m FORCE INDEX (PRIMARY) ON m.id = k.id
          STRAIGHT_JOIN domain d FORCE INDEX (PRIMARY) ON d.id = m.domain_id
          """);

  private static final SqlStatement NAMED_ENTRIES =
      new SqlStatement(
          """
          SELECT d.name, m.name, m.id, m.encrypted, m.released_count
          FROM JSON_TABLE(?, '$[*]' COLUMNS (
              domain VARCHAR(128) CHARACTER SET ascii COLLATE ascii_nopad_bin PATH '$[0]',
              name VARCHAR(128) CHARACTER SET ascii COLLATE ascii_nopad_bin PATH '$[1]')) k
            STRAIGHT_JOIN domain d FORCE INDEX (domain_name) ON d.name = k.domain
            STRAIGHT_JOIN mailbox m FORCE INDEX (mailbox_name) ON m.domain_id = d.id AND m.name = k.name
          """);

  private static final BulkInsert<List<?>> ADD =
      BulkInsert.ofValues(
          "mailbox",
          """
          domain_id name opaque_id retention default_ttl_seconds max_pending_count max_pending_bytes
          max_pending_count_per_sender max_pending_bytes_per_sender max_envelope_bytes
          acknowledgements encrypted next_sequence pending_count pending_bytes created_at
          """);

  private static final SqlStatement CONTINUE =
      SqlStatement.numbered(
          "UPDATE mailbox SET retired_sequence = ?1, first_sequence = ?1 + 1, next_sequence = ?1 + 1"
              + " WHERE id = ?2");

  /** The rows of which a mailbox can have many. Foreign keys delete the few of other tables. */
  static final OwnedRows CONTENT =
      new OwnedRows(
          new OwnedRows.Table("envelope", "PRIMARY", "mailbox_id", "t.body_bytes"),
          new OwnedRows.Table("tombstone", "PRIMARY", "mailbox_id"),
          new OwnedRows.Table("quarantined_envelope", "PRIMARY", "mailbox_id", "t.body_bytes"),
          new OwnedRows.Table("envelope_replaceable", "PRIMARY", "mailbox_id"));

  private static final OwnedRows.Table MAILBOXES = new OwnedRows.Table("mailbox", "PRIMARY", "id");

  @PersistenceContext private EntityManager entities;
  @Inject private RetiredSequenceStore retired;

  public void add(MailboxAddress address, Mailbox mailbox) {
    entities.persist(mailbox);
    entities.flush();
    retired.lock(List.of(address)).values().forEach(last -> continueAfter(last, mailbox));
  }

  /** Inserts mailboxes of one domain in their order, and returns them with their ids. */
  public List<Mailbox> addAll(long domainId, Map<MailboxAddress, Mailbox> added) {
    if (added.isEmpty()) {
      return List.of();
    }
    ADD.run(entities, added.values().stream().<List<?>>map(Mailbox::insertValues).toList());
    List<Mailbox> inserted =
        named("m", Mailbox.class, domainId, added.values().stream().map(Mailbox::name).toList());
    Map<String, Mailbox> byName =
        inserted.stream().collect(Collectors.toMap(Mailbox::name, mailbox -> mailbox));
    retired
        .lock(List.copyOf(added.keySet()))
        .forEach((address, last) -> continueAfter(last, byName.get(address.mailbox())));
    return inserted;
  }

  private void continueAfter(long retiredSequence, Mailbox inserted) {
    CONTINUE.execute(entities, retiredSequence, inserted.id());
    entities.refresh(inserted);
  }

  /** Returns those of the names that mailboxes of a domain have, read without a lock. */
  public Set<String> takenNames(long domainId, List<String> names) {
    return Set.copyOf(named("m.name", String.class, domainId, names));
  }

  private <T> List<T> named(String what, Class<T> type, long domainId, List<String> names) {
    return entities
        .createQuery(
            "select " + what + " from Mailbox m where m.domainId = :domain and m.name in :names",
            type)
        .setParameter("domain", domainId)
        .setParameter("names", names)
        .getResultList();
  }

  /** Writes the counters and the next sequences of locked mailboxes. */
  public void saveCounters(Collection<Mailbox> changed) {
    SAVE_COUNTERS.run(entities, changed, Mailbox::counterValues);
  }

  /** Returns the entries of those mailboxes that exist, read without a lock. */
  public Map<MailboxAddress, MailboxEntry> findEntries(Collection<MailboxAddress> addresses) {
    return entries(
        NAMED_ENTRIES,
        JsonList.of(
            addresses,
            (address, json) ->
                json.writeStartArray()
                    .write(address.domain())
                    .write(address.mailbox())
                    .writeEnd()));
  }

  /** Returns the ids of those mailboxes that exist, read without a lock. */
  public List<Long> existing(Collection<Long> ids) {
    return LOCK.existing(entities, ids);
  }

  /** Returns the entries of those mailboxes that exist by their addresses, read without a lock. */
  public Map<MailboxAddress, MailboxEntry> entriesByAddress(Collection<Long> ids) {
    return entries(ENTRIES, JsonList.ofIds(ids));
  }

  private Map<MailboxAddress, MailboxEntry> entries(SqlStatement query, String keys) {
    return query
        .list(
            entities,
            row ->
                Map.entry(
                    new MailboxAddress(row.text(), row.text()),
                    new MailboxEntry(row.number(), row.flag(), row.number())),
            keys)
        .stream()
        .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
  }

  /** Returns the id of a mailbox if it exists, read without a lock. */
  public Optional<Long> findId(MailboxAddress address) {
    return Optional.ofNullable(findEntries(List.of(address)).get(address)).map(MailboxEntry::id);
  }

  /**
   * Returns the id of a mailbox, read without a lock.
   *
   * @throws NotFoundException if there is no such mailbox
   */
  public long requireId(MailboxAddress address) {
    return findId(address).orElseThrow(NotFoundException::new);
  }

  /** Returns the address of a mailbox if it exists, read without a lock. */
  public Optional<MailboxAddress> address(long id) {
    return entities
        .createQuery(
            "select new io.restante.mailbox.MailboxAddress(d.name, m.name)"
                + " from Mailbox m join Domain d on d.id = m.domainId where m.id = :id",
            MailboxAddress.class)
        .setParameter("id", id)
        .getResultStream()
        .findFirst();
  }

  /**
   * Returns a mailbox if it exists, read without a lock. Not for decisions, because it may change.
   */
  public Optional<Mailbox> read(long id) {
    return Optional.ofNullable(EntityLookup.find(entities, Mailbox.class, id));
  }

  /** Locks a mailbox to change its settings. Returns nothing if it does not exist. */
  public Optional<Mailbox> lockToChange(MailboxAddress address) {
    return findId(address).flatMap(this::lockToChange);
  }

  /** Locks a mailbox to change its settings. Returns nothing if it does not exist. */
  public Optional<Mailbox> lockToChange(long id) {
    return Optional.ofNullable(EntityLookup.lock(entities, Mailbox.class, id));
  }

  /** Locks those mailboxes that exist by ascending id, to change their settings. */
  @SuppressWarnings("unchecked")
  public List<Mailbox> lockAllToChange(SortedSet<Long> ids) {
    if (ids.isEmpty()) {
      return List.of();
    }
    return entities
        .createNativeQuery(LOCK_ENTITIES, Mailbox.class)
        .setParameter("ids", JsonList.ofIds(ids))
        .getResultList();
  }

  /**
   * Locks mailboxes by ascending id. Mailboxes that do not exist are left out. {@link
   * #saveCounters} writes changes of their counters. No other change is written.
   *
   * @param waiting whether to wait for mailboxes that another transaction has locked. If false,
   *     they are left out
   */
  public List<Mailbox> lock(SortedSet<Long> ids, boolean waiting) {
    return LOCK.lock(entities, ids, waiting);
  }

  /** Reads a mailbox of {@link #lockToChange} again, after a command has changed its counters. */
  public void refresh(Mailbox locked) {
    entities.refresh(locked);
  }

  /** Deletes a mailbox of {@link #lockToChange} with its envelopes and tombstones. */
  public void deleteWithContent(Mailbox mailbox) {
    CONTENT.delete(entities, new TreeSet<>(Set.of(mailbox.id())));
    entities.remove(mailbox);
  }

  /** Does the same for mailboxes of {@link #lock}. */
  public void deleteWithContent(SortedSet<Long> ids) {
    CONTENT.delete(entities, ids);
    MAILBOXES.delete(entities, ids);
  }
}
