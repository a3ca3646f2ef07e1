package io.restante.record.store;

import io.restante.engine.resource.ResourceId;
import io.restante.engine.resource.ResourceKind;
import jakarta.json.stream.JsonGenerator;

/** The primary key of a record. */
public record RecordKey(long collectionId, String key) {
  public ResourceId collection() {
    return ResourceKind.COLLECTION.resource(collectionId);
  }

  void writeTo(JsonGenerator json) {
    json.writeStartArray().write(collectionId).write(key).writeEnd();
  }
}
