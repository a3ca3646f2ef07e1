package io.restante.adapter;

import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.identifier.Address;
import io.restante.mailbox.MailboxAddress;
import io.restante.protocol.resource.AmqpAddresses;
import io.restante.protocol.resource.TemporaryResources;
import java.util.Set;

/** The refusal of a send or an acknowledgement by its resource. */
final class ItemRefusal extends RestanteException {
  private static final long serialVersionUID = 1L;

  /** An administrator ends these, and no change of the message would. */
  private static final Set<ErrorCode> STOPPED_TARGET_CODES =
      Set.of(ErrorCode.DISPATCH_PAUSED, ErrorCode.RECOVERY_REQUIRED);

  private final transient Address resource;

  /** A full temporary resource gets no retry delay, because its only consumer may never come. */
  ItemRefusal(Address resource, SendLabel label, RestanteException refusal) {
    super(
        refusal.code(),
        subject(resource) + " has refused " + label.text() + ". " + refusal.getMessage(),
        TemporaryResources.hasTemporaryName(resource) ? null : refusal.retryAfter().orElse(null));
    this.resource = resource;
  }

  /** The server logs the cause of a rollback, and the name of a mailbox is personal. */
  private static String subject(Address resource) {
    return resource instanceof MailboxAddress
        ? "A mailbox in the domain " + resource.domain()
        : AmqpAddresses.of(resource);
  }

  Address resource() {
    return resource;
  }

  /**
   * Returns true if the target will take the same message later: it is paused, waits for a repair,
   * or is full. A full mailbox does not count, because its receiver may be away for weeks.
   *
   * @param isForNow whether a lack of room has a retry delay. That of a transaction has none
   */
  static boolean passes(String code, boolean isForNow) {
    return STOPPED_TARGET_CODES.stream().anyMatch(stopped -> stopped.name().equals(code))
        || (code.equals(ErrorCode.RESOURCE_EXHAUSTED.name()) && isForNow);
  }
}
