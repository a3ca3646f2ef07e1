package io.restante.test.route;

import io.restante.test.fixture.TestDomain;
import io.restante.test.record.RestCollection;
import java.util.List;
import java.util.Map;

/** The requests for collections and their records. */
public final class RecordCalls {
  private static final String COLLECTIONS = "/restante/v1/domains/{domain}/collections";
  private static final String COLLECTION = COLLECTIONS + "/{collection}";
  private static final String RECORD = COLLECTION + "/records/{key}";
  private static final String MANAGE = "record:manage";
  private static final String READ = "record:read";
  private static final String WRITE = "record:write";

  static final List<Sample> SAMPLES =
      List.of(
          new Sample("GET", COLLECTIONS, MANAGE, null),
          new Sample("PUT", COLLECTION, MANAGE, "{\"maxRecords\":3}"),
          new Sample("GET", COLLECTION, MANAGE, null),
          new Sample("DELETE", COLLECTION, MANAGE, null),
          new Sample("GET", COLLECTION + "/records", READ, null),
          new Sample("GET", RECORD, READ, null),
          new Sample("PUT", RECORD, WRITE, "{\"value\":{}}"),
          new Sample("DELETE", RECORD, WRITE, null));

  private RecordCalls() {}

  /**
   * Creates a collection in which the route succeeds. It has a record, unless the route deletes the
   * collection.
   */
  public static RestCollection collectionFor(Route route, TestDomain fixture) {
    RestCollection collection = RestCollection.in(fixture, Map.of());
    if (!route.equals(new Route("DELETE", COLLECTION))) {
      collection.write("order-17", 1).expect(201);
    }
    return collection;
  }
}
