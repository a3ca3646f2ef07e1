package io.restante.engine.selector;

import io.restante.engine.body.AmqpMessage;
import io.restante.engine.body.InternalAnnotations;
import io.restante.platform.keys.Sha256;
import java.util.HexFormat;
import java.util.Map;
import java.util.TreeMap;
import org.apache.qpid.proton.amqp.Symbol;

/**
 * Identifies the connection that has published an event, for {@code noLocal}. The event has it in
 * annotations, which no receiver gets, and the subscription skips the event by its selector.
 *
 * @param clientId null if the application has chosen none
 * @param connectionId null unless the connection has had a consumer with {@code noLocal}
 */
public record PublisherIdentity(String clientId, String connectionId) {

  public static final PublisherIdentity UNKNOWN = new PublisherIdentity(null, null);

  static final String CLIENT = "JMS_RestanteClient";
  static final String CONNECTION = "JMS_RestanteConnection";

  /** The annotation for each identifier of a selector. */
  static final Map<String, Symbol> ANNOTATIONS =
      Map.of(CLIENT, InternalAnnotations.CLIENT, CONNECTION, InternalAnnotations.CONNECTION);

  private static final int MARK_BYTES = 8;

  /** Returns an event with the marks of this publisher. */
  public AmqpMessage mark(AmqpMessage event) {
    if (equals(UNKNOWN)) {
      return event;
    }
    Map<Symbol, Object> marks = new TreeMap<>();
    marks.put(ANNOTATIONS.get(CLIENT), markOf(clientId));
    marks.put(ANNOTATIONS.get(CONNECTION), markOf(connectionId));
    return event.annotated(header -> {}, marks);
  }

  /**
   * Returns a selector that also skips the events of a publisher.
   *
   * @param selector null for all events
   * @param id the client id if the subscription is durable, and otherwise that of the connection
   */
  public static Selector skipping(Selector selector, boolean isDurable, String id) {
    String others =
        "%1$s IS NULL OR %1$s <> '%2$s'".formatted(isDurable ? CLIENT : CONNECTION, markOf(id));
    return Selector.parse(
            selector == null ? others : "(" + selector.text() + ") AND (" + others + ")")
        .orElseThrow();
  }

  /** Returns true if a selector reads the marks. */
  public static boolean isNamedIn(String selector) {
    return selector != null && ANNOTATIONS.keySet().stream().anyMatch(selector::contains);
  }

  private static String markOf(String id) {
    return id == null ? null : HexFormat.of().formatHex(Sha256.of(id), 0, MARK_BYTES);
  }
}
