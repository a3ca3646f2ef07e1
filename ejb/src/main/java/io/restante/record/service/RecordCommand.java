package io.restante.record.service;

import io.restante.engine.command.SingleItemCommand;
import io.restante.engine.command.UnitOfWork;
import io.restante.engine.idempotency.ReplayOptions;
import io.restante.engine.pipeline.RequestDecision;
import io.restante.engine.pipeline.RequestSize;
import io.restante.engine.resource.ResourceId;
import io.restante.engine.resource.UpsertResult;
import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.record.WriteOptions;
import io.restante.record.store.RecordEncryption;
import io.restante.record.store.RecordKey;
import io.restante.record.store.RecordRow;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * A command that runs a {@link RecordChange}. Its result has the new revision, or null if it writes
 * no value.
 *
 * @param value null if the command deletes or checks the record
 */
record RecordCommand(
    RecordKey id,
    RecordEncryption.Value value,
    boolean delete,
    WriteOptions options,
    Optional<ReplayOptions<List<RequestDecision<UpsertResult<Long>>>>> replay)
    implements SingleItemCommand<UpsertResult<Long>> {
  @Override
  public Collection<ResourceId> resources() {
    return List.of(id.collection());
  }

  @Override
  public RequestSize size() {
    return new RequestSize(1, DEFAULT_SIZE.bytes() + valueBytes());
  }

  @Override
  public void declare(UnitOfWork work) {
    LockedCollections.of(work).expect(id, valueBytes());
  }

  @Override
  public UpsertResult<Long> decide(UnitOfWork work) {
    LockedCollections collections = LockedCollections.of(work);
    long revision = collections.find(id).map(RecordRow::revision).orElse(0L);
    if (options.ifRevision() != null && options.ifRevision() != revision) {
      throw new RestanteException(
          ErrorCode.REVISION_CONFLICT,
          revision == 0
              ? "The record does not exist. To create it, send If-None-Match: * or ifRevision 0."
              : "The record has revision %d. Read it and decide again.".formatted(revision));
    }
    if (value != null) {
      return new UpsertResult<>(collections.put(id, value, options, null), revision == 0);
    }
    if (delete) {
      collections.delete(id);
    }
    return UpsertResult.existing(null);
  }

  private int valueBytes() {
    return value == null ? 0 : value.bytes();
  }
}
