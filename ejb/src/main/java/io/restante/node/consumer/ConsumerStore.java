package io.restante.node.consumer;

import io.restante.node.ThisNode;
import io.restante.platform.database.SqlStatement;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.inject.Inject;
import jakarta.json.JsonArray;
import jakarta.json.JsonReader;
import jakarta.json.JsonValue;
import jakarta.json.spi.JsonProvider;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import java.io.StringReader;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.StringJoiner;

/**
 * Shares the consumers of each node with the other nodes, in the column {@code node.consumers}. A
 * node writes only its own row, with one statement. The report of a node that has died stops to
 * count after 30 seconds.
 */
@Stateless
public class ConsumerStore {

  private static final int MAX_CHARACTERS = 1 << 20;
  private static final Duration HEARTBEAT_TIMEOUT = Duration.ofSeconds(30);
  private static final JsonProvider JSON = JsonProvider.provider();
  private static final SqlStatement WRITE =
      new SqlStatement("UPDATE node SET consumers = ? WHERE name = ?");
  private static final SqlStatement SELECT_OTHER_NODES =
      new SqlStatement(
          "SELECT name, consumers FROM node WHERE name <> ? AND seen_at > ? AND consumers IS NOT NULL");

  @PersistenceContext private EntityManager entities;
  @Inject private ThisNode node;
  @Inject private Clock clock;

  /** Stores as many sources as fit: those with errors, and then those with the latest receives. */
  public void write(Map<String, Consumption> sources) {
    Comparator<Consumption> importance =
        Comparator.comparing(Consumption::hasError)
            .thenComparing(Consumption::lastReceiveAt, Comparator.nullsFirst(Instant::compareTo));
    StringJoiner json = new StringJoiner(",", "[", "]");
    sources.entrySet().stream()
        .sorted(Map.Entry.comparingByValue(importance.reversed()))
        .takeWhile(any -> json.length() < MAX_CHARACTERS)
        .forEach(source -> json.add(textOf(source.getKey(), source.getValue())));
    WRITE.execute(entities, json.toString(), node.name());
  }

  /** Returns the sources of this node together with those that the other nodes have stored. */
  @TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
  public Map<String, Consumption> withOtherNodes(Map<String, Consumption> own) {
    Map<String, Consumption> all = new HashMap<>(own);
    for (Map.Entry<String, String> other :
        SELECT_OTHER_NODES.list(
            entities,
            row -> Map.entry(row.text(), row.text()),
            node.name(),
            clock.instant().minus(HEARTBEAT_TIMEOUT))) {
      try (JsonReader json = JSON.createReader(new StringReader(other.getValue()))) {
        json.readArray()
            .getValuesAs(JsonArray.class)
            .forEach(
                source ->
                    all.merge(
                        source.getString(0), read(other.getKey(), source), Consumption::plus));
      }
    }
    return all;
  }

  /**
   * A source is its address, the time or 0, the waiting receives, and an array for each consumer.
   */
  private static String textOf(String address, Consumption use) {
    var source =
        JSON.createArrayBuilder()
            .add(address)
            .add(use.lastReceiveAt() == null ? 0 : use.lastReceiveAt().getEpochSecond())
            .add(use.waitingReceives());
    use.consumers()
        .forEach(
            each ->
                source.add(
                    JSON.createArrayBuilder(
                        Arrays.asList(each.kind(), each.name(), each.error()))));
    return source.build().toString();
  }

  private static Consumption read(String node, JsonArray source) {
    long seconds = source.getJsonNumber(1).longValue();
    return new Consumption(
        seconds == 0 ? null : Instant.ofEpochSecond(seconds),
        source.getInt(2),
        source.stream()
            .skip(3)
            .map(JsonValue::asJsonArray)
            .map(
                each ->
                    new SourceConsumer(
                        node, each.getString(0), each.getString(1), each.getString(2, null)))
            .toList());
  }
}
