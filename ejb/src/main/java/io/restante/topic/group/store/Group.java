package io.restante.topic.group.store;

import io.restante.platform.database.ResultRow;
import io.restante.queue.QueueOrdering;
import io.restante.queue.RetryJitter;
import io.restante.queue.RetryPolicy;
import io.restante.topic.EventFilter;
import io.restante.topic.GroupSettings;
import io.restante.topic.ParkedEvent;
import jakarta.json.JsonArray;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import jakarta.json.JsonReader;
import jakarta.json.JsonString;
import jakarta.json.spi.JsonProvider;
import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.EnumType;
import jakarta.persistence.Enumerated;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.GenerationType;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.io.StringReader;
import java.sql.SQLException;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A consumer group and its settings. It changes only under the lock of its {@link GroupProgress}.
 */
@Entity
@Table(name = "topic_group")
public class Group {
  public static final List<String> COLUMNS =
      List.of(
          "id",
          "topic_id",
          "name",
          "created_at",
          "filter",
          "ordering",
          "parked_head",
          "max_window",
          "max_dead_letters",
          "max_attempts",
          "max_lease_seconds",
          "retry_base_millis",
          "retry_max_millis",
          "retry_factor",
          "retry_jitter",
          "dead_letter_queue");

  /** Each call of {@code Json} searches the class path for a provider, which takes too long. */
  private static final JsonProvider JSON = JsonProvider.provider();

  @Id
  @GeneratedValue(strategy = GenerationType.IDENTITY)
  private long id;

  @Column(name = "topic_id", updatable = false)
  private long topicId;

  @Column(updatable = false)
  private String name;

  @Column(name = "created_at", updatable = false)
  private Instant createdAt;

  private String filter;

  @Enumerated(EnumType.STRING)
  private QueueOrdering ordering;

  @Enumerated(EnumType.STRING)
  @Column(name = "parked_head")
  private ParkedEvent parkedHead;

  @Column(name = "max_window")
  private int maxWindow;

  @Column(name = "max_dead_letters")
  private int maxDeadLetters;

  @Column(name = "max_attempts")
  private int maxAttempts;

  @Column(name = "max_lease_seconds")
  private int maxLeaseSeconds;

  @Column(name = "retry_base_millis")
  private long retryBaseMillis;

  @Column(name = "retry_max_millis")
  private long retryMaxMillis;

  @Column(name = "retry_factor")
  private double retryFactor;

  @Enumerated(EnumType.STRING)
  @Column(name = "retry_jitter")
  private RetryJitter retryJitter;

  @Column(name = "dead_letter_queue")
  private String deadLetterQueue;

  protected Group() {}

  public Group(long topicId, String name, GroupSettings settings, Instant createdAt) {
    this.topicId = topicId;
    this.name = name;
    this.createdAt = createdAt;
    apply(settings);
  }

  /** Reads a group from the next columns of a row: {@link #COLUMNS}. */
  public Group(ResultRow row) throws SQLException {
    id = row.number();
    topicId = row.number();
    name = row.text();
    createdAt = row.instant();
    filter = row.text();
    ordering = QueueOrdering.valueOf(row.text());
    parkedHead = ParkedEvent.valueOf(row.text());
    maxWindow = row.integer();
    maxDeadLetters = row.integer();
    maxAttempts = row.integer();
    maxLeaseSeconds = row.integer();
    retryBaseMillis = row.number();
    retryMaxMillis = row.number();
    retryFactor = row.real();
    retryJitter = RetryJitter.valueOf(row.text());
    deadLetterQueue = row.text();
  }

  public long id() {
    return id;
  }

  public long topicId() {
    return topicId;
  }

  public String name() {
    return name;
  }

  public Instant createdAt() {
    return createdAt;
  }

  public GroupSettings settings() {
    return new GroupSettings(
        filter(filter),
        ordering,
        parkedHead,
        maxWindow,
        maxDeadLetters,
        maxAttempts,
        maxLeaseSeconds,
        new RetryPolicy(retryBaseMillis, retryMaxMillis, retryFactor, retryJitter),
        deadLetterQueue);
  }

  public final void apply(GroupSettings settings) {
    filter = json(settings.filter());
    ordering = settings.ordering();
    parkedHead = settings.parkedHead();
    maxWindow = settings.maxWindow();
    maxDeadLetters = settings.maxDeadLetters();
    maxAttempts = settings.maxAttempts();
    maxLeaseSeconds = settings.maxLeaseSeconds();
    retryBaseMillis = settings.retry().baseMillis();
    retryMaxMillis = settings.retry().maxMillis();
    retryFactor = settings.retry().factor();
    retryJitter = settings.retry().jitter();
    deadLetterQueue = settings.deadLetterQueue();
  }

  static String json(EventFilter filter) {
    JsonObjectBuilder json =
        JSON.createObjectBuilder()
            .add("types", JSON.createArrayBuilder(filter.types()))
            .add("keys", JSON.createArrayBuilder(filter.keys()))
            .add("headers", JSON.createObjectBuilder(filter.headers()));
    return (filter.selector() == null ? json : json.add("selector", filter.selector()))
        .build()
        .toString();
  }

  private static EventFilter filter(String json) {
    try (JsonReader reader = JSON.createReader(new StringReader(json))) {
      JsonObject object = reader.readObject();
      Map<String, List<String>> headers = new HashMap<>();
      object
          .getJsonObject("headers")
          .forEach((name, patterns) -> headers.put(name, texts(patterns.asJsonArray())));
      return new EventFilter(
          texts(object.getJsonArray("types")),
          texts(object.getJsonArray("keys")),
          headers,
          object.getString("selector", null));
    }
  }

  private static List<String> texts(JsonArray array) {
    return array.getValuesAs(JsonString.class).stream().map(JsonString::getString).toList();
  }
}
