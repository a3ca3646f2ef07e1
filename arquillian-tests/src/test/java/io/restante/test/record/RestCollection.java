package io.restante.test.record;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.contract.ResourceRows;
import io.restante.test.fixture.RestResource;
import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.Reply;
import io.restante.test.harness.RestClient;
import io.restante.test.request.Rows;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** A collection that one caller uses over REST. Immutable. */
public final class RestCollection extends RestResource<RestCollection> {

  private RestCollection(RestClient caller, String domain, String name) {
    super(caller, domain, name);
  }

  /** Creates a collection with these settings. The caller is the administrator. */
  public static RestCollection in(TestDomain domain, Map<String, ?> settings) {
    RestCollection collection = named(domain, TestDomain.unique("collection"));
    collection.put(settings).expect(201);
    return collection;
  }

  /** Returns a collection, which may not exist. The caller is the administrator. */
  public static RestCollection named(TestDomain domain, String name) {
    return new RestCollection(domain.admin(), domain.domain(), name);
  }

  @Override
  public RestCollection as(RestClient other) {
    return new RestCollection(other, domain, name);
  }

  /** Returns the same collection for writes that require this revision of their record. */
  public RestCollection ifRevision(long revision) {
    return as(caller.with("If-Match", "\"" + revision + "\""));
  }

  /** Returns the same collection for writes that require that their record does not exist. */
  public RestCollection ifAbsent() {
    return as(caller.with("If-None-Match", "*"));
  }

  @Override
  public String resource() {
    return "collections/" + name;
  }

  public String path(String key) {
    return path() + "/records/" + key;
  }

  public Reply write(String key, Object value) {
    return caller.put(path(key), Map.of("value", value));
  }

  public Reply write(String key, Object value, long ttlSeconds) {
    return caller.put(path(key), Map.of("value", value, "ttlSeconds", ttlSeconds));
  }

  /** Writes records whose values are their keys, 100 in an atomic command. */
  public void writeAll(List<String> keys) {
    for (int from = 0; from < keys.size(); from += 100) {
      List<Map<String, String>> members =
          keys.stream()
              .skip(from)
              .limit(100)
              .map(key -> Map.of("collection", name, "key", key, "value", key))
              .toList();
      command(members).expect(200);
    }
  }

  /** Writes the same record to collections of this domain, in one atomic command. */
  public Reply writeToAll(List<String> names, String key, String value) {
    return command(
        names.stream().map(to -> Map.of("collection", to, "key", key, "value", value)).toList());
  }

  private Reply command(List<Map<String, String>> records) {
    return caller.post("/domains/" + domain + "/commands", Map.of("records", records));
  }

  public Reply read(String key) {
    return caller.get(path(key));
  }

  public Reply deleteRecord(String key) {
    return caller.delete(path(key));
  }

  /** Reads a page of the list of records. The query may be empty. */
  public Reply list(String query) {
    return caller.get(path() + "/records?" + query);
  }

  /** Returns different keys of five bytes, in ascending order. */
  public static List<String> keys(int count) {
    return IntStream.range(0, count).mapToObj("k%04d"::formatted).toList();
  }

  /** Returns the keys on a page of the list. */
  public static List<String> keysOf(Reply page) {
    return page.expect(200).json().path("records").findValuesAsText("key");
  }

  /** Returns the revision in the answer to a read or a write. Fails if the request was refused. */
  public static long revision(Reply reply) {
    assertThat(reply.status()).as(reply.toString()).isIn(200, 201);
    return reply.json().required("revision").asLong();
  }

  /** Returns the rows of a collection on the shared server. */
  public ResourceRows rows() {
    return ResourceRows.of("collection", domain, name);
  }

  /** Changes the stored value of a record, so that it cannot be decrypted. */
  public void damage(String key) {
    Rows.change(
        "UPDATE record SET value = INSERT(value, 18, 1, CHAR(ORD(SUBSTR(value, 18)) ^ 1))"
            + " WHERE collection_id = ? AND record_key = ?",
        rows().key(),
        key);
  }

  /**
   * Fails unless the counters match the rows. One statement reads both, so a timer cannot
   * interfere.
   */
  public void requireRightCounters() {
    String differences =
        """
        SELECT c.record_count - COUNT(r.record_key) AS records,
            c.record_bytes - COALESCE(SUM(LENGTH(r.record_key) + r.value_bytes), 0) AS bytes,
            COUNT(IF(r.revision >= c.next_revision, 1, NULL)) AS revisions
          FROM collection c LEFT JOIN record r ON r.collection_id = c.id WHERE c.id = ?
        """;
    assertThat(Rows.texts(differences, rows().key())).containsExactly("0 0 0");
  }
}
