package io.restante.record.service;

import io.restante.access.Caller;
import io.restante.access.Capability;
import io.restante.access.Protection;
import io.restante.access.service.AccessControl;
import io.restante.engine.body.ContentRedactor;
import io.restante.engine.body.ProtectedContent;
import io.restante.engine.command.CommandBus;
import io.restante.engine.command.ItemsCommand;
import io.restante.engine.idempotency.ReplayOptions;
import io.restante.engine.idempotency.ReplayableRequest;
import io.restante.engine.idempotency.WriteAnswer;
import io.restante.engine.pipeline.RequestDecision;
import io.restante.engine.resource.CursorCodec;
import io.restante.engine.resource.NameRange;
import io.restante.engine.resource.UpsertResult;
import io.restante.identifier.Ids;
import io.restante.record.CollectionAddress;
import io.restante.record.RecordAddress;
import io.restante.record.StoredRecord;
import io.restante.record.service.CollectionDirectory.CachedCollection;
import io.restante.record.store.RecordEncryption;
import io.restante.record.store.RecordKey;
import io.restante.record.store.RecordRow;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * The operations on records. Before a write, it does everything that needs no lock: it checks the
 * grant, finds the collection, and encrypts the value.
 */
@ApplicationScoped
public class RecordService {
  @Inject private AccessControl access;
  @Inject private ProtectedContent protectedContent;
  @Inject private CollectionDirectory directory;
  @Inject private RecordEncryption encryption;
  @Inject private RecordReader reader;
  @Inject private CursorCodec cursors;
  @Inject private CommandBus bus;

  /** A page of records. {@code nextCursor} continues after them. */
  public record Page(List<RecordRow> records, boolean hasMore, String nextCursor) {}

  /**
   * The request for a page.
   *
   * @param prefix empty for all keys
   * @param cursor null for the first page
   */
  public record Query(CollectionAddress collection, String prefix, String cursor, int limit) {
    public Query {
      if (!prefix.isEmpty()) {
        Ids.require("prefix", prefix);
      }
    }
  }

  /** Changes a record for a remote caller. The stage completes after the commit. */
  public CompletionStage<WriteAnswer<List<RequestDecision<UpsertResult<Long>>>>> change(
      Caller caller,
      RecordChange change,
      Optional<ReplayableRequest<List<RequestDecision<UpsertResult<Long>>>>> replay) {
    String resource = change.record().collection().resource();
    return bus.buildAndRun(
        () -> command(caller, change, replay.map(how -> how.on(resource, false))));
  }

  /**
   * Returns a command that changes a record. Its result has the new revision, or null if it writes
   * no value.
   */
  public ItemsCommand<UpsertResult<Long>> command(Caller caller, RecordChange change) {
    return command(caller, change, Optional.empty());
  }

  private RecordCommand command(
      Caller caller,
      RecordChange change,
      Optional<ReplayOptions<List<RequestDecision<UpsertResult<Long>>>>> replay) {
    RecordKey id = require(caller, change.capability(), change.record());
    return new RecordCommand(
        id,
        change.value() == null ? null : encryption.encrypt(id, change.value()),
        change.delete(),
        change.options(),
        replay);
  }

  public InboxEntry inboxEntry(Caller caller, RecordAddress record, byte[] inputHash) {
    RecordKey id = require(caller, Capability.RECORD_WRITE, record);
    return new InboxEntry(id, inputHash, encryption);
  }

  public Optional<StoredRecord> get(Caller caller, RecordAddress record) {
    return read(
        caller, record.collection(), found -> get(caller, record, found), Optional::isEmpty);
  }

  private Optional<StoredRecord> get(
      Caller caller, RecordAddress record, CachedCollection collection) {
    Protection hidden =
        protectedContent.hiddenFrom(caller, record.collection(), collection.protection());
    return reader
        .get(new RecordKey(collection.id(), record.key()))
        .map(found -> without(hidden, found));
  }

  private static StoredRecord without(Protection hidden, StoredRecord record) {
    return hidden.isEmpty()
        ? record
        : new StoredRecord(
            record.key(),
            record.revision(),
            record.updatedAt(),
            record.expiresAt(),
            ContentRedactor.withoutFields(hidden, record.value()),
            hidden);
  }

  /** Returns records without their values, in the order of their keys. */
  public Page list(Caller caller, Query query) {
    return read(
        caller,
        query.collection(),
        found -> page(found.id(), query),
        page -> page.records().isEmpty());
  }

  private <T> T read(
      Caller caller,
      CollectionAddress address,
      Function<CachedCollection, T> read,
      Predicate<T> isEmpty) {
    return directory.withEntry(
        address, () -> require(caller, Capability.RECORD_READ, address), read, isEmpty);
  }

  private Page page(long id, Query query) {
    String list = "records " + id + " " + query.prefix();
    String after = query.cursor() == null ? "" : cursors.decryptText(list, query.cursor());
    List<RecordRow> rows =
        reader.page(
            new RecordKey(id, after), NameRange.startingWith(query.prefix()), query.limit() + 1);
    List<RecordRow> page = rows.stream().limit(query.limit()).toList();
    String last = page.isEmpty() ? after : page.get(page.size() - 1).id().key();
    return new Page(page, rows.size() > page.size(), cursors.encryptText(list, last));
  }

  private RecordKey require(Caller caller, Capability wanted, RecordAddress record) {
    return new RecordKey(require(caller, wanted, record.collection()).id(), record.key());
  }

  /** A write replaces the whole value, so it needs the grant for the protected fields. */
  private CachedCollection require(Caller caller, Capability wanted, CollectionAddress collection) {
    access.require(caller, wanted, collection);
    CachedCollection known = directory.require(collection);
    if (wanted == Capability.RECORD_WRITE) {
      protectedContent.requireWriter(caller, collection, known.protection());
    }
    return known;
  }
}
