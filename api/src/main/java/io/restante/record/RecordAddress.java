package io.restante.record;

import io.restante.error.ValidationFailedException;
import io.restante.identifier.Ids;
import java.util.Objects;

/**
 * The address of a record.
 *
 * @param collection the collection
 * @param key the key of the record in the collection
 */
public record RecordAddress(CollectionAddress collection, String key) {
  /**
   * @throws ValidationFailedException if the key is not an identifier
   */
  public RecordAddress {
    Objects.requireNonNull(collection);
    Ids.require("key", key);
  }
}
