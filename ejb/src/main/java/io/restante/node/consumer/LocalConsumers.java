package io.restante.node.consumer;

import io.restante.engine.notification.ArrivalNotifier;
import io.restante.engine.notification.LastReceiveTimes;
import io.restante.identifier.Address;
import io.restante.identifier.UnicodeText;
import io.restante.node.ThisNode;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The consumers on this node, by the address of their source: {@code /domains/main/queues/orders}.
 */
@ApplicationScoped
public class LocalConsumers {

  /** The address of a bean that has no source. */
  static final String NO_SOURCE = "";

  private static final int MAX_TEXT_LENGTH = 500;

  @Inject private ArrivalNotifier arrivals;
  @Inject private ThisNode node;
  @Inject private LastReceiveTimes receives;
  @Inject private ConnectedMailboxes mailboxes;
  @Inject private Clock clock;

  private final Map<Kind, Supplier<Stream<AttachedConsumer>>> reporters = new ConcurrentHashMap<>();

  /** The consumers that stay between their receives. */
  public enum Kind {
    LINK,
    BEAN
  }

  /** A consumer as its protocol reports it. The source and the error may be null. */
  public record AttachedConsumer(String source, String name, String error) {}

  public void register(Kind kind, Supplier<Stream<AttachedConsumer>> reporter) {
    reporters.put(kind, reporter);
  }

  static String addressOf(Address source) {
    return "/domains/" + source.domain() + "/" + source.resource();
  }

  /** Returns the source whose waiting receives are the connected mailboxes of a domain. */
  static String mailboxesOf(String domain) {
    return "/domains/" + domain + "/mailboxes/*";
  }

  /** Waits up to two seconds for the AMQP connections. */
  Map<String, Consumption> all() {
    Map<String, Consumption> all = attached(Kind.values());
    receives
        .all()
        .forEach(
            (address, last) -> {
              int waiting = arrivals.waiters(last.source());
              if (waiting > 0) {
                // A wait can end without a receive. The time must then not fall back to its start.
                receives.note(address, last.source());
              }
              all.merge(
                  addressOf(address),
                  new Consumption(last.time(), waiting, List.of()),
                  Consumption::plus);
            });
    all.putAll(connectedMailboxes());
    return all;
  }

  /** Returns one source for each domain, because the names of mailboxes are personal. */
  Map<String, Consumption> connectedMailboxes() {
    Map<String, Consumption> all = new HashMap<>();
    mailboxes
        .countByDomain()
        .forEach(
            (domain, count) ->
                all.put(mailboxesOf(domain), new Consumption(clock.instant(), count, List.of())));
    return all;
  }

  Map<String, Consumption> attached(Kind... kinds) {
    Map<String, Consumption> all = new HashMap<>();
    for (Kind kind : kinds) {
      for (AttachedConsumer each : reporters.getOrDefault(kind, Stream::empty).get().toList()) {
        SourceConsumer consumer =
            new SourceConsumer(
                node.name(),
                kind.name(),
                cut(Objects.toString(each.name(), "")),
                cut(each.error()));
        all.merge(
            Objects.toString(each.source(), NO_SOURCE),
            new Consumption(null, 0, List.of(consumer)),
            Consumption::plus);
      }
    }
    return all;
  }

  private static String cut(String text) {
    return text == null ? null : UnicodeText.cut(text, MAX_TEXT_LENGTH);
  }
}
