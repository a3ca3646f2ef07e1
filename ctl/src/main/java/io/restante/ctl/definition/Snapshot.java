package io.restante.ctl.definition;

import io.restante.ctl.api.Address;
import java.util.Map;

/**
 * The part of an installation that a plan needs.
 *
 * @param callerId the principal of the token
 */
record Snapshot(Map<Address, ExistingResource> things, String callerId) {
  /** Returns null if the thing does not exist. */
  ExistingResource get(Address address) {
    return things.get(address);
  }

  boolean isCaller(ExistingResource thing) {
    return callerId.equals(thing.state().text("principalId"));
  }
}
