package io.restante.adapter;

import io.restante.engine.selector.Selector;
import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.error.ValidationFailedException;
import io.restante.jms.spi.Refusal;
import java.util.function.Supplier;

/** Translates the exceptions of the engine into the {@link Refusal} of the adapter's SPI. */
final class AdapterErrors {

  private AdapterErrors() {}

  /** Runs a call of the adapter. No exception of the EAR may reach an application. */
  static <T> T translated(Supplier<T> call) {
    try {
      return call.get();
    } catch (RestanteException refusal) {
      throw of(refusal);
    }
  }

  static Refusal of(RestanteException refusal) {
    boolean isOfSelector =
        refusal instanceof ValidationFailedException invalid
            && invalid.field().equals(Selector.FIELD);
    return new Refusal(
        isOfSelector ? Refusal.INVALID_SELECTOR : refusal.code().name(),
        refusal.getMessage(),
        refusal.code() == ErrorCode.RESOURCE_EXHAUSTED
            ? refusal.retryAfter().isPresent()
            : refusal.code().retryable());
  }

  static Refusal rolledBack() {
    return new Refusal(
        Refusal.ROLLED_BACK,
        "The transaction has timed out, or is marked for rollback. Nothing was changed.",
        false);
  }
}
