package io.restante.client.request;

import static io.restante.client.request.ResourcePath.path;

import io.restante.access.Protection;
import io.restante.client.http.Transport;
import io.restante.client.json.JsonObject;
import io.restante.record.CollectionAddress;
import io.restante.record.RecordAddress;
import io.restante.record.StoredRecord;
import io.restante.record.WriteOptions;
import java.util.Optional;
import java.util.function.Function;

/** The requests for records and their collections. */
public final class RecordRequests {
  private final Transport transport;

  public RecordRequests(Transport transport) {
    this.transport = transport;
  }

  /** Returns a record with its value. */
  public Optional<StoredRecord> get(RecordAddress record) {
    return transport.find(path(record).get(), StateJson::record);
  }

  /** Stores a JSON value in a record. Returns the new revision. */
  public long put(RecordAddress record, String value, WriteOptions options) {
    return transport.send(
        path(record)
            .put(JsonObject.of("ttlSeconds", options.ttlSeconds()).withJson("value", value))
            .ifRevision(options.ifRevision()),
        answer -> answer.number("revision"));
  }

  /** Deletes a record. If {@code ifRevision} is not null, the record must have this revision. */
  public void delete(RecordAddress record, Long ifRevision) {
    transport.send(path(record).delete().ifRevision(ifRevision));
  }

  /** Lists records by key, without their values. Parameter: {@code prefix}. */
  public Listing<StoredRecord> list(CollectionAddress collection) {
    return Listing.of(transport, path(collection).below("/records"), "records", StateJson::record);
  }

  /** Creates or changes a collection. A setting that is absent keeps its value. */
  public JsonObject putCollection(CollectionAddress collection, JsonObject settings) {
    return transport.send(path(collection).put(settings)).body();
  }

  /** Sets the protected fields of a collection. {@link Protection#NONE} removes them. */
  public JsonObject protect(CollectionAddress collection, Protection protection) {
    return putCollection(collection, ItemJson.settings(protection));
  }

  /** Returns the settings and counters of a collection. */
  public Optional<JsonObject> findCollection(CollectionAddress collection) {
    return transport.find(path(collection).get(), Function.identity());
  }

  /**
   * Lists the collections that the caller manages. Parameters: {@code prefix}, {@code state},
   * {@code sort}.
   */
  public Listing<JsonObject> collections(String domain) {
    return Listing.of(
        transport, path("/domains/{}/collections", domain), "collections", Function.identity());
  }

  /** Deletes a collection. If it has records, this needs {@code force}. */
  public void deleteCollection(CollectionAddress collection, boolean force) {
    transport.send(path(collection).delete().query("force", force));
  }
}
