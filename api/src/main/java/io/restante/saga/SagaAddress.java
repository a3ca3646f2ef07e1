package io.restante.saga;

import io.restante.error.ValidationFailedException;
import io.restante.identifier.Address;
import io.restante.identifier.Identifiers;

/**
 * The address of a saga.
 *
 * @param domain the name of the domain
 * @param saga the name of the saga in the domain, an identifier of at most 100 characters
 */
public record SagaAddress(String domain, String saga) implements Address {
  /** The name is the first part of the ids of messages. */
  private static final int LONGEST_NAME = 100;

  /**
   * @throws ValidationFailedException if a name is not valid
   */
  public SagaAddress {
    Identifiers.require("domain", domain);
    Identifiers.require("saga", saga, LONGEST_NAME);
  }

  /** Returns the name of the saga in grants: {@code sagas/} and its name. */
  @Override
  public String resource() {
    return "sagas/" + saga;
  }

  /** Returns the address of a saga in the domain {@code main}. */
  public static SagaAddress of(String saga) {
    return new SagaAddress(Identifiers.MAIN_DOMAIN, saga);
  }
}
