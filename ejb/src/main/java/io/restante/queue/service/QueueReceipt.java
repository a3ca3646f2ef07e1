package io.restante.queue.service;

import io.restante.database.BulkInsert;
import io.restante.database.JsonList;
import io.restante.queue.message.Leased;
import io.restante.queue.message.MessageKey;
import jakarta.json.Json;
import jakarta.json.JsonArray;
import jakarta.json.JsonReader;
import jakarta.json.stream.JsonGenerator;
import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.IdClass;
import jakarta.persistence.Table;
import java.io.StringReader;
import java.security.MessageDigest;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import org.hibernate.annotations.Immutable;

/** The stored result of a receive with a request id: its deliveries. It never changes. */
@Entity
@Immutable
@IdClass(QueueReceipt.Key.class)
@Table(name = "queue_receipt")
class QueueReceipt {
  @Id
  @Column(name = "queue_id")
  private long queueId;

  @Id
  @Column(name = "principal_id")
  private String principalId;

  @Id
  @Column(name = "request_id")
  private String requestId;

  private byte[] fingerprint;
  private String deliveries;

  @Column(name = "created_at")
  private Instant createdAt;

  protected QueueReceipt() {}

  QueueReceipt(Key key, byte[] fingerprint, List<Leased> leased, Instant createdAt) {
    this.queueId = key.queueId();
    this.principalId = key.principalId();
    this.requestId = key.requestId();
    this.fingerprint = fingerprint;
    this.deliveries = JsonList.of(leased, QueueReceipt::write);
    this.createdAt = createdAt;
  }

  /** The primary key: a queue, a principal and the request id. */
  record Key(long queueId, String principalId, String requestId) implements java.io.Serializable {
    void writeTo(JsonGenerator json) {
      json.writeStartArray().write(queueId).write(principalId).write(requestId).writeEnd();
    }
  }

  Key key() {
    return new Key(queueId, principalId, requestId);
  }

  boolean isOf(byte[] otherFingerprint) {
    return MessageDigest.isEqual(fingerprint, otherFingerprint);
  }

  List<DeliveryTokens.Content> deliveries() {
    try (JsonReader reader = Json.createReader(new StringReader(deliveries))) {
      return reader.readArray().getValuesAs(JsonArray.class).stream().map(this::token).toList();
    }
  }

  /** Sets the parameters of {@link ReceiptStore#insert}. */
  void bindTo(PreparedStatement row) throws SQLException {
    row.setLong(1, queueId);
    row.setString(2, principalId);
    row.setString(3, requestId);
    row.setBytes(4, fingerprint);
    row.setString(5, deliveries);
    row.setObject(6, BulkInsert.utc(createdAt));
  }

  private DeliveryTokens.Content token(JsonArray delivery) {
    return new DeliveryTokens.Content(
        new MessageKey(queueId, delivery.getJsonNumber(0).longValue()),
        delivery.getJsonNumber(1).longValue());
  }

  private static void write(Leased leased, JsonGenerator json) {
    json.writeStartArray()
        .write(leased.message().sequence())
        .write(leased.message().fence())
        .writeEnd();
  }
}
