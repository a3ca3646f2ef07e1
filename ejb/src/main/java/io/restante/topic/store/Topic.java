package io.restante.topic.store;

import io.restante.access.Protection;
import io.restante.engine.body.ProtectionColumn;
import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.error.ValidationFailedException;
import io.restante.platform.database.ResultRow;
import io.restante.topic.NeededBy;
import io.restante.topic.TopicAddress;
import io.restante.topic.TopicSettings;
import io.restante.topic.TopicState;
import io.restante.topic.WhenFull;
import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.EnumType;
import jakarta.persistence.Enumerated;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.GenerationType;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** A topic and its settings. It changes only under the lock of its {@link TopicCounters}. */
@Entity
@Table(name = "topic")
public class Topic {
  public static final List<String> COLUMNS =
      List.of(
          "id",
          "domain_id",
          "name",
          "created_at",
          "paused",
          "max_events",
          "max_bytes",
          "payload_limit_bytes",
          "when_full",
          "retain_seconds",
          "pin_seconds",
          "max_groups",
          "latest_per_key",
          "filter_headers",
          "protection");

  /** The Retry-After of publishes to a paused topic. */
  private static final Duration PAUSED_RETRY_AFTER = Duration.ofSeconds(30);

  @Id
  @GeneratedValue(strategy = GenerationType.IDENTITY)
  private long id;

  @Column(name = "domain_id", updatable = false)
  private long domainId;

  @Column(updatable = false)
  private String name;

  @Column(name = "created_at", updatable = false)
  private Instant createdAt;

  private boolean paused;

  @Column(name = "max_events")
  private long maxEvents;

  @Column(name = "max_bytes")
  private long maxBytes;

  @Column(name = "payload_limit_bytes")
  private int payloadLimitBytes;

  @Enumerated(EnumType.STRING)
  @Column(name = "when_full")
  private WhenFull whenFull;

  @Column(name = "retain_seconds")
  private long retainSeconds;

  @Column(name = "pin_seconds")
  private long pinSeconds;

  @Column(name = "max_groups")
  private int maxGroups;

  @Column(name = "latest_per_key")
  private boolean latestPerKey;

  @Column(name = "filter_headers")
  private String filterHeaders;

  private String protection;

  protected Topic() {}

  public Topic(long domainId, String name, TopicSettings settings, Instant createdAt) {
    this.domainId = domainId;
    this.name = name;
    this.createdAt = createdAt;
    apply(settings, 1);
  }

  /** Reads a topic from the next columns of a row: {@link #COLUMNS}. */
  public Topic(ResultRow row) throws SQLException {
    id = row.number();
    domainId = row.number();
    name = row.text();
    createdAt = row.instant();
    paused = row.flag();
    maxEvents = row.number();
    maxBytes = row.number();
    payloadLimitBytes = row.integer();
    whenFull = WhenFull.valueOf(row.text());
    retainSeconds = row.number();
    pinSeconds = row.number();
    maxGroups = row.integer();
    latestPerKey = row.flag();
    filterHeaders = row.text();
    protection = row.text();
  }

  public Protection protection() {
    return ProtectionColumn.read(protection);
  }

  public void protect(Protection parts) {
    for (String header : filterHeaders().names()) {
      if (parts.hasHeader(header)) {
        throw new RestanteException(
            ErrorCode.CONFLICT,
            "The header %s cannot be both protected and in filterHeaders, which are stored unencrypted."
                .formatted(header));
      }
    }
    protection = ProtectionColumn.write(parts);
  }

  public long id() {
    return id;
  }

  public TopicSettings settings() {
    return new TopicSettings(
        maxEvents,
        maxBytes,
        payloadLimitBytes,
        whenFull,
        retainSeconds,
        pinSeconds,
        maxGroups,
        latestPerKey,
        filterHeaders().names());
  }

  public FilterHeaders filterHeaders() {
    return FilterHeaders.parse(filterHeaders);
  }

  /**
   * Changes the settings.
   *
   * @throws RestanteException CONFLICT if {@code latestPerKey} is switched on after events were
   *     removed
   */
  public void change(TopicSettings settings, TopicCounters counters) {
    if (settings.latestPerKey() && !latestPerKey && counters.removedEvents() > 0) {
      throw new RestanteException(
          ErrorCode.CONFLICT,
          "Events were removed from the topic, so latestPerKey would miss keys. Use a new topic.");
    }
    apply(settings, counters.nextPosition());
  }

  private void apply(TopicSettings settings, long nextPosition) {
    maxEvents = settings.maxEvents();
    maxBytes = settings.maxBytes();
    payloadLimitBytes = settings.payloadLimitBytes();
    whenFull = settings.whenFull();
    retainSeconds = settings.retainSeconds();
    pinSeconds = settings.pinSeconds();
    maxGroups = settings.maxGroups();
    latestPerKey = settings.latestPerKey();
    filterHeaders = filterHeaders().changedTo(settings.filterHeaders(), nextPosition);
  }

  /** Requires that an event is not too large. */
  public void requireSize(int bytes) {
    if (bytes > payloadLimitBytes) {
      throw new ValidationFailedException(
          "payload",
          "must be at most "
              + payloadLimitBytes
              + " bytes with headers, the payloadLimitBytes of the topic");
    }
  }

  public void pause() {
    paused = true;
  }

  public void resume() {
    paused = false;
  }

  /**
   * Requires that the topic is not paused.
   *
   * @throws RestanteException DISPATCH_PAUSED if it is
   */
  public void requireRunning() {
    if (paused) {
      throw new RestanteException(
          ErrorCode.DISPATCH_PAUSED,
          "The topic is paused. Repeat the request later.",
          PAUSED_RETRY_AFTER);
    }
  }

  /**
   * Requires that the topic keeps the latest event of each key.
   *
   * @throws RestanteException UNSUPPORTED_CAPABILITY if it does not
   */
  public void requireLatestPerKey() {
    if (!latestPerKey) {
      throw new RestanteException(
          ErrorCode.UNSUPPORTED_CAPABILITY,
          "The topic keeps no latest events. Use a topic with latestPerKey.");
    }
  }

  public TopicState state(
      TopicAddress address, TopicCounters counters, long groups, NeededBy neededBy) {
    return new TopicState(
        address,
        settings(),
        paused,
        counters.isInconsistent(),
        counters.generation(),
        counters.firstPosition(),
        counters.nextPosition() - 1,
        counters.storedEvents(),
        counters.storedBytes(),
        counters.latest().events(),
        counters.latest().bytes(),
        groups,
        neededBy,
        createdAt,
        protection());
  }
}
