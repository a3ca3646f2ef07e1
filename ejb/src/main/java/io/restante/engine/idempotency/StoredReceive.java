package io.restante.engine.idempotency;

import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.platform.database.JsonList;
import io.restante.platform.database.ResultRow;
import io.restante.platform.database.SqlStatement;
import jakarta.json.JsonArray;
import jakarta.json.JsonReader;
import jakarta.json.spi.JsonProvider;
import jakarta.json.stream.JsonGenerator;
import java.io.StringReader;
import java.security.MessageDigest;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The stored result of a receive with a request id: its deliveries. It never changes.
 *
 * @param deliveries a JSON list with the number and the fence of each lease
 */
public record StoredReceive(Key key, byte[] fingerprint, String deliveries, Instant createdAt) {
  private static final JsonProvider JSON = JsonProvider.provider();

  /** The primary key: a queue or a group, a principal and the request id. */
  public record Key(long resourceId, String principalId, String requestId) {
    /** Returns the key of a receive, or nothing if its request id is null. */
    public static Optional<Key> of(long resourceId, String principalId, String requestId) {
      return Optional.ofNullable(requestId).map(id -> new Key(resourceId, principalId, id));
    }

    void writeTo(JsonGenerator json) {
      json.writeStartArray().write(resourceId).write(principalId).write(requestId).writeEnd();
    }
  }

  /**
   * A lease of the result.
   *
   * @param number the sequence of the message, or the position of the event
   */
  public record Lease(long number, long fence) {}

  public static StoredReceive of(Key key, byte[] fingerprint, List<Lease> leases, Instant now) {
    String deliveries =
        JsonList.of(
            leases,
            (lease, json) ->
                json.writeStartArray().write(lease.number()).write(lease.fence()).writeEnd());
    return new StoredReceive(key, fingerprint, deliveries, now);
  }

  static StoredReceive read(ResultRow row) throws SQLException {
    return new StoredReceive(
        new Key(row.number(), row.text(), row.text()), row.bytes(), row.text(), row.instant());
  }

  /**
   * Returns the leases for a repeated request.
   *
   * @throws RestanteException CONFLICT if the request has other parameters than the first one
   */
  public List<Lease> leasesFor(byte[] fingerprintOfRequest) {
    if (!MessageDigest.isEqual(fingerprint, fingerprintOfRequest)) {
      throw requestIdReused();
    }
    try (JsonReader reader = JSON.createReader(new StringReader(deliveries))) {
      return reader.readArray().getValuesAs(JsonArray.class).stream()
          .map(
              pair ->
                  new Lease(pair.getJsonNumber(0).longValue(), pair.getJsonNumber(1).longValue()))
          .toList();
    }
  }

  public static RestanteException requestIdReused() {
    return new RestanteException(
        ErrorCode.CONFLICT, "You have used this requestId with other parameters. Use a new one.");
  }

  void bindTo(PreparedStatement row) throws SQLException {
    SqlStatement.bound(
        row,
        key.resourceId(),
        key.principalId(),
        key.requestId(),
        fingerprint,
        deliveries,
        createdAt);
  }
}
