package io.restante.engine.body;

import io.restante.identifier.Identifiers;
import io.restante.platform.database.MixedVersions;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.stream.Stream;

/**
 * Refuses input that another running node could not read during a rolling upgrade. This concerns
 * builds before migration 018, 022, 023, 026, 028, 033 to 035, 040 or 043. While such a build runs,
 * each method throws UNAVAILABLE for its input. Otherwise the methods refuse nothing.
 */
@ApplicationScoped
public class MixedVersionGuard {
  private static final int MIGRATION = 18;

  private static final int AMQP_MIGRATION = 22;
  private static final int SUBQUEUES_MIGRATION = 23;
  private static final int JMS_MIGRATION = 26;
  private static final int SELECTORS_MIGRATION = 28;
  private static final int REPLACEMENT_MIGRATION = 33;
  private static final int ALL_OF_JMS_MIGRATION = 34;
  private static final int FURTHER_MOVES_MIGRATION = 35;
  private static final int WAKE_UPS_MIGRATION = 40;
  private static final int MESSAGE_GROUPS_MIGRATION = 43;

  @Inject private MixedVersions versions;

  /**
   * Requires that all nodes can read a payload and its ids.
   *
   * @param json may be null, as may each id
   */
  public void require(String json, String... ids) {
    if (versions.earlierNodes().isEmpty()) {
      return;
    }
    if (Stream.of(ids).anyMatch(id -> id != null && !Identifiers.isValid(id))) {
      requireFor("Ids and keys with other characters than A-Z a-z 0-9 and . _ - : @ + ~");
    }
    if (json != null && JsonText.depth(json) > JsonText.FORMER_MAX_DEPTH) {
      requireFor("JSON with more than " + JsonText.FORMER_MAX_DEPTH + " levels");
    }
  }

  /** Requires that all nodes can read content and its ids. */
  public void requireContent(MessageBody content, String... ids) {
    if (!content.isJson()) {
      requireAmqp("Payloads with a contentType, and messages of AMQP clients");
    }
    require(content.payload(), ids);
  }

  /**
   * Requires that all nodes have the AMQP endpoint.
   *
   * @param feature the subject of a sentence
   */
  public void requireAmqp(String feature) {
    versions.require(AMQP_MIGRATION, feature);
  }

  /**
   * Requires that all nodes know subqueues and the limits for keys and for the rate.
   *
   * @param feature the subject of a sentence
   */
  public void requireSubqueues(String feature) {
    versions.require(SUBQUEUES_MIGRATION, feature);
  }

  /**
   * Requires that all nodes know the policies for JMS, and temporary groups.
   *
   * @param feature the subject of a sentence
   */
  public void requireJms(String feature) {
    versions.require(JMS_MIGRATION, feature);
  }

  /**
   * Requires that all nodes know selectors, large messages and temporary topics.
   *
   * @param feature the subject of a sentence
   */
  public void requireSelectors(String feature) {
    versions.require(SELECTORS_MIGRATION, feature);
  }

  /**
   * Requires that all nodes know replace keys, and the settings for expiry and for moves.
   *
   * @param feature the subject of a sentence
   */
  public void requireExpiryAndReplacement(String feature) {
    versions.require(REPLACEMENT_MIGRATION, feature);
  }

  /**
   * Requires that all nodes know {@code noLocal}, delayed events and long selectors.
   *
   * @param feature the subject of a sentence
   */
  public void requireAllOfJms(String feature) {
    versions.require(ALL_OF_JMS_MIGRATION, feature);
  }

  /**
   * Requires that all nodes can move a copy again, or return it to its source.
   *
   * @param feature the subject of a sentence
   */
  public void requireFurtherMoves(String feature) {
    versions.require(FURTHER_MOVES_MIGRATION, feature);
  }

  /**
   * Requires that all nodes know {@code wake}, the delay of a webhook, and the webhook of a domain.
   *
   * @param feature the subject of a sentence
   */
  public void requireWakeUps(String feature) {
    versions.require(WAKE_UPS_MIGRATION, feature);
  }

  /** Requires that all nodes know the setting {@code messageGroups} of a queue. */
  public void requireMessageGroups() {
    versions.require(MESSAGE_GROUPS_MIGRATION, "messageGroups");
  }

  /** Requires that all nodes can read the size limit of a queue or a topic. */
  public void requirePayloadLimit(int bytes) {
    if (LargeMessageMemory.isLarge(bytes)) {
      requireSelectors("A payloadLimitBytes above 1 MiB");
    }
  }

  /** Requires that all nodes can read the delays of a queue or a group. */
  public void requireRetryDelay(long baseMillis) {
    if (baseMillis == 0) {
      requireJms("Retries without a delay");
    }
  }

  /**
   * Requires that all nodes can read another form.
   *
   * @param feature the subject of a sentence
   */
  public void requireFor(String feature) {
    versions.require(MIGRATION, feature);
  }
}
