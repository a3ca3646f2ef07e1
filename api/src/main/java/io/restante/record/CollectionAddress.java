package io.restante.record;

import io.restante.error.ValidationFailedException;
import io.restante.identifier.Address;
import io.restante.identifier.Identifiers;

/**
 * The address of a collection of records.
 *
 * @param domain the name of the domain
 * @param collection the name of the collection in the domain
 */
public record CollectionAddress(String domain, String collection) implements Address {
  /**
   * @throws ValidationFailedException if a name is not an identifier
   */
  public CollectionAddress {
    Identifiers.require("domain", domain);
    Identifiers.require("collection", collection);
  }

  /** Returns the address of a record in this collection. */
  public RecordAddress record(String key) {
    return new RecordAddress(this, key);
  }

  /** Returns the name of the collection in grants, such as {@code collections/stock}. */
  @Override
  public String resource() {
    return "collections/" + collection;
  }

  /** Returns the address of a collection in the domain {@code main}. */
  public static CollectionAddress of(String collection) {
    return new CollectionAddress(Identifiers.MAIN_DOMAIN, collection);
  }
}
