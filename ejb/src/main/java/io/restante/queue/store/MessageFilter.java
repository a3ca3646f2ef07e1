package io.restante.queue.store;

import io.restante.error.ValidationFailedException;
import io.restante.identifier.Identifiers;
import io.restante.identifier.Ids;
import io.restante.queue.MessageState;
import java.util.regex.Pattern;

/**
 * The messages that a list selects. A component that is null selects all.
 *
 * @param holder the id of the principal that has leased the message
 * @param reason the code of the last failure
 */
public record MessageFilter(MessageState state, String orderingKey, String holder, String reason) {
  private static final Pattern PRINCIPAL =
      Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");

  /**
   * @throws ValidationFailedException if a component has a form that no message can have
   */
  public MessageFilter {
    if (orderingKey != null) {
      Ids.require("key", orderingKey);
    }
    if (holder != null && !PRINCIPAL.matcher(holder).matches()) {
      throw new ValidationFailedException("holder", "must be the id of a principal");
    }
    if (reason != null) {
      Identifiers.require("reason", reason);
    }
  }

  public static MessageFilter of(MessageState state) {
    return new MessageFilter(state, null, null, null);
  }

  public boolean selectsAll() {
    return equals(of(null));
  }

  boolean selectsOnlyLeased() {
    return holder != null || state == MessageState.LEASED;
  }

  boolean selectsOnlyUnfinished() {
    return holder != null || (state != null && !state.isTerminal());
  }
}
