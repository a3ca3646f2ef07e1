package io.restante.record.service;

import io.restante.access.Capability;
import io.restante.error.ValidationFailedException;
import io.restante.record.RecordAddress;
import io.restante.record.WriteOptions;

/**
 * A request that writes a record, deletes it, or only checks its revision.
 *
 * @param value the JSON value to write, or null
 */
public record RecordChange(
    RecordAddress record, String value, boolean delete, WriteOptions options) {
  public RecordChange {
    if (value != null && delete) {
      throw new ValidationFailedException("value", "must be absent if delete is true");
    }
    if (value == null && options.ttlSeconds() != null) {
      throw new ValidationFailedException("ttlSeconds", "needs a value");
    }
    if (value == null && !delete && options.ifRevision() == null) {
      throw new ValidationFailedException("ifRevision", "is required without value and delete");
    }
  }

  public static RecordChange put(RecordAddress record, String value, WriteOptions options) {
    if (value == null) {
      throw new ValidationFailedException("value", "is required");
    }
    return new RecordChange(record, value, false, options);
  }

  public static RecordChange deletion(RecordAddress record, Long ifRevision) {
    return new RecordChange(record, null, true, new WriteOptions(ifRevision, null));
  }

  Capability capability() {
    return value != null || delete ? Capability.RECORD_WRITE : Capability.RECORD_READ;
  }
}
