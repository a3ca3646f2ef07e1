package io.restante.amqp.link;

import io.restante.engine.selector.Selector;
import io.restante.error.ValidationFailedException;
import io.restante.protocol.ErrorConditions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.apache.qpid.proton.amqp.DescribedType;
import org.apache.qpid.proton.amqp.Symbol;
import org.apache.qpid.proton.amqp.UnsignedLong;
import org.apache.qpid.proton.amqp.messaging.Rejected;
import org.apache.qpid.proton.amqp.messaging.Source;
import org.apache.qpid.proton.amqp.messaging.Terminus;
import org.apache.qpid.proton.amqp.messaging.TerminusDurability;
import org.apache.qpid.proton.engine.Receiver;

/** Reads the sources and targets of attach frames. */
final class TerminusFields {
  static final Symbol TOPIC = Symbol.valueOf("topic");
  static final Symbol SHARED = Symbol.valueOf("shared");
  static final Symbol GLOBAL = Symbol.valueOf("global");

  private static final Symbol TEMPORARY_TOPIC = Symbol.valueOf("temporary-topic");

  /** The descriptors of the two filters that JMS has, by name and by number. */
  private static final Set<Object> SELECTOR =
      Set.of(
          Symbol.valueOf("apache.org:selector-filter:string"),
          UnsignedLong.valueOf(0x0000_468C_0000_0004L));

  private static final Set<Object> NO_LOCAL =
      Set.of(
          Symbol.valueOf("apache.org:no-local-filter:list"),
          UnsignedLong.valueOf(0x0000_468C_0000_0003L));

  private TerminusFields() {}

  static boolean has(Symbol[] capabilities, Symbol wanted) {
    return capabilities != null && Arrays.asList(capabilities).contains(wanted);
  }

  /** Returns true if a name without a kind is that of a topic. */
  static boolean isTopic(Terminus terminus) {
    return has(terminus.getCapabilities(), TOPIC)
        || has(terminus.getCapabilities(), TEMPORARY_TOPIC);
  }

  static boolean isDurable(Source source) {
    return source.getDurable() != null && source.getDurable() != TerminusDurability.NONE;
  }

  /** Requires the rules of AMQP 3.5.3 and 3.5.4 for dynamic nodes. */
  static void requireValid(Terminus terminus) {
    if (terminus.getDynamic() && !Objects.toString(terminus.getAddress(), "").isEmpty()) {
      throw new ValidationFailedException("address", "must be absent if dynamic is true");
    }
    Map<?, ?> properties = terminus.getDynamicNodeProperties();
    if (!terminus.getDynamic() && properties != null && !properties.isEmpty()) {
      throw new ValidationFailedException(
          "dynamic-node-properties", "must be absent unless dynamic is true");
    }
  }

  /**
   * Returns false if the source of a sender lists its outcomes, and {@code rejected} is not among
   * them.
   */
  static boolean takesRejections(Receiver receiver) {
    return !(receiver.getRemoteSource() instanceof Source source)
        || source.getOutcomes() == null
        || source.getOutcomes().length == 0
        || has(source.getOutcomes(), Rejected.DESCRIPTOR_SYMBOL);
  }

  /**
   * Returns the selector of a source, or null. Refuses unknown filters: Qpid JMS does not check
   * whether its filter is in force, and would consume all messages.
   */
  static Selector selector(Source source) {
    Map<?, ?> filters = source.getFilter() == null ? Map.of() : source.getFilter();
    List<String> selectors = new ArrayList<>();
    for (Object filter : filters.values()) {
      Object descriptor =
          filter instanceof DescribedType described ? described.getDescriptor() : null;
      if (descriptor != null
          && SELECTOR.contains(descriptor)
          && ((DescribedType) filter).getDescribed() instanceof String text) {
        selectors.add(text);
      } else if (filter != null && !isNoLocal(filter)) {
        throw ErrorConditions.unsupported(
            "The only supported filters are apache.org:selector-filter:string and apache.org:no-local-filter:list.");
      }
    }
    if (selectors.size() > 1) {
      throw ErrorConditions.unsupported("A source takes one selector. Join the conditions by AND.");
    }
    return selectors.stream().findAny().flatMap(Selector::parse).orElse(null);
  }

  static boolean hasNoLocal(Source source) {
    Map<?, ?> filters = source.getFilter() == null ? Map.of() : source.getFilter();
    return filters.values().stream().anyMatch(TerminusFields::isNoLocal);
  }

  private static boolean isNoLocal(Object filter) {
    return filter instanceof DescribedType described
        && described.getDescriptor() != null
        && NO_LOCAL.contains(described.getDescriptor());
  }
}
